package io.rvi.bench.experiment.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Flush;
import io.rvi.api.NodeId;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.JvmSpec;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.lab.Wiring;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.trial.Topics;
import io.rvi.spi.CommonSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how the clusters for failure trials differ from the clusters whose latency is measured. */
final class FailureRunTest {
  private static final String BALANCE = CommonSettings.LEADER_BALANCE.key();

  private static ClusterSpec spec(String backend) {
    return ClusterSpec.of(backend, 3, Topology.PROCESSES);
  }

  private static LoadSpec loadSpec(@Nullable String linkDelay) {
    Duration second = Duration.ofSeconds(1);
    return LoadSpec.builder(100)
        .warmUp(second)
        .measured(second)
        .resumeMax(second)
        .lossRecords(0)
        .linkDelay(linkDelay)
        .build();
  }

  @Test
  void shouldPutProxiesOnRealLinksOnlyToDelayThem() {
    ClusterSpec pods = ClusterSpec.of("raft", 3, Topology.KUBERNETES);

    assertThat(ZonedCluster.spec(pods, loadSpec(null)).wiring()).isEqualTo(Wiring.DIRECT);
    assertThat(ZonedCluster.spec(pods, loadSpec("1ms")).wiring()).isEqualTo(Wiring.PROXIED);
    assertThat(ZonedCluster.spec(spec("raft"), loadSpec(null)).wiring()).isEqualTo(Wiring.PROXIED);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "2 | [[1], [2]]",
        "3 | [[1], [2], [3]]",
        "4 | [[1, 4]]",
        "5 | [[1, 4], [2, 5]]",
        "7 | [[1, 4, 7]]"
      })
  void shouldLoseOnlyTheFullestOfThreeZones(int replicas, String zones) {
    List<NodeId> nodes = IntStream.rangeClosed(1, replicas).mapToObj(NodeId::new).toList();

    assertThat(
            Zones.fullest(nodes).stream()
                .map(zone -> zone.stream().map(NodeId::value).toList())
                .toList())
        .hasToString(zones);
  }

  @Test
  void shouldTurnOffC2OnlyForFailures() {
    assertThat(ZonedCluster.spec(spec("raft"), loadSpec(null)).jvm()).isEqualTo(JvmSpec.DEFAULT);
    assertThat(FailureRun.spec(spec("raft")).jvm().flags()).contains("-XX:TieredStopAtLevel=1");
  }

  @Test
  void shouldLetOnlyABackendWithoutReassignmentRestoreItsOwnLeaders() {
    assertThat(FailureRun.spec(spec("kafka")).settings()).containsEntry(BALANCE, "1000ms");
    assertThat(FailureRun.spec(spec("raft")).settings()).isEmpty();
  }

  @Test
  void shouldStopABackendWithoutReassignmentFromMovingLeadersUnderASteadyLoad() {
    assertThat(Topics.withOwnBalancing(spec("kafka"), Duration.ZERO).settings())
        .hasEntrySatisfying(
            BALANCE, text -> assertThat(CommonSettings.LEADER_BALANCE.parse(text)).isZero());
    assertThat(Topics.withOwnBalancing(spec("isr"), Duration.ZERO).settings()).isEmpty();
  }

  @Test
  void shouldKeepTheUsersBalanceInterval() {
    assertThat(FailureRun.spec(spec("kafka").withSettings(Map.of(BALANCE, "0ms"))).settings())
        .containsEntry(BALANCE, "0ms");
  }

  @ParameterizedTest
  @CsvSource({", 100", "25ms, 250"})
  void shouldNotTakeTheDistanceBetweenZonesForABacklog(String linkDelay, long limitMs) {
    Cell cell = new Cell("memory", 3, Flush.NONE, 64, Topology.EMBEDDED, Map.of(), true);

    assertThat(DisturbedLoad.pace(cell, loadSpec(linkDelay)).medianMax()).hasMillis(limitMs);
  }
}
