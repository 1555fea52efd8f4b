package io.rvi.bench.jmh;

import io.rvi.bench.experiment.jmh.TrialScores;
import io.rvi.bench.finding.CellFinding;
import io.rvi.bench.finding.CrashFinding;
import io.rvi.bench.plan.LoadSpec;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Threads;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Measures how many replicas can crash before writes stop, and how many disks can be lost before
 * records are lost. It uses the same code as the {@code tolerance} experiment. A log can stop
 * accepting writes without losing records, or keep accepting writes and lose records, so neither
 * count implies the other.
 *
 * <p>Replicas are killed one by one under load, the leader first. A crash is not tolerated if the
 * surviving nodes answer probes promptly but commit nothing. All replicas then restart and the log
 * is read back. This crash trial is repeated on a fresh cluster if its result is inconclusive or
 * contradicts the protocol's declared tolerance. Finally, a disk-loss trial wipes the replicas'
 * directories one by one, and reads the remaining disks after each wipe.
 *
 * <p>The primary score is only the trial's duration. The secondary results are:
 *
 * <ul>
 *   <li>{@code writesResumeAfter}: the number of crashes survived; absent if the trial was
 *       inconclusive, in which case {@code undecided} is 1
 *   <li>{@code permanentLoss}: the number of disk losses that a record survives if it is stored on
 *       only the minimum number of replicas needed for an acknowledgement
 *   <li>{@code permanentLossFull}: the number of disk losses that a record survives if it is stored
 *       on all replicas
 *   <li>{@code acked}, {@code atRisk} (acknowledged before the last kill), {@code lost} and {@code
 *       duplicated}: record counts, summed over the crash trial and its repeats
 *   <li>{@code violations}, {@code unavailable} and {@code unexplainedLoss}: above 0 if a guarantee
 *       was broken or could not be checked
 *   <li>{@code outage} and {@code followerOutage}: how long writes stall after a leader crash and
 *       after a follower crash, respectively
 *   <li>{@code healthyGap}: the longest gap between acknowledgements before the first crash
 * </ul>
 *
 * <p>How to run: {@code java -jar benchmarks/target/benchmarks.jar FailuresTolerated -p
 * replicas=1,2,3,5}
 */
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.SECONDS)
@Warmup(iterations = 0)
@Measurement(iterations = 1)
@Fork(3)
@Threads(1)
public class FailuresTolerated {

  /** Runs one trial on a fresh cluster, and throws if any part of it failed. */
  @Benchmark
  public CrashFinding trial(ClusterParams cluster, Faults faults, TrialRun run) throws Exception {
    CellFinding finding = run.of(cluster, cluster.cellWithCrashes(), faults.loadSpec());
    TrialFigures.report(TrialScores.of(finding));
    return Objects.requireNonNull(finding.crash());
  }

  /** The parameters of a trial. */
  @State(Scope.Benchmark)
  public static class Faults {
    /** Appends per second while replicas are killed. At 20 or fewer, no stall is timed. */
    @Param("200")
    public int ratePerSecond;

    /**
     * The minimum time to wait before concluding that writes have stopped. During this time the
     * surviving nodes must answer probes promptly but commit nothing. The wait is longer if the
     * protocol predicts that writes should resume.
     */
    @Param("5000")
    public int resumeMaxMs;

    /** Records written to each topic of the disk-loss trial; 0 skips that trial. */
    @Param("50")
    public int lossRecords;

    /** The load during the crashes. Its latency is not measured. */
    public LoadSpec loadSpec() {
      return LoadSpec.builder(ratePerSecond)
          .resumeMax(Duration.ofMillis(resumeMaxMs))
          .lossRecords(lossRecords)
          .build();
    }
  }
}
