package io.rvi.bench.trial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.rvi.api.LogClient;
import io.rvi.api.ReplicatedLog;
import io.rvi.bench.finding.AckAudit;
import io.rvi.bench.history.Checker;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Topology;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code CheckedLoad} against a running in-memory cluster. */
final class CheckedLoadTest {
  private static final String TOPIC = "t";

  @TempDir Path directory;

  @Test
  void shouldRecordAFollowingReaderAndRepeatItsScheduleUntilItsConditionHolds() throws Exception {
    Path history = directory.resolve("history");
    try (Lab lab = Lab.open(directory.resolve("labs"));
        Cluster cluster = lab.start(ClusterSpec.of("memory", 1, Topology.EMBEDDED))) {
      LogClient client = cluster.connect("load", Map.of());
      client.createTopic(TOPIC, 1, 1).join();
      ReplicatedLog log = client.open(TOPIC, 0);
      try (CheckedLoad load =
          new CheckedLoad(
              cluster,
              64,
              List.of(new CheckedLoad.Partition(history, List.of(log))),
              new CheckedLoad.Schedule(200, Duration.ofMillis(100)))) {
        load.follow(client.open(TOPIC, 0));
        AtomicInteger appends = new AtomicInteger();
        var unusedEnd = load.continueUntil(() -> appends.incrementAndGet() > 50).get();
        assertThat(load.stop().intended()).as("appends of one schedule").isLessThan(50);

        assertThat(load.audit(List.of(log))).singleElement().matches(AckAudit::clean);
        assertThat(load.untypedFailure()).isEmpty();
        assertThat(Checker.check(history).counts().committed()).isGreaterThan(50);
      }
    }
    assertThat(Checker.check(history).counts().reads()).isPositive();
  }

  @Test
  void shouldSendNothingAndLoseNoTimeWhileItsClockIsHeld() throws Exception {
    HoldableClock clock = new HoldableClock();
    clock.hold();
    long heldNs = clock.nowNs();
    Thread sender =
        new Thread(
            () -> assertThatCode(() -> clock.parkUntil(heldNs + 1)).doesNotThrowAnyException());
    sender.start();

    assertThat(
            BoundedWait.until(
                () -> sender.getState() == Thread.State.WAITING, Duration.ofMinutes(1)))
        .isTrue();
    assertThat(clock.nowNs()).isEqualTo(heldNs);
    long realNs = System.nanoTime();
    clock.release();
    sender.join();

    assertThat(clock.nowNs() - heldNs).isPositive().isLessThanOrEqualTo(System.nanoTime() - realNs);
  }
}
