package io.rvi.bench.jmh;

import io.rvi.bench.finding.OutageFinding;
import io.rvi.bench.plan.OutageEvent;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Threads;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Measures how long writes are unavailable after an event such as a leader crash, using the same
 * code as the {@code outage} experiment.
 *
 * <p>The outage is the longest gap between acknowledgements after the event, under an open-loop
 * load that keeps sending. The maximum latency would understate the outage: with a client deadline
 * of two seconds, a ten-second outage would appear to last two seconds. The first iteration is a
 * warm-up, because a JVM's first failover includes class loading.
 *
 * <p>Each iteration waits for the cluster to settle, sleeps for a random time, injects the event,
 * waits for writes to resume, undoes the event and waits for the replicas to catch up. If writes do
 * not resume, as when Raft loses one of two replicas, the fork fails. Network connections go
 * through proxies, because some events cut connections. At the end, the log is read back, and the
 * fork fails if an acknowledged record is missing.
 *
 * <p>The primary score is only the iteration's duration. The secondary results are:
 *
 * <ul>
 *   <li>{@code outage}: the gap in acknowledgements
 *   <li>{@code healthyGap}: the longest gap in a fault-free trial that runs just before the event
 *   <li>{@code timer}: the mean time for the failure detector to fire, computed from the settings;
 *       absent if unknown
 *   <li>{@code overhead}: {@code outage} minus {@code timer}
 *   <li>{@code back}: the time from the event until latency has recovered, which means that it
 *       stays within twice the highest latency seen in the half second before the event; absent if
 *       no such recovery was observed
 *   <li>{@code phase}: the length of the random sleep before the event
 *   <li>{@code replaced}: the attempts that found no node to aim at, and were repeated; absent if
 *       there were none
 * </ul>
 *
 * <p>How to run: {@code java -jar benchmarks/target/benchmarks.jar Failover -p event=LEADER_KILL -p
 * replicas=3 -i 50}
 */
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Warmup(iterations = 1)
@Measurement(iterations = 10)
@Fork(2)
@Threads(1)
@State(Scope.Benchmark)
public class Failover {
  /** The event to inject. */
  @Param("LEADER_KILL")
  public OutageEvent event = OutageEvent.LEADER_KILL;

  /**
   * Appends per second. The outage is measured no more precisely than the interval between appends.
   */
  @Param("500")
  public int ratePerSecond;

  /**
   * The minimum time to wait before concluding that writes have stopped. During this time the
   * surviving nodes must answer probes promptly but commit nothing. The wait is longer if the
   * protocol predicts that writes should resume.
   */
  @Param("15000")
  public int resumeMaxMs;

  private @Nullable ClusterUnderLoad cluster;

  /** Starts the cluster and its load, which all iterations of a fork share. */
  @Setup(Level.Trial)
  public void start(ClusterParams params) throws Exception {
    cluster = new ClusterUnderLoad(params, ratePerSecond, Duration.ofMillis(resumeMaxMs));
  }

  /** Injects one event and reports its outage. */
  @Benchmark
  public OutageFinding.Trial event() throws Exception {
    ClusterUnderLoad running = Objects.requireNonNull(cluster);
    if (event != OutageEvent.NONE) {
      running.healthyGap().ifPresent(gap -> TrialFigures.millis("healthyGap", gap.lengthNs()));
    }
    OutageFinding.Trial trial = running.inject(event);
    report(Objects.requireNonNull(trial.gap()), Objects.requireNonNull(trial.setup()));
    return trial;
  }

  /** Checks the acknowledged records, and stops the cluster. */
  @TearDown(Level.Trial)
  public void stop() throws Exception {
    Objects.requireNonNull(cluster).stop();
  }

  private static void report(OutageFinding.Gap gap, OutageFinding.Setup setup) {
    TrialFigures.millis("outage", gap.lengthNs());
    TrialFigures.millis("phase", setup.phaseNs());
    Double timerMs = setup.timerMs();
    if (timerMs != null) {
      TrialFigures.report("timer", timerMs, "ms");
      TrialFigures.report("overhead", gap.lengthNs() / 1e6 - timerMs, "ms");
    }
    Long backNs = gap.backNs();
    if (backNs != null) {
      TrialFigures.millis("back", backNs);
    }
  }
}
