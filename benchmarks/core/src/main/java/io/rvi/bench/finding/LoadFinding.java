package io.rvi.bench.finding;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.rvi.api.ErrorCode;
import io.rvi.bench.load.OutcomeCounts;
import io.rvi.bench.load.Percentile;
import io.rvi.bench.load.SlowestTimes;
import io.rvi.bench.load.WarmUpCurve;
import io.rvi.bench.stats.Mark;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The results of one repetition of a cell under load, with all replicas up.
 *
 * @param targetPerSecond rate of the open loop
 * @param achievedPerSecond the rate of committed operations
 * @param p50 the median response time, over every intended operation
 * @param serviceP50Ns the median time of committed operations, from the actual send
 * @param latenessP99Ns the p99 of the sender's lateness; computed by nearest rank if {@code
 *     conditions} is present
 * @param counts the open loop's operations by outcome
 * @param saturated whether the rate was missed
 * @param senderLate whether the sender's lateness shows in the response times
 * @param unsteady whether the response time was still falling or rising while it was measured. For
 *     a load that was measured in short time slices, this flag does not mark the results as
 *     unsteady, because the trend is judged over all repetitions instead
 * @param throughputPerSecond commits per second, pipelined at full speed; 0 if not measured
 * @param throughputCounts the throughput load's operations by outcome
 * @param conditions the circumstances of the load; null if not recorded, as in older bundles
 * @param bytes the bytes stored and sent; null if not counted
 * @param ownNs evenly spaced quantiles of the implementation's own latency, measured on the same
 *     cluster and at the same rate before its links were delayed; null without a delay
 * @param warmUp the warm-up before the open loop; null if not recorded
 * @param throughputWarmUp the warm-up before the throughput load; null if not recorded
 * @param endToEnd the same appends, timed until a consumer received them; null without consumers.
 *     In this nested finding, "committed" means received, and the conditions and warm-up are
 *     omitted
 * @param slowest the slowest times, for a p99 pooled over repetitions; null if this repetition
 *     alone has enough operations for a p99, or if not recorded
 * @param audit the audit of the open loop; null if it was not checked
 * @param throughputAudit the audit of the throughput load, based on a sample of its records; null
 *     if it was not checked
 * @param slices the time slices, one per round, in which the load took turns with other loads; null
 *     if the load ran alone, and in bundles older than rules version 7 (see {@code Plan.RULES})
 * @param refusal why the backend refused appends; null if it did not, and in older bundles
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
    @Nullable WarmUpCurve throughputWarmUp,
    @Nullable LoadFinding endToEnd,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable SlowestTimes slowest,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Audit audit,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Audit throughputAudit,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Slices slices,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Refusal refusal) {
  /**
   * An error that only an operator can remedy, such as a full disk. It stopped the load, whose
   * throughput therefore means nothing.
   *
   * @param message the backend's error and remedy, as text for display
   * @param atFullSpeed whether the open loop had ended before, so that its latencies are valid
   */
  public record Refusal(ErrorCode code, String message, boolean atFullSpeed) {}

  /**
   * The check that all replicas took part in a load and that its records were kept.
   *
   * @param dropouts the replicas that dropped out of rounds that were not discarded, as text for
   *     display
   * @param repeatedRounds for each round that was discarded, the replicas that dropped out of it
   */
  public record Audit(Records records, List<String> dropouts, List<String> repeatedRounds) {
    public Audit {
      dropouts = List.copyOf(dropouts);
      repeatedRounds = List.copyOf(repeatedRounds);
    }
  }

  /**
   * The numbers of acknowledged records, by the result of reading them back.
   *
   * @param lost provably missing or different
   * @param expired already deleted by retention
   * @param unread not readable in time, which is no evidence of loss
   * @param detail text for display that describes the first loss or, if nothing was lost, why
   *     records could not be read
   */
  public record Records(long intact, long lost, long expired, long unread, String detail) {}

  public LoadFinding {
    ownNs = ownNs == null ? null : List.copyOf(ownNs);
  }

  /** Starts a finding in which every other number is zero, and nothing else is recorded. */
  public static Builder builder(Percentile p50, Percentile p99, Percentile p999) {
    return new Builder(p50, p99, p999);
  }

  /** Starts a changed copy of this finding. */
  public Builder toBuilder() {
    return builder(p50, p99, p999)
        .targetPerSecond(targetPerSecond)
        .achievedPerSecond(achievedPerSecond)
        .serviceP50Ns(serviceP50Ns)
        .latenessP99Ns(latenessP99Ns)
        .counts(counts)
        .saturated(saturated)
        .senderLate(senderLate)
        .unsteady(unsteady)
        .throughputPerSecond(throughputPerSecond)
        .throughputCounts(throughputCounts)
        .conditions(conditions)
        .bytes(bytes)
        .ownNs(ownNs)
        .warmUp(warmUp)
        .throughputWarmUp(throughputWarmUp)
        .endToEnd(endToEnd)
        .slowest(slowest)
        .audit(audit)
        .throughputAudit(throughputAudit)
        .slices(slices)
        .refusal(refusal);
  }

  /** The refusal that stopped the open loop, if any. */
  public Optional<Refusal> openLoopRefusal() {
    return Optional.ofNullable(refusal).filter(one -> !one.atFullSpeed());
  }

  /**
   * Returns this finding for an open loop that a refusal stopped. It has missed its rate, however
   * late that happened, and has no slices from which a ratio could be formed.
   */
  public LoadFinding stoppedBy(Refusal why) {
    return toBuilder()
        .saturated(true)
        .endToEnd(endToEnd == null ? null : endToEnd.stoppedBy(why))
        .slices(null)
        .refusal(why)
        .build();
  }

  /** The marks of one of this load's percentiles, such as {@code marks(p99())}. */
  public List<Mark> marks(Percentile percentile) {
    return ConditionMarks.ofPercentile(this, percentile);
  }

  /**
   * Returns the marks of the throughput figure. Fully used CPUs are expected at saturation, so they
   * cause no mark.
   */
  public List<Mark> throughputMarks() {
    return Mark.union(
        ConditionMarks.ofWarmUp(throughputWarmUp), AuditMarks.ofFigures(throughputAudit));
  }

  /** Sets the components of a finding by name. */
  public static final class Builder {
    private final Percentile p50;
    private final Percentile p99;
    private final Percentile p999;
    private double targetPerSecond;
    private double achievedPerSecond;
    private long serviceP50Ns;
    private long latenessP99Ns;
    private OutcomeCounts counts = new OutcomeCounts(Map.of());
    private boolean saturated;
    private boolean senderLate;
    private boolean unsteady;
    private double throughputPerSecond;
    private OutcomeCounts throughputCounts = new OutcomeCounts(Map.of());
    private @Nullable LoadConditions conditions;
    private @Nullable LoadBytes bytes;
    private @Nullable List<Long> ownNs;
    private @Nullable WarmUpCurve warmUp;
    private @Nullable WarmUpCurve throughputWarmUp;
    private @Nullable LoadFinding endToEnd;
    private @Nullable SlowestTimes slowest;
    private @Nullable Audit audit;
    private @Nullable Audit throughputAudit;
    private @Nullable Slices slices;
    private @Nullable Refusal refusal;

    private Builder(Percentile p50, Percentile p99, Percentile p999) {
      this.p50 = p50;
      this.p99 = p99;
      this.p999 = p999;
    }

    public Builder targetPerSecond(double value) {
      targetPerSecond = value;
      return this;
    }

    public Builder achievedPerSecond(double value) {
      achievedPerSecond = value;
      return this;
    }

    public Builder serviceP50Ns(long value) {
      serviceP50Ns = value;
      return this;
    }

    public Builder latenessP99Ns(long value) {
      latenessP99Ns = value;
      return this;
    }

    public Builder counts(OutcomeCounts value) {
      counts = value;
      return this;
    }

    public Builder saturated(boolean value) {
      saturated = value;
      return this;
    }

    public Builder senderLate(boolean value) {
      senderLate = value;
      return this;
    }

    public Builder unsteady(boolean value) {
      unsteady = value;
      return this;
    }

    public Builder throughputPerSecond(double value) {
      throughputPerSecond = value;
      return this;
    }

    public Builder throughputCounts(OutcomeCounts value) {
      throughputCounts = value;
      return this;
    }

    public Builder conditions(@Nullable LoadConditions value) {
      conditions = value;
      return this;
    }

    public Builder bytes(@Nullable LoadBytes value) {
      bytes = value;
      return this;
    }

    public Builder ownNs(@Nullable List<Long> value) {
      ownNs = value;
      return this;
    }

    public Builder warmUp(@Nullable WarmUpCurve value) {
      warmUp = value;
      return this;
    }

    public Builder throughputWarmUp(@Nullable WarmUpCurve value) {
      throughputWarmUp = value;
      return this;
    }

    public Builder endToEnd(@Nullable LoadFinding value) {
      endToEnd = value;
      return this;
    }

    public Builder slowest(@Nullable SlowestTimes value) {
      slowest = value;
      return this;
    }

    public Builder audit(@Nullable Audit value) {
      audit = value;
      return this;
    }

    public Builder throughputAudit(@Nullable Audit value) {
      throughputAudit = value;
      return this;
    }

    public Builder slices(@Nullable Slices value) {
      slices = value;
      return this;
    }

    public Builder refusal(@Nullable Refusal value) {
      refusal = value;
      return this;
    }

    /** Returns the finding. */
    public LoadFinding build() {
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
          bytes,
          ownNs,
          warmUp,
          throughputWarmUp,
          endToEnd,
          slowest,
          audit,
          throughputAudit,
          slices,
          refusal);
    }
  }
}
