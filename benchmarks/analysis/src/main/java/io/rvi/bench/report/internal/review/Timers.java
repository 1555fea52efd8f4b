package io.rvi.bench.report.internal.review;

import io.rvi.bench.model.internal.Sizing;
import io.rvi.bench.report.internal.document.Sentence;
import io.rvi.bench.report.internal.review.Limit.Status;
import io.rvi.bench.report.internal.review.Limit.Verdict;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/** The failure detection time that a limit on stalls needs. */
final class Timers {
  /** A failover takes the timer, perhaps a second election, and the client's retry. */
  static final int TIMERS_PER_STALL = 3;

  /** Usual values. The first is the least that {@code failureDetection} accepts. */
  private static final List<Integer> CHOICES_MS = List.of(100, 150, 300, 600, 1_000, 1_500, 3_000);

  /** Kafka fences a broker within 9/8 of its session timeout of 9 s, and the producer retries. */
  private static final double KAFKA_CRASH_MS = 12_000;

  /** Kafka evicts a stuck follower within 3/2 of its lag limit of 30 s. */
  private static final double KAFKA_HANG_MS = 46_000;

  private Timers() {}

  /** The longest usual timer that fits a limit, or else the shortest. */
  static int detectionMs(double limitMs) {
    return CHOICES_MS.stream()
        .filter(ms -> ms * TIMERS_PER_STALL <= limitMs)
        .reduce(CHOICES_MS.get(0), Math::max);
  }

  /**
   * The verdicts of theory, by the lowest limit to which each applies.
   *
   * @param writeMs the least time of a write, which detection, election and retry each take too
   * @param seen a clause with a measured stall; may be empty
   */
  static Map<Double, Verdict> verdicts(Sizing sizing, double writeMs, Sentence seen) {
    if (sizing.machineFailures() == 0) {
      return Map.of(0.0, Verdict.missed(Sentence.of("one crash stops its writes.")));
    }
    NavigableMap<Double, Verdict> steps = new TreeMap<>();
    boolean isRaft = Family.of(sizing) == Family.RAFT;
    for (int ms : CHOICES_MS) {
      String setting =
          isRaft
              ? "an election timeout of about " + ms + " ms"
              : "broker.session.timeout.ms="
                  + ms
                  + ", with the heartbeat, lag and request timers to match";
      steps.put(
          (double) ms * TIMERS_PER_STALL,
          new Verdict(
              Status.OPEN,
              Sentence.of("The stall limit needs " + setting)
                  .append(seen.between("; ", ""))
                  .say(".")));
    }
    if (!isRaft) {
      steps.put(
          KAFKA_CRASH_MS,
          Verdict.open(
              "Kafka's default timers fit the stall limit after a crash. A hung broker needs"
                  + " request.timeout.ms and replica.lag.time.max.ms at half the limit."));
      steps.put(
          KAFKA_HANG_MS,
          new Verdict(Status.MET, Sentence.of("Kafka's default timers fit the stall limit.")));
    } else {
      steps.put(
          KAFKA_CRASH_MS,
          new Verdict(
              Status.MET,
              Sentence.of("An election timeout of up to a third of the stall limit fits it.")));
    }
    double leastMs = TIMERS_PER_STALL * Math.max(CHOICES_MS.get(0), writeMs);
    steps.put(leastMs, Objects.requireNonNull(steps.floorEntry(leastMs)).getValue());
    steps.headMap(leastMs).clear();
    steps.put(
        0.0,
        Verdict.missed(
            Sentence.of(
                "a leader's crash can stall writes for "
                    + Words.ms(leastMs)
                    + " even with the shortest practical timer.")));
    return steps;
  }
}
