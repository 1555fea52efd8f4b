package io.rvi.bench.cli.jmh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.config.ConfigException;
import io.rvi.bench.experiment.jmh.Combination;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.run.RunInputs;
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

/** Plans commands that name no benchmark, and checks which keys the others refuse. */
final class DefaultBenchmarksTest {
  private final List<String> warnings = new ArrayList<>();

  @TempDir private Path temp;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                                      | isr-n3-group raft-n3-group isr-n3-none
          replicas: [3, 5];flush: group           | isr-n3-group raft-n3-group isr-n5-group raft-n5-group
          flush: [none, group]                    | isr-n3-group raft-n3-group isr-n3-none raft-n3-none
          deployments: [raft/group, isr/none]     | raft-n3-group isr-n3-none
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
        .map(one -> one.cells().get(0).name())
        .containsExactlyInAnyOrderElementsOf(names);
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
  @CsvSource({"'', true, 2, 10", "ratePerSecond: 2000, true, 2, 9", "'', false, 5, 20"})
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
