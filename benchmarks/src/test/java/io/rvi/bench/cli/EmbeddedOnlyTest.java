package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.bundle.Json;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests commands with a backend that can only run embedded. */
final class EmbeddedOnlyTest {
  private static final String NOTE = "every node runs embedded";

  private final Shell rvi = new Shell();

  @TempDir Path temp;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          -Pbackend=memory                          | EMBEDDED  | true
          -Pbackend=memory -Ptopology=processes     | EMBEDDED  | true
          -Pbackend=memory -Ptopology=embedded      | EMBEDDED  | false
          -Pbackend=isr,memory                      | EMBEDDED  | true
          -Pbackend=isr,memory -Ptopology=processes | PROCESSES | false
          -Pbackend=isr                             | SHARED    | false
          """)
  void shouldPlanOneTopologyForAllBackends(String options, String topology, boolean isNoted) {
    String plan = rvi.run(0, (Object[]) ("plan --json --preset smoke " + options).split(" ", -1));

    assertThat(Json.parse(plan).findValuesAsString("topology")).containsOnly(topology);
    assertThat(rvi.errors().contains(NOTE)).isEqualTo(isNoted);
  }

  @Test
  void shouldEmbedTheTrialsThatAUserAddsToBrief() {
    String faults = "-Pfaults=[{fault: kill, at: 1s, for: 1s, aim: leader}]";

    String plan = rvi.run(0, "plan", "--json", "--preset", "brief", "-Pbackend=memory", faults);

    assertThat(Json.parse(plan).findValuesAsString("topology")).containsOnly("EMBEDDED");
  }

  @Test
  void shouldSkipItBesideABackendThatMustRunAsProcesses() {
    rvi.run(0, "plan", "-Pbackend=isr,memory", "-Ptopology=processes");

    assertThat(rvi.errors()).contains("memory skips topology=processes", "use topology=embedded");
  }

  @ParameterizedTest
  @ValueSource(strings = {"AppendLatency", "LatencyByReplicas"})
  void shouldPlanABenchmarkEmbedded(String benchmark) {
    String plan = rvi.run(0, "plan", benchmark, "-p", "backend=memory");

    assertThat(plan + rvi.errors())
        .contains(NOTE, "its nodes share one JVM")
        .doesNotContain("topology=processes");
  }

  @Test
  @Tag("slow")
  void shouldMeasureItInARun() {
    String keys = "preset=smoke backend=memory replicas=1 experiment=latency duration=1s";

    String table =
        rvi.run(0, Shell.runCommand(keys, temp.resolve("results"), temp.resolve("work")));

    assertThat(rvi.errors()).contains(NOTE);
    assertThat(table).containsPattern("\\d ms|CPUs overloaded|missed the rate");
  }
}
