package io.rvi.bench.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Flush;
import io.rvi.bench.analysis.DecisionTables;
import io.rvi.bench.figure.DecisionTable;
import io.rvi.bench.finding.CellFinding;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.finding.RawFiles;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.run.TrialRunner;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests a cell whose nodes run as separate processes and communicate over delayed links. */
@Tag("clusters")
@Tag("harness")
class DelayedLinksTest {
  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({
    "isr, NONE, 3, 10",
    "raft, NONE, 3, 10",
    "ratis, GROUP, 3, 10",
    "isr, NONE, 1, 0",
    "raft, NONE, 1, 0"
  })
  void shouldMakeEveryAppendWaitForARoundTripWhereThereAreLinks(
      String backend, Flush flush, int replicas, int leastMs) throws Exception {
    Duration second = Duration.ofSeconds(1);
    Cell cell = new Cell(backend, replicas, flush, 128, Topology.PROCESSES, Map.of(), false);
    LoadSpec loadSpec =
        LoadSpec.builder(10)
            .warmUp(second)
            .measured(Duration.ofSeconds(4))
            .resumeMax(Duration.ofSeconds(5))
            .linkDelay("5ms")
            .build();
    RawFiles raw = (step, name) -> directory.resolve(name);

    CellFinding finding;
    try (Lab lab = Lab.open(directory.resolve("lab"))) {
      finding =
          new TrialRunner(lab, directory, UnaryOperator.identity(), raw)
              .run(loadSpec, new Step.CellStep(cell, 0), 5);
    }

    assertThat(finding.failure()).isNull();
    LoadFinding load = Objects.requireNonNull(finding.load());
    assertThat(load.p50().valueNs()).isGreaterThanOrEqualTo(leastMs * 1_000_000L);
    DecisionTable.Row row =
        DecisionTables.of(
                Plans.of("test", 1, 1, loadSpec, List.of(cell), null),
                new Findings(List.of(finding), List.of(), List.of(), true))
            .rows()
            .get(0);
    assertThat(row.marks().contains("LINKS DELAYED: 5ms each way, under load"))
        .isEqualTo(replicas > 1);
    assertThat(row.load().throughput().value()).as("throughput was not measured").isNull();
  }
}
