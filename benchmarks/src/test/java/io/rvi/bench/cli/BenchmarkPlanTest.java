package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.terminal.ExitCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code rvi plan} for JMH benchmarks. */
@Tag("slow")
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
        .containsPattern("^This command takes \\d+ to \\d+ min on two idle cores")
        .containsSubsequence(
            "counts of failures survived can be cited",
            "times cannot be cited, because it has fewer than 5 forks",
            "Citable times take ",
            MINE,
            "1 fork of FailuresTolerated: isr-n3-m2-group-4096")
        .doesNotContain("of LatencyByReplicas");
  }

  @ParameterizedTest
  @CsvSource({
    "LatencyByReplicas -f 1 -p flush=none+group, LatencyByReplicas -p flush=none+group -f 2 -p seconds=10",
    "LatencyByReplicas -wi 3 -i 3 -f 1, LatencyByReplicas -f 5 -p seconds=4",
    "OpenLoopLatency Failover -wi 3 -f 1, OpenLoopLatency Failover -f 5",
    "-p replicas=3 -f 1, -p replicas=3 -f 2",
    "LatencyByReplicas -f 1 -p seconds=9, LatencyByReplicas -p seconds=9 -f 2",
    "Failover -f 1, Failover -f 2",
    "Failover -i 1, Failover -i 1 -f 5",
    "AppendLatency -f 5 -p topology=embedded, AppendLatency -f 5 -p topology=processes",
    "AppendLatency -f 5 -wi 1, AppendLatency -f 5 -p warmUpMaxSeconds=480",
    "OpenLoopLatency -p warmUpSeconds=1 -f 7, OpenLoopLatency -f 7 -p warmUpSeconds=-1"
  })
  void shouldSuggestTheSameQuestionWithCitableTimes(String typed, String citable) {
    assertThat(plan("jmh " + typed)).contains(" jmh " + citable + "\n");
    Typed advised = Typed.rvi(("plan jmh " + citable).split(" ", -1));
    assertThat(advised.out()).contains("can be cited if it ends as VALID");
    assertThat(advised.err()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "LatencyByReplicas",
        "OpenLoopLatency",
        "AppendLatency",
        "AppendThroughput",
        "ReadLatency",
        "ReadThroughput",
        "AgainstFloor",
        "Failover"
      })
  void shouldTimeWithEnoughForksByDefault(String benchmark) {
    assertThat(plan(benchmark)).contains("can be cited if it ends as VALID");
  }

  @ParameterizedTest
  @CsvSource({
    "LatencyByReplicas, -f 2 -p seconds=10",
    "LatencyByReplicas -p ratePerSecond=100, -f 2 -p seconds=15",
    "LatencyByReplicas -p ratePerSecond=50 -f 10, -p seconds=6",
    "LatencyByReplicas -p ratePerSecond=75, -p seconds=9",
    "LatencyByReplicas -p ratePerSecond=2000, -f 2 -p seconds=10"
  })
  void shouldOfferTheShortestLoadsThatGiveAP99(String typed, String options) {
    String shorter = typed + " " + options;

    assertThat(plan(typed)).contains(" jmh " + shorter + "\n");
    assertThat(plan(shorter)).contains("can be cited if it ends as VALID").doesNotContain(" jmh ");
  }

  @ParameterizedTest
  @ValueSource(strings = {"-p ratePerSecond=20", "-i 2", "-wf 1"})
  void shouldNotOfferLoadsThatWouldHaveNoP99(String options) {
    assertThat(plan("LatencyByReplicas " + options)).doesNotContain(" jmh ");
  }

  @Test
  void shouldSayWhichPartIsWarmUpUnlessItsLengthIsFixed() {
    assertThat(plan("LatencyByReplicas")).containsPattern("Warming up takes \\d+ to \\d+ min");
    assertThat(plan("LatencyByReplicas -p warmUpSeconds=300")).doesNotContain("Warming up");
  }

  @Test
  void shouldPointFromAPreviewToTheCitableLatency() {
    assertThat(plan("--preset brief")).contains(" jmh LatencyByReplicas -f 2 -p seconds=10\n");
    assertThat(plan("--preset brief " + MINE)).doesNotContain("LatencyByReplicas");
    assertThat(plan("--preset brief -P linger=1ms")).doesNotContain("LatencyByReplicas");
  }

  @Test
  void shouldOfferToLeaveOutBaselinesThatTakeMostOfALoad() {
    String load =
        "-P backend=isr -P experiment=latency -P replicas=3 -P flush=none -P duration=60s";

    assertThat(plan(load)).contains("-P latencyBaseline=false");
    assertThat(plan(load + " -P latencyBaseline=false")).doesNotContain("Without its baselines");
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
