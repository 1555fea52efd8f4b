package io.rvi.bench.cli.jmh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.config.ConfigException;
import io.rvi.bench.experiment.jmh.Combination;
import io.rvi.bench.figure.Severity;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.run.RunInputs;
import io.rvi.bench.trial.OverloadException;
import io.rvi.bench.verify.RunVerdict;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Plans commands that name no benchmark, and checks which keys the others refuse. */
final class DefaultBenchmarksTest {
  private final List<String> warnings = new ArrayList<>();

  @TempDir private Path temp;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          replicas: 3                             | isr-n3-group raft-n3-group isr-n3-none
          replicas: [3, 5];flush: group           | isr-n3-group raft-n3-group isr-n5-group raft-n5-group
          replicas: 3;flush: [none, group]        | isr-n3-group raft-n3-group isr-n3-none raft-n3-none
          replicas: 3;deployments: [raft/group, isr/none] | raft-n3-group isr-n3-none
          replicas: [1, 3];min.insync.replicas: 2 | raft-n1-group raft-n3-group isr-n3-m2-group isr-n3-m2-none
          """)
  void shouldCountTheFailuresOfExactlyTheDesignsThatItTimes(String yaml, String designs)
      throws Exception {
    List<Combination> all = plan(yaml, "-f 7").combinations();

    List<String> names = Stream.of(designs.split(" ", -1)).map(name -> name + "-1024").toList();
    assertThat(all)
        .filteredOn(Combination::isPaired)
        .singleElement()
        .satisfies(one -> assertThat(one.forks()).isEqualTo(7))
        .satisfies(
            one ->
                assertThat(one.cells()).map(Cell::name).containsExactlyInAnyOrderElementsOf(names));
    assertThat(all)
        .filteredOn(one -> !one.isPaired())
        .allMatch(one -> one.forks() == 1)
        .flatMap(Combination::cells)
        .map(Cell::name)
        .containsExactlyInAnyOrderElementsOf(names);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ratePerSecond: 1000          | -f 2                        | isr-n3-none raft-n3-group
          flush: group                 | -p ratePerSecond=100,200    | isr-n3-group raft-n3-group
          flush: [each, group, none]   | -f 2                        | isr-n3-none raft-n3-none
          min.insync.replicas: [1, 2]  | -f 2                        | isr-n3-none isr-n3-m2-none raft-n3-group
          """)
  void shouldMeasureEachCountOnceUnderALightLoadAfterTheLatencies(
      String yaml, String line, String trials) throws Exception {
    PlannedCommand planned = plan("replicas: 3;" + yaml, line);

    assertThat(planned.combinations().get(0).isPaired()).isTrue();
    assertThat(planned.overlapping())
        .allMatch(one -> one.number("ratePerSecond") == 20)
        .flatMap(Combination::measuredCells)
        .map(cell -> cell.name().replace("-1024", ""))
        .containsExactlyInAnyOrder(trials.split(" ", -1));
  }

  @ParameterizedTest
  @CsvSource({"-f 0", "-prof gc", "FailuresTolerated -f 1"})
  void shouldOverlapNoTrialThatIsTimedProfiledOrUnforked(String line) throws Exception {
    assertThat(plan("replicas: 3", line).overlapping()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                     | -f 2                                | 1+2+3+5
          replicas: [3, 7]       | -f 2                                | 3+7
          ''                     | -p replicas=4                       | 4
          ''                     | -p replicaCounts=2+3                | 2+3
          min.insync.replicas: 2 | -f 2                                | 2+3+5
          ''                     | -p settings=min.insync.replicas=3   | 3+5
          ''                     | LatencyByReplicas                   | 3
          """)
  void shouldCompareTheUsualReplicaCountsThatFitUnlessOthersAreGiven(
      String yaml, String line, String counts) throws Exception {
    assertThat(plan(yaml, line).combinations())
        .filteredOn(Combination::isPaired)
        .singleElement()
        .satisfies(one -> assertThat(one.params()).containsEntry("replicaCounts", counts));
    assertThat(warnings).noneMatch(one -> one.contains("skips"));
  }

  @Test
  void shouldRecordTheRateOfTheLatencies() throws Exception {
    RunInputs stored = new JmhSettings(plan("ratePerSecond: 300", "-f 2"), null).stored();

    assertThat(stored.config().assignments())
        .filteredOn(one -> one.key().equals("jmh.ratePerSecond"))
        .singleElement()
        .satisfies(one -> assertThat(one.text()).isEqualTo("300"));
  }

  @Test
  void shouldStartOnlyTheTrialsThatHaveRoom() throws Exception {
    List<Combination> trials = plan("backend: raft;replicas: [5, 3, 1]", "-f 2").overlapping();
    List<Combination> running = trials.subList(0, 1);
    List<Combination> waiting = trials.subList(1, 3);

    assertThat(OverlappingCounts.next(waiting, running, 12)).contains(trials.get(1));
    assertThat(OverlappingCounts.next(waiting, running, 11)).contains(trials.get(2));
    assertThat(OverlappingCounts.next(waiting, running, 9)).isEmpty();
    assertThat(OverlappingCounts.next(trials, List.of(), 1)).contains(trials.get(0));
  }

  @ParameterizedTest
  @CsvSource({
    "DEGRADED, DEGRADED, false",
    "CONTRADICTED, CONTRADICTED, true",
    "INVALID, INVALID, false",
    "INVALID, UNSAFE, true"
  })
  void shouldRepeatOnlyATrialThatFoundNothing(Severity first, Severity second, boolean stands) {
    RunVerdict verdict = new RunVerdict();
    assertThat(OverlappingCounts.stands(verdict)).isTrue();

    verdict.add(first, "one problem");
    verdict.add(second, "another");

    assertThat(OverlappingCounts.stands(verdict)).isEqualTo(stands);
  }

  @ParameterizedTest
  @CsvSource({
    "'', true, 4",
    "ratePerSecond: 2000, true, 4",
    "ratePerSecond: 10, true, 60",
    "ratePerSecond: 100, false, 30",
    "arrivals: poisson, true, 5",
    "arrivals: bursts, true, 5",
    "duration: 9s, true, 9"
  })
  void shouldMeasureJustLongEnoughForAP99(String yaml, boolean writesBundle, int seconds)
      throws Exception {
    assertThat(plan(yaml, "-f 5", writesBundle).combinations())
        .filteredOn(Combination::isPaired)
        .singleElement()
        .satisfies(one -> assertThat(one.number("seconds")).isEqualTo(seconds));
  }

  @ParameterizedTest
  @CsvSource({"'', true, 2, 10", "ratePerSecond: 2000, true, 2, 10", "'', false, 5, 20"})
  void shouldWarmUpOnlyAsManyForksAsACitationNeeds(
      String yaml, boolean writesBundle, int forks, int seconds) throws Exception {
    assertThat(plan(yaml, "-foe true", writesBundle).combinations())
        .filteredOn(Combination::isPaired)
        .singleElement()
        .returns(forks, Combination::forks)
        .returns(seconds, one -> one.number("seconds"));
  }

  @Test
  void shouldApplyAndRecordEveryKeyOfTheQuestionWithoutAWarning() throws Exception {
    PlannedCommand planned =
        plan(
            "roundTrip: 1.5ms;fsyncDelay: 1ms;p99: 15ms;partitions: 6;arrivals: poisson;"
                + "duration: 5s;lossRecords: 9;flush: group",
            "-f 5");

    RunInputs stored = new JmhSettings(planned, null).stored();

    assertThat(warnings).isEmpty();
    assertThat(planned.options().linkDelay()).contains("0.75ms");
    assertThat(planned.combinations())
        .filteredOn(Combination::isPaired)
        .allSatisfy(
            one ->
                assertThat(one.params())
                    .containsEntry("partitions", "6")
                    .containsEntry("arrivals", "poisson"));
    assertThat(stored.files().get(RunFiles.COMMAND))
        .startsWith("./rvi jmh -p ")
        .contains("-p fsyncDelay=1ms -p p99=15ms -p roundTrip=1.5ms");
  }

  @Test
  void shouldPlanAgainAtTheRateThatTheCpusCarryAndJudgeNoLimit() throws Exception {
    PlannedCommand asked = plan("ratePerSecond: 1000;p99: 20ms;replicas: 3", "-foe true");
    assertThat(asked.mayLowerRate()).isTrue();
    assertThat(asked.combinations().get(0).params())
        .containsAllEntriesOf(Map.of("seconds", "10", "extraSeconds", "60"));
    Exception fromJmh = new Exception();
    fromJmh.addSuppressed(new OverloadException(1000, 50));

    PlannedCommand lower =
        Preflight.lower(asked, OverloadException.in(new Exception(fromJmh)).orElseThrow());

    assertThat(lower.combinations().get(0).params())
        .containsAllEntriesOf(Map.of("ratePerSecond", "50", "seconds", "30", "extraSeconds", "0"));
    assertThat(lower.options().p99Limit()).isEmpty();
    assertThat(lower.mayLowerRate()).isFalse();
    assertThat(lower.tableWarnings())
        .singleElement()
        .asString()
        .contains("cannot carry 1000 appends/s", "only 50", "limit is not judged");
    assertThat(new JmhSettings(lower, null).stored().files().get(RunFiles.COMMAND))
        .contains("-p ratePerSecond=50")
        .doesNotContain("p99");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-p ratePerSecond=100,1000",
        "-p warmUpSeconds=5",
        "-foe false",
        "LatencyByReplicas Failover",
        "OpenLoopLatency"
      })
  void shouldKeepTheRateIfANewStartWouldNotDo(String line) throws Exception {
    assertThat(plan("", line).mayLowerRate()).isFalse();
  }

  @Test
  void shouldTakeNoRoundTripFromAPreset() throws Exception {
    assertThat(plan("preset: three-zones", "FailuresTolerated").options().linkDelay()).isEmpty();
    assertThat(warnings).anyMatch(one -> one.contains("only the preset's backend settings"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          roundTrip: 1ms     | FailuresTolerated         | FailuresTolerated cannot apply it
          linkDelay: 1ms     | AppendLatency             | AppendLatency cannot apply it
          roundTrip: 200ms   | LatencyByReplicas         | exceeds a quarter of failureDetection
          arrivals: poisson  | Failover                  | Failover cannot apply it
          partitions: 4      | AppendLatency ReadLatency | partitions: ReadLatency cannot apply it
          minInSync: 2       | -f 5                      | write min.insync.replicas
          consumers: 2       | -p partitions=1           | cannot run consumers=2
          compileThresholdPercent: 100 | -f 5            | cannot apply it, and runs at 25
          nodeHeap: 2GiB     | -f 5                      | JMH cannot apply it
          zookeeper: a:2181  | -f 5                      | JMH cannot apply it
          """)
  void shouldRefuseAKeyThatWouldChangeTheMeasurement(String yaml, String line, String complaint) {
    assertThatThrownBy(() -> plan(yaml, line))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining(complaint);
  }

  private PlannedCommand plan(String yaml, String line) throws Exception {
    return plan(yaml, line, /* writesBundle= */ true);
  }

  private PlannedCommand plan(String yaml, String line, boolean writesBundle) throws Exception {
    Path file = Files.writeString(temp.resolve("mine.yaml"), yaml.replace(';', '\n'));
    JmhOptions options = new JmhOptions(List.of(line.split(" ", -1)));
    warnings.addAll(options.configure(file, Map.of(), writesBundle));
    return Preflight.plan(options, new Selection(options), warnings::add);
  }
}
