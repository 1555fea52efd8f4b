package io.rvi.bench.experiment;

import io.rvi.bench.internal.experiments.durability.AckFile;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Reads a durability trial's {@code acked.csv}.
 *
 * @deprecated use {@code rvi verify}, which recounts every trial
 */
@Deprecated
public final class AckCount {
  private AckCount() {}

  /** The number of acknowledged records that were lost. */
  public static long lostOf(Path file) throws IOException {
    return AckFile.lostOf(file);
  }
}
