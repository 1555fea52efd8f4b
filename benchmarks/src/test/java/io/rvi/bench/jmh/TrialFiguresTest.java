package io.rvi.bench.jmh;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.bundle.Json;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.results.BenchmarkResult;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.IterationResultMetaData;
import org.openjdk.jmh.results.ResultRole;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.results.SingleShotResult;
import org.openjdk.jmh.results.format.ResultFormatFactory;
import org.openjdk.jmh.results.format.ResultFormatType;
import org.openjdk.jmh.runner.IterationType;
import org.openjdk.jmh.runner.WorkloadParams;
import org.openjdk.jmh.runner.options.TimeValue;

/** Checks how reported figures pass through JMH's aggregation into its JSON output. */
final class TrialFiguresTest {
  private static final IterationParams ITERATION =
      new IterationParams(IterationType.MEASUREMENT, 1, TimeValue.seconds(1), 1);

  @Test
  void shouldNotAverageAMissingFigureAsZero() {
    RunResult run = run(List.of(Map.of("outage", 600), Map.of(), Map.of("outage", 800)));
    ByteArrayOutputStream json = new ByteArrayOutputStream();

    ResultFormatFactory.getInstance(ResultFormatType.JSON, new PrintStream(json, true, UTF_8))
        .writeOut(List.of(run));

    assertThat(Json.parse(json.toString(UTF_8)).at("/0/secondaryMetrics/outage/score").asDouble())
        .isEqualTo(700);
  }

  private static RunResult run(List<Map<String, Integer>> forks) {
    WorkloadParams workload = new WorkloadParams();
    BenchmarkParams params =
        new BenchmarkParams(
            "io.rvi.Example.trial",
            "",
            false,
            1,
            new int[] {1},
            List.of(),
            forks.size(),
            0,
            ITERATION,
            ITERATION,
            Mode.SingleShotTime,
            workload,
            TimeUnit.SECONDS,
            1,
            "",
            List.of(),
            "",
            "",
            "",
            "",
            TimeValue.seconds(1));
    TrialFigures profiler = new TrialFigures();
    List<BenchmarkResult> results = new ArrayList<>();
    for (Map<String, Integer> figures : forks) {
      IterationResult result =
          new IterationResult(params, ITERATION, new IterationResultMetaData(1, 1));
      result.addResult(new SingleShotResult(ResultRole.PRIMARY, "trial", 1, 1, TimeUnit.SECONDS));
      profiler.beforeIteration(params, ITERATION);
      figures.forEach((name, value) -> TrialFigures.report(name, value, "ms"));
      result.addResults(profiler.afterIteration(params, ITERATION, result));
      results.add(new BenchmarkResult(params, List.of(result)));
    }
    return new RunResult(params, results);
  }
}
