package io.rvi.bench.internal.trial;

import io.rvi.bench.experiment.TrialException;
import io.rvi.bench.lab.LabException;
import io.rvi.bench.lab.internal.fleet.Fleet;
import io.rvi.spi.StartException;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** What a step does on its cluster. */
@FunctionalInterface
public interface StepWork {
  /** Does it. */
  void run() throws StartException, TrialException, IOException, InterruptedException;

  /**
   * Does it, and takes whatever fails for a finding.
   *
   * @return why it was not done to its end, in one line that names no host; null when it was
   */
  static @Nullable String failure(StepWork work) throws InterruptedException {
    try {
      work.run();
      return null;
    } catch (StartException | TrialException | IOException | LabException e) {
      // Some have none, such as that of a closed channel; null would say that nothing failed.
      return Fleet.redact(e.getMessage() == null ? e.toString() : e.getMessage());
    } catch (RuntimeException e) {
      // A fault of a backend or of the harness must not take the other steps with it.
      return Fleet.redact(e.toString());
    }
  }
}
