package io.rvi.bench.attach;

import io.rvi.bench.analysis.RunData;
import io.rvi.bench.bundle.OperationLines;
import io.rvi.bench.plan.Layouts;
import io.rvi.bench.plan.LoadSpec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The write stalls of one {@link Disturbance}, computed from its operations.
 *
 * @param stalls the longest stall of each partition
 * @param controlNs the longest gap on any partition before the disturbance began
 * @param awakeNs the longest stall, excluding the time in which rvi itself was paused
 * @param isCutShort whether writes had not resumed when rvi ran the command that heals the fault
 */
record StallTrial(
    Measured of,
    int number,
    Disturbance found,
    List<Gap> stalls,
    long controlNs,
    long awakeNs,
    boolean isCutShort,
    DisturbedAppends.Totals appends) {
  /**
   * The minimum stall length that by itself confirms that a disturbance took effect. A shorter
   * stall may be just a pause of the client.
   */
  private static final Duration CONFIRMING_STALL = Duration.ofSeconds(1);

  private static final int CONFIRMING_FACTOR = 5;

  /**
   * A period in which an append was waiting and its partition acknowledged nothing.
   *
   * @param isOpen whether writes had not resumed by the end, so that the length is only a lower
   *     bound
   */
  record Gap(long lengthNs, boolean isOpen) {
    /** Returns the longest of the gaps. The result is open if any of the gaps is open. */
    static Gap max(List<Gap> gaps) {
      return new Gap(
          gaps.stream().mapToLong(Gap::lengthNs).max().orElseThrow(),
          gaps.stream().anyMatch(Gap::isOpen));
    }

    /**
     * The longest gap in one partition's appends that ends after {@code fromNs}.
     *
     * @param ackedNs the acknowledgement times, with {@link Long#MAX_VALUE} for an append that
     *     failed
     */
    static Gap longest(long[] sentNs, long[] ackedNs, long fromNs, long untilNs) {
      NavigableSet<Long> acks = new TreeSet<>(List.of(Long.MIN_VALUE, untilNs));
      Arrays.stream(ackedNs).filter(ack -> ack < untilNs).forEach(acks::add);
      long longest = 0;
      long open = 0;
      for (int i = 0; i < sentNs.length && sentNs[i] < untilNs; i++) {
        long end =
            ackedNs[i] == Long.MAX_VALUE
                ? Objects.requireNonNull(acks.higher(sentNs[i]))
                : Math.min(ackedNs[i], untilNs);
        long length = end - Math.max(sentNs[i], Objects.requireNonNull(acks.lower(end)));
        longest = end > fromNs ? Math.max(longest, length) : longest;
        open = end == untilNs ? Math.max(open, length) : open;
      }
      // A short gap at the end does not make the result open, because the last appends of any load
      // are still in flight when it ends.
      return new Gap(longest, open > 0 && open >= Math.min(longest, CONFIRMING_STALL.toNanos()));
    }
  }

  private record All(List<StallTrial> trials) {}

  /** The trials of all targets. */
  static List<StallTrial> of(RunData run) {
    List<Measured> targets = Measured.of(run);
    return run.derived(
            All.class,
            (plan, findings) -> new All(targets.stream().flatMap(StallTrial::read).toList()))
        .trials();
  }

  static List<StallTrial> of(Measured target) {
    return of(target.run()).stream().filter(one -> one.of.name().equals(target.name())).toList();
  }

  private static Stream<StallTrial> read(Measured target) {
    return IntStream.range(0, target.found().disturbances().size())
        .mapToObj(number -> read(target, number));
  }

  private static StallTrial read(Measured target, int number) {
    Disturbance found = target.found().disturbances().get(number);
    LoadSpec loadSpec = target.run().plan().loadSpec();
    DisturbedAppends appends = new DisturbedAppends(found, Layouts.of(loadSpec).partitions());
    try {
      OperationLines.read(
          target.run().path(target.raw(number, found.label() + TargetFindings.OPERATIONS)),
          appends::add);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    // After the fault, rvi waits up to resumeMax for writes to resume, and then runs the heal
    // command. That wait can also fail because of a quota or a pause of rvi. Exclude those cases.
    boolean isCutShort =
        found.commands() != null
            && !found.commands().resumed()
            && !found.throttled()
            && appends.longestAwakeNs(found.endNs()) > loadSpec.resumeMax().toNanos() / 2;
    // If a stall lasted until the heal, its length shows only how long rvi waited before healing.
    // Cut the stall off at the start of the heal, and treat its length as a lower bound.
    Long healNs = found.course() == null ? null : found.course().healNs();
    long untilNs = isCutShort && healNs != null ? Math.min(healNs, found.endNs()) : found.endNs();
    // Skip the first half of the control period, which includes the producer's start-up.
    long controlNs = Gap.max(appends.gaps(found.beginNs() / 2, found.beginNs())).lengthNs();
    return new StallTrial(
        target,
        number,
        found,
        appends.gaps(found.beginNs(), untilNs),
        controlNs,
        appends.longestAwakeNs(untilNs),
        isCutShort,
        appends.totals());
  }

  Gap longest() {
    return Gap.max(stalls);
  }

  /**
   * Whether the fault stopped writes. The stall must exceed the request timeout, because until then
   * rvi's own producer may still be waiting for the old leader, although a new one is ready.
   */
  boolean isStopped() {
    long timeoutNs = AttachPlan.requestTimeout(of.target().producer()).toNanos();
    return isCutShort && (of.plan().version() < 3 || awakeNs > timeoutNs);
  }

  boolean isSenderLate() {
    return Pauses.distort(longest().lengthNs(), awakeNs);
  }

  /**
   * Whether the disturbance had a visible effect: a broker or replica left or joined, or writes
   * stalled far longer than in the control period.
   */
  boolean isConfirmed() {
    long leastNs = Math.max(CONFIRMING_STALL.toNanos(), CONFIRMING_FACTOR * controlNs);
    return found.changes().stream().anyMatch(one -> one.affectsReplicas() || found.course() == null)
        || (isCutShort && found.course() != null)
        || (!found.throttled() && awakeNs >= leastNs);
  }
}
