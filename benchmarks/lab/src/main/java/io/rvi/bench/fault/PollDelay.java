package io.rvi.bench.fault;

import io.rvi.bench.os.LabException;

/** Sleeps between polls. */
final class PollDelay {
  private PollDelay() {}

  /**
   * Sleeps, unless the time is zero or negative.
   *
   * @throws LabException if interrupted; the interrupt flag stays set
   */
  static void millis(long millis) {
    if (millis <= 0) {
      return;
    }
    try {
      Thread.sleep(millis);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LabException("interrupted", e);
    }
  }
}
