package io.rvi.bench.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.report.RunConditions;
import io.rvi.bench.run.HostRoles;
import io.rvi.bench.run.PlanDraft;
import io.rvi.bench.run.RunConfigReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests which configurations with hosts are planned and which are rejected. No test connects to a
 * host.
 */
final class HostKeysTest {
  private final List<String> notes = new ArrayList<>();

  @Test
  void shouldFitThePresetToTheHostsAndSaySo() {
    RunConfig config = read("topology=hosts hosts=a,me@b,c=10.0.0.3");

    assertThat(config.grid().replicas()).containsExactly(1, 2, 3);
    assertThat(notes).anyMatch(note -> note.contains("above 3 are left out"));
    assertThat(HostKeys.hosts(config, ""))
        .extracting(host -> host.destination() + " " + host.address())
        .containsExactly("a ", "me@b ", "c 10.0.0.3");
    assertThat(RunConditions.of(PlanDraft.plan(config).plan()))
        .contains("one host per node")
        .noneMatch(text -> text.contains("loopback"));
  }

  @Test
  void shouldPlanTheSameTrialsAsWithLocalProcesses() {
    String run = "replicas=3 flush=none experiment=latency,tolerance,rate,outage,detection,slow";
    Plan local = PlanDraft.plan(read(run + " topology=processes")).plan();
    Plan remote = PlanDraft.plan(read(run + " topology=hosts hosts=a,b,c,d,e")).plan();

    assertThat(RunFiles.write(remote).replace("\"HOSTS\"", "\"PROCESSES\""))
        .isEqualTo(RunFiles.write(local));
  }

  @Test
  void shouldPutThreeZonesOnThreeHostsAndTheirOwnLinks() {
    String run = "preset=three-zones topology=hosts hosts=a,b,c,d,e";
    RunConfig config = read(run);
    HostRoles roles = new HostRoles(PlanDraft.plan(config), 5);

    assertThat(CellKeys.linkDelay(config)).isEmpty();
    assertThat(roles.used()).isEqualTo(3);
    assertThat(IntStream.range(0, 3).mapToObj(roles::of))
        .containsExactly(
            "node 1; ZooKeeper of isr-n3",
            "node 2; ZooKeeper of isr-n3",
            "node 3; ZooKeeper of isr-n3");
    assertThat(CellKeys.linkDelay(read(run + " linkDelay=2ms"))).contains("2ms");
  }

  @Test
  void shouldNoteAKeyOfTheOtherRemoteTopology() {
    var unused = read("topology=hosts hosts=a,b,c kubeContext=test");

    assertThat(notes).anyMatch(note -> note.contains("the topology is not kubernetes"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "topology=hosts | needs either hosts or inventory",
        "topology=hosts hosts=a inventory=i | needs either hosts or inventory",
        "hosts=a,b,c | set topology=hosts",
        "topology=hosts hosts=a,-v | not an SSH destination",
        "topology=hosts hosts=a,b,a=10.0.0.1 | a is listed twice",
        "topology=hosts inventory=absent.ini | cannot read absent.ini",
        "topology=hosts hosts=a inventoryGroup=b | applies only to an inventory",
        "topology=hosts hosts=a sshConfig=absent | no file absent",
        "topology=hosts hosts=a,b,c replicas=5 | needs 5 hosts",
        "topology=hosts hosts=a,b experiment=slow | needs 3 hosts",
        "topology=hosts hosts=a,b,c experiment=durability,distance | durability, distance cannot run",
        "topology=hosts hosts=a,b,c,d,e preset=three-zones replicas=3,5 | highest replica count, 5",
        "kubeContext=test | set topology=kubernetes",
        "topology=kubernetes kubeContext=test | needs both kubeContext and kubeNamespace",
        "topology=kubernetes kubeContext=test kubeNamespace=--all | not the name of a namespace",
        "topology=hosts hosts=a,b,c -c faults.yaml | faults cannot run"
      })
  void shouldRefuse(String keys, String message) {
    assertThatThrownBy(() -> read(keys))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining(message);
  }

  private RunConfig read(String words) {
    String[] parts = words.split(" -c ", 2);
    Path file = parts.length == 1 ? null : Path.of("src/main/resources/examples", parts[1]);
    ConfigSources sources = new ConfigSources(file, Map.of(), List.of(parts[0].split(" ")));
    return new RunConfigReader(Lab.backends()).read(sources, sources.readFile(), notes::add);
  }
}
