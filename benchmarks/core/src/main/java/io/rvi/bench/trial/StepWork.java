package io.rvi.bench.trial;

import io.rvi.bench.finding.TrialException;
import io.rvi.bench.os.LabException;
import io.rvi.bench.remote.Fleet;
import io.rvi.spi.StartException;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The work that a step does on its cluster. */
@FunctionalInterface
public interface StepWork {
  /** Runs the work. */
  void run() throws StartException, TrialException, IOException, InterruptedException;

  /**
   * Runs the work and converts any failure into text for the finding.
   *
   * @return the reason for the failure, with the hosts' addresses and directories anonymized; null
   *     on success
   */
  static @Nullable String failure(StepWork work) throws InterruptedException {
    try {
      work.run();
      return null;
    } catch (StartException | TrialException | IOException | LabException e) {
      // Fall back to toString() if the exception has no message, as for a closed channel. Returning
      // null would mean success.
      return Fleet.redact(e.getMessage() == null ? e.toString() : e.getMessage());
    } catch (RuntimeException e) {
      // A bug in a backend or in the harness must not abort the other steps.
      return Fleet.redact(e.toString());
    }
  }
}
