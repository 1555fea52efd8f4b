package io.rvi.bench.jmh;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.result.Json;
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

/** Reported figures, through JMH's own aggregation, to the table and to JSON. */
final class SummaryTableTest {
  private static final IterationParams ITERATION =
      new IterationParams(IterationType.MEASUREMENT, 1, TimeValue.seconds(1), 1);

  @Test
  void shouldNotAverageAMissingFigureAsZero() {
    RunResult run =
        run("3", "none", List.of(Map.of("outage", 600), Map.of(), Map.of("outage", 800)));
    ByteArrayOutputStream json = new ByteArrayOutputStream();

    ResultFormatFactory.getInstance(ResultFormatType.JSON, new PrintStream(json, true, UTF_8))
        .writeOut(List.of(run));

    assertThat(Json.parse(json.toString(UTF_8)).at("/0/secondaryMetrics/outage/score").asDouble())
        .isEqualTo(700);
    assertThat(table(run)).contains("3|isr|700 ms (2 of 3)");
  }

  @Test
  void shouldTellVariedParametersApartAndMarkOnlyTheAffectedFigures() {
    Map<String, Integer> late =
        Map.of(
            "p50",
            1,
            "p99",
            2,
            "mark.not-steady",
            0,
            "mark.p99.sender-late",
            1,
            "mark.p99.9.cpu-starved",
            1);

    assertThat(
            table(
                run("10", "group", List.of(Map.of("p50", 3, "mark.not-steady", 1))),
                run("3", "none", List.of(late))))
        .containsExactly(
            "",
            "Example.trial (ss)",
            "n|backend|flush|p50|p99",
            "3|isr|none|1.00 ms|2.00 ms [SENDER LATE]",
            "10|isr|group|3.00 ms [NOT STEADY]|n/a",
            "n/a: too few operations for this percentile; raise -p seconds.");
  }

  @Test
  void shouldShowTheLeastToleranceAndAllLosses() {
    List<Map<String, Integer>> forks =
        List.of(
            Map.of("writesResumeAfter", 2, "lost", 3), Map.of("writesResumeAfter", 1, "lost", 4));

    assertThat(table(run("3", "none", forks)))
        .contains("n|backend|crashes tolerated|records lost", "3|isr|1|7");
  }

  @Test
  void shouldShowAWorkloadThatIsNotTheDefaultWithItsEndToEndLatency() {
    Map<String, Integer> figures =
        Map.of("p50", 1, "p99", 2, "end-to-end.p50", 3, "mark.end-to-end.p50.cpu-starved", 1);
    Map<String, String> layout = Map.of("partitions", "6", "producers", "1", "consumers", "2");

    assertThat(table(run("3", layout, List.of(figures))))
        .contains(
            "n|backend|consumers|partitions|p50|p99|end-to-end p50",
            "3|isr|2|6|1.00 ms|2.00 ms|3.00 ms [CPU STARVED]");
  }

  private static List<String> table(RunResult... runs) {
    return SummaryTable.lines(List.of(runs)).stream()
        .map(line -> line.replaceAll(" {2,}", "|"))
        .toList();
  }

  private static RunResult run(String replicas, String flush, List<Map<String, Integer>> forks) {
    return run(replicas, Map.of("flush", flush), forks);
  }

  private static RunResult run(
      String replicas, Map<String, String> others, List<Map<String, Integer>> forks) {
    WorkloadParams workload = new WorkloadParams();
    workload.put("backend", "isr", 0);
    workload.put("replicas", replicas, 0);
    others.forEach((name, value) -> workload.put(name, value, 0));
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
