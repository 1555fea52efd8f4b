package io.rvi.bench.jmh;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.OutageEvent;
import io.rvi.bench.experiment.OutageFinding;
import io.rvi.bench.experiment.TrialException;
import io.rvi.bench.internal.experiments.jmh.Labels;
import io.rvi.bench.internal.experiments.outage.OutageCluster;
import io.rvi.bench.internal.trial.Replacements;
import io.rvi.bench.lab.Lab;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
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
public class Failover {
  private static final double NS_PER_MS = 1e6;

  /** The seed for choosing which node fails and how long to sleep before each event. */
  private static final long SEED = 1;

  /**
   * Injects one event and reports its outage. Throws if the trial is invalid, for example because
   * the event had no effect, or if writes do not resume.
   */
  @Benchmark
  public OutageFinding.Trial event(UnderLoad under) throws Exception {
    try {
      return measure(under);
    } catch (TrialException | StartException | RuntimeException e) {
      // Stop the cluster and check its records here, because JMH skips the teardown after a
      // failure. A lost record matters more than the failure itself.
      under.stopAfter(e);
      throw e;
    }
  }

  private static OutageFinding.Trial measure(UnderLoad under)
      throws TrialException, StartException, InterruptedException {
    if (under.event != OutageEvent.NONE) {
      OutageFinding.Gap healthy = under.session().trial(OutageEvent.NONE).gap();
      if (healthy != null) {
        TrialFigures.report("healthyGap", healthy.lengthNs() / NS_PER_MS, "ms");
      }
    }
    OutageFinding.Trial trial = trial(under);
    OutageFinding.Gap gap = gapOf(trial);
    TrialFigures.report("outage", gap.lengthNs() / NS_PER_MS, "ms");
    OutageFinding.Setup setup = Objects.requireNonNull(trial.setup());
    TrialFigures.report("phase", setup.phaseNs() / NS_PER_MS, "ms");
    Double timerMs = setup.timerMs();
    if (timerMs != null) {
      TrialFigures.report("timer", timerMs, "ms");
      TrialFigures.report("overhead", gap.lengthNs() / NS_PER_MS - timerMs, "ms");
    }
    Long backNs = gap.backNs();
    if (backNs != null) {
      TrialFigures.report("back", backNs / NS_PER_MS, "ms");
    }
    return trial;
  }

  private static OutageFinding.Trial trial(UnderLoad under)
      throws TrialException, StartException, InterruptedException {
    List<String> replaced = new ArrayList<>();
    Predicate<String> replaces =
        reason -> replaced.size() < Replacements.MAX && replaced.add(reason);
    OutageFinding.Trial trial = under.session().trial(under.event, replaces);
    replaced.forEach(reason -> System.out.printf("%n# replaced a void trial: %s%n", reason));
    if (!replaced.isEmpty()) {
      TrialFigures.count(Labels.REPLACED, replaced.size(), "trials");
    }
    return trial;
  }

  private static OutageFinding.Gap gapOf(OutageFinding.Trial trial) {
    OutageFinding.Gap gap = trial.gap();
    if (gap == null || !gap.ended()) {
      throw new IllegalStateException(
          trial.event().label()
              + ": "
              + (gap == null ? trial.voidBecause() : "writes did not resume"));
    }
    return gap;
  }

  /** A cluster under open-loop load, shared by all iterations of a fork. */
  @State(Scope.Benchmark)
  public static class UnderLoad {
    /** The event to inject. */
    @Param("LEADER_KILL")
    public OutageEvent event = OutageEvent.LEADER_KILL;

    /**
     * Appends per second. The outage is measured no more precisely than the interval between
     * appends.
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

    private String cellName = "";
    private @Nullable Lab lab;
    private @Nullable OutageCluster session;
    private @Nullable Path history;

    /** Starts the cluster and its load. On failure, nothing is left running. */
    @Setup(Level.Trial)
    public void start(ClusterParams params) throws Exception {
      Cell cell = params.cell(false);
      cellName = cell.name();
      lab = Lab.open(params.base(), params.testbed());
      try {
        // Do not create the file: the history writer rejects an existing one.
        history = params.base().resolve("outage-" + UUID.randomUUID() + ".history");
        session =
            OutageCluster.start(
                lab,
                cell,
                UnaryOperator.identity(),
                ratePerSecond,
                Duration.ofMillis(resumeMaxMs),
                history,
                SEED);
      } catch (Exception e) {
        // JMH skips the teardown if the setup fails.
        stop();
        throw e;
      }
    }

    OutageCluster session() {
      if (session == null) {
        throw new IllegalStateException("the cluster was not started");
      }
      return session;
    }

    /**
     * Stops the load, checks its acknowledged records, stops the cluster and deletes the history.
     * Throws if the check or the cleanup fails. A second call does nothing.
     */
    @TearDown(Level.Trial)
    public void stop() throws Exception {
      try (OutageCluster running = session) {
        if (running != null) {
          JmhAudit.requireRecords(cellName, running.end().audit());
        }
      } finally {
        session = null;
        cleanUp();
      }
    }

    private void stopAfter(Exception failure) throws InterruptedException {
      try {
        stop();
      } catch (InterruptedException e) {
        e.addSuppressed(failure);
        throw e;
      } catch (Exception e) {
        failure.addSuppressed(e);
      }
    }

    private void cleanUp() throws IOException {
      try {
        if (history != null) {
          Files.deleteIfExists(history);
        }
      } finally {
        if (lab != null) {
          lab.close();
          lab = null;
        }
      }
    }
  }
}
