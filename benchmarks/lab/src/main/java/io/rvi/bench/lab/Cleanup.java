package io.rvi.bench.lab;

import io.rvi.bench.os.LabException;
import org.jspecify.annotations.Nullable;

/** Runs every step of a cleanup even if some fail, and reports the failures at the end. */
final class Cleanup {
  private @Nullable LabException failure;

  /** Runs a step, and saves any failure for {@link #finish}. */
  public void attempt(Step step) {
    try {
      step.run();
    } catch (Exception e) {
      if (e instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      if (failure == null) {
        failure = new LabException("clean-up was incomplete: " + e, e);
      } else {
        failure.addSuppressed(e);
      }
    }
  }

  /**
   * Throws the saved failures, if there are any.
   *
   * @param what the resource that was being closed, for the message
   */
  public void finish(String what) {
    if (failure != null) {
      LabException thrown = new LabException(what + ": " + failure.getMessage(), failure);
      throw thrown;
    }
  }

  /** One step of a cleanup. */
  public interface Step {
    void run() throws Exception;
  }
}
