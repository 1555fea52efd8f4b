package io.rvi.bench.load.floor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.rvi.api.Flush;
import io.rvi.bench.lab.BaselineFaults;
import io.rvi.bench.lab.link.Delay;
import io.rvi.bench.load.Arrivals;
import io.rvi.bench.load.LoadResult;
import io.rvi.bench.load.Outcome;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The baseline's open loop, against real processes. */
final class RunningFloorTest {
  private static final Duration SHORT = Duration.ofMillis(200);
  private static final Arrivals ARRIVALS = new Arrivals.Constant(1_000);
  private static final FloorSpec PAIR = new FloorSpec(2, 1, Flush.NONE, 100);

  @TempDir private Path base;

  /** One at a time, these round trips would take 80 s, far beyond the load's deadline. */
  @Test
  void shouldKeepManyAppendsInFlight() throws Exception {
    try (BaselineFaults faults = new BaselineFaults(1);
        RunningFloor floor = new RunningFloor(PAIR, base, faults::proxy)) {
      floor.closed(SHORT);
      faults.delay(1, Delay.parse("200ms"));

      assertAllCommitted(floor);
    }
  }

  /** The records fill the socket buffer of the follower that never reads. */
  @Test
  void shouldCommitByMajorityWhileAFollowerIsStalled() throws Exception {
    AtomicInteger routed = new AtomicInteger();
    try (ServerSocket stalled = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        RunningFloor floor =
            new RunningFloor(
                new FloorSpec(3, 1, Flush.NONE, 256 << 10),
                base,
                port -> routed.getAndIncrement() == 0 ? stalled.getLocalPort() : port)) {
      floor.closed(SHORT);

      assertAllCommitted(floor);
    }
  }

  @Test
  void shouldFailWhenANodeDies() throws Exception {
    try (RunningFloor floor = new RunningFloor(PAIR, base, IntUnaryOperator.identity())) {
      floor.closed(SHORT);
      floor.followers().get(0).destroyForcibly();

      assertThatIOException()
          .isThrownBy(() -> floor.paced(ARRIVALS, SHORT, () -> {}))
          .withMessageContaining("of 200 appends were not acknowledged");
    }
  }

  private static void assertAllCommitted(RunningFloor floor)
      throws IOException, InterruptedException {
    LoadResult result = floor.paced(ARRIVALS, SHORT, () -> {});
    assertThat(result.counts().of(Outcome.COMMITTED)).isEqualTo(200);
  }
}
