package io.rvi.bench.experiment.tolerance;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Flush;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.CrashVariant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests which crash variant each repetition of a cell runs. */
final class VariantsTest {
  @Test
  void shouldKillAtOnceWhereAGroupCouldShrinkPastItsMajority() {
    assertThat(variants("mysql", 5))
        .containsOnly(CrashVariant.AT_ONCE_WITH_LEADER, CrashVariant.AT_ONCE_WITHOUT_LEADER);
    assertThat(variants("mysql", 3)).containsExactly(CrashVariant.values());
    assertThat(variants("etcd", 5)).containsExactly(CrashVariant.values());
  }

  private static List<CrashVariant> variants(String backend, int replicas) {
    Cell cell = new Cell(backend, replicas, Flush.NONE, 1024, Topology.PROCESSES, Map.of(), true);
    return IntStream.range(0, CrashVariant.values().length)
        .mapToObj(fork -> Variants.crash(fork, cell))
        .toList();
  }
}
