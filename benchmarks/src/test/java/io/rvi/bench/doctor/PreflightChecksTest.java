package io.rvi.bench.doctor;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.bundle.Json;
import io.rvi.bench.cli.SmallRun;
import io.rvi.bench.config.ConfigSources;
import io.rvi.bench.doctor.PreflightChecks.Grade;
import io.rvi.bench.doctor.PreflightChecks.Result;
import io.rvi.bench.host.Host;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.os.CpuTicks;
import io.rvi.bench.remote.Fleet;
import io.rvi.bench.remote.Kubectl;
import io.rvi.bench.remote.Pod;
import io.rvi.bench.run.PlanDraft;
import io.rvi.bench.run.RunConfigReader;
import io.rvi.bench.terminal.ExitCode;
import io.rvi.bench.trial.MemoryBudget;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/**
 * Tests what {@code doctor} and {@code plan} report about machines. Real remote hosts are covered
 * by {@code .ci/hosts}.
 */
@Tag("slow")
final class PreflightChecksTest {
  private static final long GIB = 1L << 30;

  @TempDir private Path temp;

  @Test
  void shouldTryWhatARunDoesFirst() {
    SmallRun.of("doctor", temp)
        .expect(
            ExitCode.FINE,
            "loopback: ports can be bound",
            "FINE  temporary files",
            "native libraries: JNA");
    assertThat(temp).isEmptyDirectory();
  }

  @Test
  void shouldRefuseATemporaryDirectoryThatCannotBeWritten() {
    Result result = StartChecks.temporary(temp.resolve("absent"));

    assertThat(result.grade()).isEqualTo(Grade.UNFIT);
    assertThat(result.text()).contains(temp.toString(), "set TMPDIR");
  }

  @Test
  void shouldStateACpuQuota() {
    assertThat(PreflightChecks.processors(2, null, "all").grade()).isEqualTo(Grade.FINE);
    assertThat(PreflightChecks.processors(2, 1.1, "all").grade()).isEqualTo(Grade.POOR);
    assertThat(PreflightChecks.processors(2, 1.1, "all").text()).contains("quota of 1.10 CPUs");
  }

  @Test
  void shouldWarnOfAHighLoadAverageUnlessTheWorkHasEnded() {
    assertThat(QuietCheck.result(2.2, 2, () -> OptionalDouble.of(0.02)).grade())
        .isEqualTo(Grade.FINE);
    assertThat(QuietCheck.result(2.2, 2, () -> OptionalDouble.of(0.5)).grade())
        .isEqualTo(Grade.POOR);
    assertThat(QuietCheck.result(2.2, 2, OptionalDouble::empty).grade()).isEqualTo(Grade.POOR);
    assertThat(QuietCheck.result(0.3, 2, OptionalDouble::empty).grade()).isEqualTo(Grade.FINE);
  }

  @Test
  void shouldCountDiskWaitsAsOtherWorkButNotItsOwnCpuTime() {
    long ownNs = 250_000_000;

    assertThat(QuietCheck.othersShare(new CpuTicks(0, 25, 50, 100), ownNs)).hasValue(0.5);
    assertThat(QuietCheck.othersShare(new CpuTicks(0, 25, 0, 100), ownNs)).hasValue(0);
    assertThat(QuietCheck.othersShare(CpuTicks.ZERO, ownNs)).isEmpty();
  }

  @Test
  void shouldListEveryFlawOfAHost() {
    JsonNode found =
        Json.parse(
            """
            {"machine": {"cpuQuota": 0.5}, "network": {"epoll": false, "ephemeralPorts": true}}
            """);

    assertThat(HostChecks.flaws(found, List.of(), null))
        .containsExactly(
            PreflightChecks.throttled(0.5), StartChecks.EPHEMERAL, StartChecks.NO_EPOLL);
  }

  @Test
  void shouldExplainThePodsCpuLimitInPlaceOfItsQuota() {
    Pod pod = new Pod(new Kubectl("test", "rvi"), "rvi-host-0", "uid", "node", "host", 0, "500m");

    assertThat(HostChecks.flaws(Json.parse("{\"machine\": {\"cpuQuota\": 0.5}}"), List.of(), pod))
        .singleElement()
        .asString()
        .contains("CPU limit of 500m", "remove resources.limits.cpu");
  }

  @Test
  void shouldWantOneKnownZoneForEachHost() {
    assertThat(HostChecks.zones(List.of("a", "b", "c"))).isEmpty();
    assertThat(HostChecks.zones(List.of("a", "b", "c", "a", "b"))).isEmpty();
    assertThat(HostChecks.zones(List.of("a", "a", "b", "b", "c")).orElseThrow())
        .contains("in turn");
    assertThat(HostChecks.zones(List.of("a", "", "a")).orElseThrow()).contains("share a zone");
    assertThat(HostChecks.zones(List.of("a", "", "")).orElseThrow()).contains("unknown");
  }

  @Test
  void shouldNoteDifferentJavaReleasesButNotUpdates() {
    assertThat(HostChecks.mixedJava(jvms("17.0.15+6", "17.0.9+9-LTS"))).isEmpty();
    assertThat(HostChecks.mixedJava(jvms("17.0.15+6", "25+36", "17.0.9")).orElseThrow().text())
        .startsWith("hosts mix Java 17 and 25");
  }

  @Test
  void shouldSizeEtcdByItsBatchesAndOthersByTheirHeap() {
    String run = "experiment=latency replicas=3 recordBytes=1MiB ratePerSecond=10 backend=";

    assertThat(memory(run + "isr").local(8 * GIB))
        .isEqualTo(
            new Result(
                "memory",
                Grade.FINE,
                "8192 MiB total, about 2848 MiB needed for the largest cluster, and 3525 MiB to keep"
                    + " each paired set alive together"));
    Result etcd = memory(run + "etcd").local(8 * GIB);
    assertThat(etcd.grade()).isEqualTo(Grade.UNFIT);
    assertThat(etcd.text()).contains("46012 MiB needed", "recordBytes").doesNotContain("nodeHeap");
    assertThat(memory(run + "isr").lackOfHost(8 * GIB)).isEmpty();
    assertThat(memory(run + "etcd").lackOfHost(8 * GIB).orElseThrow()).contains("15500 MiB");
  }

  @ParameterizedTest
  @ValueSource(strings = {"latency", "slow", "deployment"})
  void shouldSayWhenOnlyOneOfAPairFits(String experiment) {
    MemoryCheck memory = memory("backend=isr,raft replicas=3 experiment=" + experiment);

    assertThat(memory.local(4 * GIB).grade()).isEqualTo(Grade.FINE);
    assertThat(memory.pairing(room(4)).orElseThrow().text()).contains("measure them apart");
    assertThat(memory.pairing(room(16))).isEmpty();
  }

  @Test
  void shouldCountTheBaselineOfEachDistance() {
    String run = "backend=isr,raft replicas=3 experiment=distance roundTrips=";
    String thirty = IntStream.rangeClosed(1, 30).mapToObj(ms -> ms + "ms").collect(joining(","));

    // Six nodes need 712 MiB each, ZooKeeper needs 300 MiB, and each baseline needs 192 MiB.
    // They may use only 80% of the memory, so the memory needed is their sum divided by 0.8.
    assertThat(memory(run + "1ms").local(8 * GIB).text()).contains("5955 MiB");
    assertThat(memory(run + thirty).local(8 * GIB).text()).contains("12915 MiB");
    assertThat(memory(run + "1ms").pairing(room(8))).isEmpty();
    assertThat(memory(run + thirty).pairing(room(8)).orElseThrow().text()).contains("12915 MiB");
  }

  @Test
  void shouldWarnOfPairsInDoctorAndPlan() {
    // With this heap size, two single-node clusters exceed the usable share of any machine's
    // memory.
    long heapMiB = (MemoryBudget.of(Fleet.NONE).kernels().get(0).memoryBytes() >> 20) * 2 / 5;
    for (String command : List.of("doctor", "plan")) {
      assertThat(
              SmallRun.of(command, temp, "backend=isr,raft", "nodeHeap=" + heapMiB + "MiB")
                  .output())
          .contains("memory is too short to keep a paired set of clusters alive together");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "backend=raft | host3  c: node 3 | 5",
        "backend=isr | host4  d: ZooKeeper of isr-n3 | 4",
        "backend=isr zookeeper=zk.invalid:2181 | host3  c: node 3 | 5",
        "backend=kafka | host4  d: controller of kafka-n3 | 4",
        "experiment=outage outageReplicas=3 | host6  f: ZooKeeper of isr-n3 | 2",
        "experiment=tolerance crashes=true colocatedReplicas=3 | host6  f: ZooKeeper of isr-n3 | 2"
      })
  void shouldPlanOnlyForHostsThatGetAProcess(String keys, String last, int unused) {
    String all = "topology=hosts hosts=a,b,c,d,e,f,g,h replicas=3 " + keys;

    SmallRun.of("plan", temp, all.split(" "))
        .expect(
            ExitCode.FINE, "host1  a: node 1\n", last + "\n  not contacted: the other " + unused);
  }

  @Test
  void shouldShowCoordinatorsThatShareANodesHost() {
    SmallRun.of("plan", temp, "topology=hosts", "hosts=a,b,c", "replicas=1,3", "backend=isr,raft")
        .expect(
            ExitCode.FINE,
            "a: node 1; ZooKeeper of isr-n3",
            "b: node 2; ZooKeeper of isr-n1",
            "MiB per host");
  }

  private static List<JsonNode> jvms(String... versions) {
    return Stream.of(versions)
        .map(one -> Json.parse("{\"jvm\": {\"version\": \"" + one + "\"}}"))
        .toList();
  }

  private static MemoryBudget room(int gib) {
    return new MemoryBudget(List.of(new Host.Kernel("k", 2, gib * GIB)), GIB);
  }

  private static MemoryCheck memory(String keys) {
    ConfigSources sources =
        new ConfigSources(null, Map.of(), List.of(("preset=smoke " + keys).split(" ")));
    return new MemoryCheck(
        PlanDraft.plan(new RunConfigReader(Lab.backends()).read(sources, null, note -> {})));
  }
}
