package io.rvi.bench.experiment;

import io.rvi.bench.internal.engine.HarnessNoise;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.load.Calibration.Noise;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The latency that the harness itself adds.
 *
 * @deprecated read the calibration in a bundle's {@code env/environment.json}
 */
@Deprecated
public final class NoiseFloor {
  private NoiseFloor() {}

  /**
   * Measures the harness's own latency, which takes about a second. Returns empty if the load
   * failed.
   */
  public static Optional<Noise> measure(Lab lab, Path scratch, int recordBytes)
      throws InterruptedException {
    return HarnessNoise.measure(lab, scratch, recordBytes);
  }
}
