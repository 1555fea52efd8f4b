package io.rvi.bench.baseline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.rvi.api.Flush;
import io.rvi.bench.host.Child;
import io.rvi.bench.host.LocalHost;
import io.rvi.bench.host.Place;
import io.rvi.bench.host.SimulatedDisk;
import io.rvi.bench.lab.Testbed;
import io.rvi.bench.link.Delay;
import io.rvi.bench.load.Arrivals;
import io.rvi.bench.load.LoadResult;
import io.rvi.bench.load.Outcome;
import io.rvi.bench.os.Signal;
import io.rvi.bench.remote.Fleet;
import io.rvi.spi.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the baseline's open loop against real processes. */
@Tag("slow")
final class RunningBaselineTest {
  private static final Duration SHORT = Duration.ofMillis(200);
  private static final Arrivals ARRIVALS = new Arrivals.Constant(1_000);
  private static final BaselineSpec PAIR = new BaselineSpec(2, 1, Flush.NONE, 100);

  private final LocalHost local = new LocalHost();

  @TempDir private Path base;

  @AfterEach
  void releasePorts() {
    local.close();
  }

  private List<Place> places() {
    return List.of(local.place(base));
  }

  /**
   * Delays the link to the follower by 200 ms each way. If the 200 appends were sent one at a time,
   * they would take 80 s, far beyond the load's deadline.
   */
  @Test
  void shouldKeepManyAppendsInFlight() throws Exception {
    try (BaselineFaults faults = new BaselineFaults(1);
        RunningBaseline baseline = new RunningBaseline(PAIR, places(), faults::proxy)) {
      baseline.closed(SHORT);
      faults.delay(1, Delay.parse("200ms"));

      assertAllCommitted(baseline);
    }
  }

  /**
   * A backend's request holds many records, so no flush class may cost the baseline an fsync for
   * each. Those 200 fsyncs would take 50 s, far beyond the load's deadline.
   */
  @ParameterizedTest
  @CsvSource({"1, GROUP", "1, EACH", "3, EACH"})
  void shouldShareFsyncsBetweenRecords(int replicas, Flush flush) throws Exception {
    BaselineSpec spec = new BaselineSpec(replicas, replicas - 1, flush, 100);
    Testbed slowDisk = new Testbed(Fleet.NONE, SimulatedDisk.of("250ms"));
    try (RunningBaseline baseline =
        new RunningBaseline(spec, slowDisk, local.place(base), RunningBaseline.DIRECT)) {
      baseline.closed(SHORT);

      assertAllCommitted(baseline);
    }
  }

  /** One follower never reads, and the records are large enough to fill its socket buffer. */
  @Test
  void shouldCommitByMajorityWhileAFollowerIsStalled() throws Exception {
    AtomicInteger routed = new AtomicInteger();
    try (ServerSocket stalled = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        RunningBaseline baseline =
            new RunningBaseline(
                new BaselineSpec(3, 1, Flush.NONE, 256 << 10),
                places(),
                (host, node) ->
                    routed.getAndIncrement() == 0
                        ? new Endpoint(node.host(), stalled.getLocalPort())
                        : node)) {
      baseline.closed(SHORT);

      assertAllCommitted(baseline);
    }
  }

  @Test
  void shouldSwitchTheSameProcessesBetweenAllAndAMajority() throws Exception {
    Duration delay = Duration.ofMillis(200);
    try (BaselineFaults faults = new BaselineFaults(1);
        RunningBaseline baseline =
            new RunningBaseline(new BaselineSpec(3, 2, Flush.NONE, 100), places(), faults::proxy)) {
      baseline.closed(SHORT);
      baseline.waitFor(1);
      Child follower = baseline.followers().get(0);
      follower.signal(Signal.STOP);
      try {
        assertAllCommitted(baseline);
      } finally {
        follower.signal(Signal.CONT);
      }

      baseline.waitFor(2);
      faults.delay(1, new Delay.Constant(delay.toNanos()));
      // The latency cannot be below the injected delay, whatever the machine's speed.
      assertThat(baseline.paced(ARRIVALS, SHORT, () -> {}).percentile(0.5).valueNs())
          .isGreaterThan(delay.toNanos());
    }
  }

  @Test
  void shouldFailWhenANodeDies() throws Exception {
    try (RunningBaseline baseline = new RunningBaseline(PAIR, places(), RunningBaseline.DIRECT)) {
      baseline.closed(SHORT);
      baseline.followers().get(0).close();

      assertThatIOException()
          .isThrownBy(() -> baseline.paced(ARRIVALS, SHORT, () -> {}))
          .withMessageContaining("of 200 appends were not acknowledged");
    }
  }

  private static void assertAllCommitted(RunningBaseline baseline)
      throws IOException, InterruptedException {
    LoadResult result = baseline.paced(ARRIVALS, SHORT, () -> {});
    assertThat(result.counts().of(Outcome.COMMITTED)).isEqualTo(200);
  }
}
