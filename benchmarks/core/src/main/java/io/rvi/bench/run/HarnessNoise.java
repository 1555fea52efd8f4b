package io.rvi.bench.run;

import io.rvi.api.Flush;
import io.rvi.bench.finding.CellFinding;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.finding.RawFiles;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.load.Calibration.Noise;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Step;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Measures the harness's own overhead by running the open loop against the in-memory backend. */
public final class HarnessNoise {
  private static final String BACKEND = "memory";

  /**
   * The append rate per second. It is high enough that half a second gives enough samples for a
   * p99.
   */
  private static final double RATE = 6_000;

  private static final Duration WARM_UP = Duration.ofMillis(200);
  private static final Duration MEASURED = Duration.ofMillis(500);

  private HarnessNoise() {}

  /**
   * Runs the measurement, which takes about 1 s.
   *
   * @param lab the lab that runs the node, which is embedded in this JVM
   * @param scratch an existing directory for temporary raw files
   * @return empty if the backend is not available or the load failed
   */
  public static Optional<Noise> measure(Lab lab, Path scratch, int recordBytes)
      throws InterruptedException {
    Cell cell = new Cell(BACKEND, 1, Flush.NONE, recordBytes, Topology.EMBEDDED, Map.of(), false);
    LoadSpec loadSpec =
        LoadSpec.builder(RATE)
            .warmUp(WARM_UP)
            .measured(MEASURED)
            .resumeMax(Duration.ofSeconds(1))
            .build();
    Step.CellStep step = new Step.CellStep(cell, 0);
    RawFiles raw = (part, name) -> Files.createDirectories(scratch).resolve(name);
    CellFinding finding =
        new TrialRunner(lab, scratch, UnaryOperator.identity(), raw).run(loadSpec, step, 1);
    LoadFinding load = finding.load();
    return finding.failure() != null || load == null || load.p50().atLeast()
        ? Optional.empty()
        : Optional.of(
            new Noise(
                RATE,
                load.p50().valueNs() / 1e3,
                load.p99().valueNs() / 1e3,
                load.latenessP99Ns() / 1e3));
  }
}
