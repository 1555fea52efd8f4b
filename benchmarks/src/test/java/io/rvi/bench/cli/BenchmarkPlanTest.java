package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.cli.internal.ExitCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code rvi plan} for JMH benchmarks. */
final class BenchmarkPlanTest {
  private static final String MINE = "-c src/main/resources/examples/mine.yaml";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "FailuresTolerated -f 1 " + MINE,
        "jmh FailuresTolerated -f 1 " + MINE,
        MINE + " --verbose FailuresTolerated -f 1"
      })
  void shouldSayHowLongItTakesAndWhatCanBeCited(String arguments) {
    assertThat(plan(arguments))
        .startsWith("This command takes about ")
        .containsSubsequence(
            "counts of failures survived can be cited",
            "times cannot be cited, because it has fewer than 5 forks",
            "Citable times take about ",
            MINE,
            "1 fork of FailuresTolerated: isr-n3-m2-each-4096")
        .doesNotContain("of LatencyByReplicas");
  }

  @ParameterizedTest
  @CsvSource({
    "LatencyByReplicas -p flush=none+group, LatencyByReplicas -p flush=none+group -f 5",
    "Failover, Failover -f 2",
    "Failover -i 1, Failover -i 1 -f 5",
    "AppendLatency -f 5 -p topology=embedded, AppendLatency -f 5 -p topology=processes",
    "AppendLatency -f 5 -wi 1, AppendLatency -f 5 -p warmUpMaxSeconds=480",
    "OpenLoopLatency -p warmUpSeconds=1 -f 7, OpenLoopLatency -f 7 -p warmUpSeconds=-1"
  })
  void shouldSuggestTheSameQuestionWithCitableTimes(String typed, String citable) {
    assertThat(plan(typed)).contains(" jmh " + citable + "\n");
    assertThat(plan(citable)).contains("can be cited if it ends as VALID");
  }

  @Test
  void shouldSayThatUnequalSettingsWillDegradeTheResults() {
    assertThat(plan("LatencyByReplicas -f 5 -p settings=isr:linger=5ms"))
        .contains("It will end as DEGRADED")
        .doesNotContain("can be cited");
  }

  @Test
  void shouldRefuseAnUnknownBenchmark() {
    assertThat(Typed.rvi("plan", "LatencyByReplica5").errors(ExitCode.USAGE))
        .singleElement()
        .asString()
        .contains("did you mean LatencyByReplicas?");
  }

  private static String plan(String arguments) {
    Typed plan = Typed.rvi(("plan " + arguments).split(" ", -1));
    assertThat(plan.code()).as(plan.err()).isEqualTo(ExitCode.FINE);
    return plan.out();
  }
}
