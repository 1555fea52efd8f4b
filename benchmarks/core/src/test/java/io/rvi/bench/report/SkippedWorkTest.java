package io.rvi.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Flush;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.Cell;
import io.rvi.spi.ReplicationProtocol;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that a note on skipped work agrees with the columns of its table. */
final class SkippedWorkTest {
  private static final String NO_GROUP_COMMIT =
      "kafka skips flush=group: Kafka has no group commit; use flush none or each";

  @Test
  void shouldSayThatABackendLacksFsyncOnlyIfNoColumnHasIt() {
    assertThat(ofKafka(Flush.NONE).note(NO_GROUP_COMMIT))
        .contains("kafka was not run with fsync, because Kafka has no group commit");
    assertThat(ofKafka(Flush.EACH).note(NO_GROUP_COMMIT)).isEmpty();
    assertThat(ofKafka(Flush.NONE, Flush.EACH).note(NO_GROUP_COMMIT)).isEmpty();
  }

  @Test
  void shouldNotImplyOtherColumnsOfABackendThatHasNone() {
    assertThat(ofKafka().note(NO_GROUP_COMMIT))
        .contains("kafka was not run, because Kafka has no group commit");
  }

  @Test
  void shouldLimitASkippedSizeToItsMinIsrAndKeepOtherWarnings() {
    String skip =
        "kafka skips replicas=1: min.insync.replicas: 2 exceeds replicas 1, so no append could be"
            + " acknowledged; lower it or raise replicas";

    assertThat(ofKafka(Flush.NONE).note(skip))
        .contains(
            "kafka was not run with replicas=1 at min ISR 2, because no append could be acknowledged");
    assertThat(ofKafka(Flush.NONE).note("linger reaches only kafka"))
        .contains("linger reaches only kafka");
  }

  private static SkippedWork ofKafka(Flush... flushes) {
    Cell.Declaration declared = new Cell.Declaration(ReplicationProtocol.IN_SYNC_SET, false);
    return new SkippedWork(
        Stream.of(flushes)
            .map(
                flush ->
                    new Cell("kafka", 3, flush, 512, Topology.PROCESSES, Map.of(), false, declared))
            .map(Design::of)
            .toList());
  }
}
