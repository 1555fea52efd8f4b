package io.rvi.bench.experiment;

import io.rvi.bench.internal.analysis.ConditionMarks;
import io.rvi.bench.load.LoadResult;
import io.rvi.bench.load.Outcome;
import io.rvi.bench.load.OutcomeCounts;
import io.rvi.bench.load.Percentile;
import io.rvi.bench.load.warmup.WarmUpCurve;
import io.rvi.bench.stats.Mark;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What one repetition of a cell showed under load, all replicas up.
 *
 * @param targetPerSecond rate of the open loop
 * @param achievedPerSecond committed of it
 * @param p50 of the response time, over every intended operation
 * @param p99 likewise
 * @param p999 likewise
 * @param serviceP50Ns median from the actual send, committed operations
 * @param latenessP99Ns how late the sender was; by nearest rank where there are conditions
 * @param counts the open loop's operations by outcome
 * @param saturated whether the rate was missed
 * @param senderLate whether the sender's lateness shows in the response times
 * @param unsteady whether the response time was still falling or rising while it was measured
 * @param throughputPerSecond committed a second, pipelined at full speed; 0 when not measured
 * @param throughputCounts that load's operations by outcome
 * @param conditions what else went on meanwhile; null where that was not recorded, as in bundles of
 *     earlier versions
 * @param bytes what the log stored and sent of the load; null where that was not counted
 * @param ownNs where links were delayed: what appends at this rate had taken on the same cluster
 *     before they were, as quantiles at even distances, which is the implementation's own time;
 *     else null
 * @param warmUp the warm-up before the open loop; null if not recorded
 * @param throughputWarmUp the warm-up before the throughput load; null if not recorded
 */
public record LoadFinding(
    double targetPerSecond,
    double achievedPerSecond,
    Percentile p50,
    Percentile p99,
    Percentile p999,
    long serviceP50Ns,
    long latenessP99Ns,
    OutcomeCounts counts,
    boolean saturated,
    boolean senderLate,
    boolean unsteady,
    double throughputPerSecond,
    OutcomeCounts throughputCounts,
    @Nullable LoadConditions conditions,
    @Nullable LoadBytes bytes,
    @Nullable List<Long> ownNs,
    @Nullable WarmUpCurve warmUp,
    @Nullable WarmUpCurve throughputWarmUp) {
  /** Copies the list. */
  public LoadFinding {
    ownNs = ownNs == null ? null : List.copyOf(ownNs);
  }

  /** A finding without warm-up curves. */
  public LoadFinding(
      double targetPerSecond,
      double achievedPerSecond,
      Percentile p50,
      Percentile p99,
      Percentile p999,
      long serviceP50Ns,
      long latenessP99Ns,
      OutcomeCounts counts,
      boolean saturated,
      boolean senderLate,
      boolean unsteady,
      double throughputPerSecond,
      OutcomeCounts throughputCounts,
      @Nullable LoadConditions conditions,
      @Nullable LoadBytes bytes,
      @Nullable List<Long> ownNs) {
    this(
        targetPerSecond,
        achievedPerSecond,
        p50,
        p99,
        p999,
        serviceP50Ns,
        latenessP99Ns,
        counts,
        saturated,
        senderLate,
        unsteady,
        throughputPerSecond,
        throughputCounts,
        conditions,
        bytes,
        ownNs,
        null,
        null);
  }

  /** A finding without byte counts or warm-up curves. */
  public LoadFinding(
      double targetPerSecond,
      double achievedPerSecond,
      Percentile p50,
      Percentile p99,
      Percentile p999,
      long serviceP50Ns,
      long latenessP99Ns,
      OutcomeCounts counts,
      boolean saturated,
      boolean senderLate,
      boolean unsteady,
      double throughputPerSecond,
      OutcomeCounts throughputCounts,
      @Nullable LoadConditions conditions) {
    this(
        targetPerSecond,
        achievedPerSecond,
        p50,
        p99,
        p999,
        serviceP50Ns,
        latenessP99Ns,
        counts,
        saturated,
        senderLate,
        unsteady,
        throughputPerSecond,
        throughputCounts,
        conditions,
        null,
        null);
  }

  /**
   * The same with what was stored and sent.
   *
   * @param counted null when it was not
   */
  public LoadFinding with(@Nullable LoadBytes counted) {
    return with(counted, ownNs, warmUp, throughputWarmUp);
  }

  /** The same with the implementation's own time. */
  public LoadFinding withOwn(@Nullable List<Long> quantilesNs) {
    return with(bytes, quantilesNs, warmUp, throughputWarmUp);
  }

  /** This finding with the warm-ups that preceded its loads. */
  public LoadFinding withWarmUp(WarmUpCurve latency, @Nullable WarmUpCurve throughput) {
    return with(bytes, ownNs, latency, throughput);
  }

  /** This finding with a rate that was judged round by round. */
  public LoadFinding withRate(double achieved, boolean missed) {
    return new LoadFinding(
        targetPerSecond,
        achieved,
        p50,
        p99,
        p999,
        serviceP50Ns,
        latenessP99Ns,
        counts,
        missed,
        senderLate,
        unsteady,
        throughputPerSecond,
        throughputCounts,
        conditions,
        bytes,
        ownNs,
        warmUp,
        throughputWarmUp);
  }

  private LoadFinding with(
      @Nullable LoadBytes counted,
      @Nullable List<Long> quantilesNs,
      @Nullable WarmUpCurve latency,
      @Nullable WarmUpCurve throughput) {
    return new LoadFinding(
        targetPerSecond,
        achievedPerSecond,
        p50,
        p99,
        p999,
        serviceP50Ns,
        latenessP99Ns,
        counts,
        saturated,
        senderLate,
        unsteady,
        throughputPerSecond,
        throughputCounts,
        conditions,
        counted,
        quantilesNs,
        latency,
        throughput);
  }

  /** Of an open loop and what went before it. */
  public static LoadFinding of(
      LoadResult load,
      double throughputPerSecond,
      OutcomeCounts throughputCounts,
      @Nullable LoadConditions conditions) {
    return new LoadFinding(
        load.plan().arrivals().ratePerSecond(),
        load.achievedPerSecond(),
        load.percentile(0.5),
        load.percentile(0.99),
        load.percentile(0.999),
        load.service(Outcome.COMMITTED).getValueAtPercentile(50),
        load.latenessNs(0.99),
        load.counts(),
        load.saturated(),
        load.senderLate(),
        !load.steady(),
        throughputPerSecond,
        throughputCounts,
        conditions);
  }

  /** The marks of one of this load's percentiles, such as {@code marks(p99())}. */
  public List<Mark> marks(Percentile percentile) {
    List<Mark> marks = new ArrayList<>(ConditionMarks.ofWarmUp(warmUp));
    if (saturated) {
      marks.add(Mark.SATURATED);
    } else if (unsteady) {
      marks.add(Mark.NOT_STEADY);
    }
    if (percentile.senderLate()) {
      marks.add(Mark.SENDER_LATE);
    }
    return Mark.union(
        marks, conditions == null ? List.of() : conditions.marks(percentile.quantile()));
  }

  /** The marks of the throughput. Full CPUs are expected at saturation and are not marked. */
  public List<Mark> throughputMarks() {
    return ConditionMarks.ofWarmUp(throughputWarmUp);
  }
}
