package io.rvi.bench.review;

import io.rvi.bench.analysis.Figures;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.model.Sizing;
import io.rvi.bench.render.Sentence;
import io.rvi.bench.report.ConditionsText;
import io.rvi.bench.review.Limit.Measured;
import io.rvi.bench.review.Limit.Status;
import io.rvi.bench.review.Limit.Verdict;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds a failure detection time (a "timer") that keeps stalls within a limit.
 *
 * @param writeMs a lower bound on the latency of a write that waits for the network round trip
 * @param stalls the stalls that the review's reader measured, limited to those that would be at
 *     least as long on the hardware that the reader's requirements describe
 * @param seen the longest stall of the most similar run, which makes the advice cautious even if it
 *     cannot be quoted
 * @param isSeenApart whether the review quotes the other protocol's stall from another run
 */
record TimerAdvice(
    double writeMs, List<Measured> stalls, Optional<MeasuredFigure> seen, boolean isSeenApart) {
  /** The smallest value that {@code failureDetection} accepts. */
  private static final int SHORTEST_MS = 100;

  /**
   * The expected length of a stall, as a multiple of the timer. A failover takes one timer period,
   * perhaps a second election, and the client's retries.
   */
  private static final int TIMERS_PER_STALL = 4;

  /**
   * The shortest practical timer, as a multiple of the write time. A shorter timer would expire
   * during an election, or after one late heartbeat.
   */
  private static final int WRITES_PER_TIMER = 3;

  private static final List<Integer> USUAL_MS =
      List.of(SHORTEST_MS, 150, 250, 500, 750, 1_000, 1_500, 3_000);

  /**
   * The longest stall expected after a crash, with Kafka's default timers. Kafka may need 2 s plus
   * an election to replace its controller. It then fences the broker within 9/8 of the 9 s session
   * timeout.
   */
  private static final double KAFKA_CRASH_MS = 15_000;

  /**
   * The longest stall expected after a broker hangs, with Kafka's default timers. Kafka evicts a
   * stuck follower within 1.5 times its lag limit of 30 s.
   */
  private static final double KAFKA_HANG_MS = 46_000;

  /** The shortest timer that is practical on the reader's hardware. */
  int shortestMs() {
    return (int) Math.max(SHORTEST_MS, Math.ceil(WRITES_PER_TIMER * writeMs));
  }

  /**
   * Returns the longest of the usual timer values that keeps stalls within the limit. If none does,
   * returns the shortest practical timer.
   */
  int detectionMs(double limitMs) {
    NavigableMap<Double, Integer> timers = byLimit();
    return Objects.requireNonNullElse(timers.floorEntry(limitMs), timers.firstEntry()).getValue();
  }

  /**
   * Returns the candidate timers, each keyed by the lowest stall limit that it can meet. If a
   * measured stall exceeded the expected multiple of its timer, the keys use the measured multiple
   * instead. The shortest timer always uses the expected multiple.
   */
  private NavigableMap<Double, Integer> byLimit() {
    int shortest = shortestMs();
    double factor =
        stalls.stream()
            .filter(one -> one.timerMs() > 0)
            .mapToDouble(one -> Figures.value(one.figure()) / one.timerMs())
            .reduce(TIMERS_PER_STALL, Math::max);
    NavigableMap<Double, Integer> timers = new TreeMap<>();
    timers.put((double) shortest * TIMERS_PER_STALL, shortest);
    USUAL_MS.stream().filter(ms -> ms > shortest).forEach(ms -> timers.put(ms * factor, ms));
    return timers;
  }

  /** Returns the theoretical verdicts, keyed by the lowest limit to which each applies. */
  Map<Double, Verdict> verdicts(Sizing sizing, boolean losesZone) {
    if (sizing.machineFailures() == 0) {
      return Map.of(0.0, Verdict.missed(Sentence.of("one crash stops its writes.")));
    }
    NavigableMap<Double, Integer> timers = byLimit();
    Map<Double, Verdict> steps = new TreeMap<>();
    steps.put(
        0.0,
        Verdict.missed(
            Sentence.of(
                "a leader's crash can stall writes for "
                    + Words.ms(timers.firstKey())
                    + " even with the shortest practical timer.")));
    boolean isRaft = Family.of(sizing) == Family.RAFT;
    timers.keySet().forEach(limitMs -> steps.put(limitMs, advice(sizing, limitMs)));
    allStalls()
        .map(Figures::value)
        .filter(ms -> ms > timers.firstKey())
        .forEach(limitMs -> steps.put(limitMs, advice(sizing, limitMs)));
    if (stalls.stream().anyMatch(one -> one.figure().atLeast())) {
      return steps; // A stall never ended, so no limit is known to cover it.
    }
    double ampleMs =
        stalls.stream()
            .mapToDouble(one -> Figures.value(one.figure()))
            .reduce(timers.lastKey(), Math::max);
    double theoryMs = isRaft ? ampleMs : Math.max(KAFKA_CRASH_MS, ampleMs);
    steps.keySet().removeIf(limitMs -> limitMs > theoryMs);
    if (isRaft) {
      steps.put(
          ampleMs,
          new Verdict(
              Status.MET,
              Sentence.of(
                  "By theory, an election timeout of "
                      + detectionMs(ampleMs)
                      + " ms fits the stall limit.")));
      return steps;
    }
    String silence =
        losesZone
            ? "Kafka's default timers can stall writes for 30 to 45 s when a zone falls silent. That"
            : "Kafka's default timers fit the stall limit after a crash. A hung broker";
    steps.put(
        theoryMs,
        Verdict.open(
            silence + " needs request.timeout.ms and replica.lag.time.max.ms at half the limit."));
    steps.put(
        Math.max(KAFKA_HANG_MS, ampleMs),
        new Verdict(
            Status.MET, Sentence.of("By theory, Kafka's default timers fit the stall limit.")));
    return steps;
  }

  private Verdict advice(Sizing sizing, double limitMs) {
    int ms = detectionMs(limitMs);
    String setting =
        Family.of(sizing) == Family.RAFT
            ? "an election timeout of " + ms + " ms"
            : "broker.session.timeout.ms="
                + ms
                + ", broker.heartbeat.interval.ms="
                + ms / 5
                + " and matching controller.quorum.fetch.timeout.ms, lag and request timers";
    Sentence text = Sentence.of(suggestion(setting, ms, limitMs));
    seen.filter(MeasuredFigure::isQuotable)
        .ifPresent(one -> text.append(evidence(one, sizing, limitMs)));
    return new Verdict(Status.OPEN, text);
  }

  /**
   * Returns the sentence that suggests a timer. It does so without reservation only if no observed
   * stall exceeded the limit.
   */
  private String suggestion(String setting, int timerMs, double limitMs) {
    if (allStalls().allMatch(one -> meets(one, limitMs))) {
      // The reader's own stalls can replace the expected multiple by one that has no margin.
      return stalls.isEmpty() && seen.isPresent()
          ? "With a margin, the stall limit needs " + setting + "."
          : "The stall limit calls for " + setting + ".";
    }
    boolean isRefuted =
        seen.filter(MeasuredFigure::isQuotable)
            .filter(one -> !meets(one.figure(), limitMs) && one.detectionMs() <= timerMs)
            .isPresent();
    return isRefuted
        ? "Stalls may be too long even with " + setting + "."
        : "Theory suggests " + setting + ", which no run confirms.";
  }

  private Stream<CitedFigure> allStalls() {
    return Stream.concat(
        seen.stream().map(MeasuredFigure::figure), stalls.stream().map(Measured::figure));
  }

  private static boolean meets(CitedFigure stall, double limitMs) {
    return !stall.atLeast() && Figures.value(stall) <= limitMs;
  }

  private Sentence evidence(MeasuredFigure stall, Sizing sizing, double limitMs) {
    String details =
        ConditionsText.join(
            Words.size(stall.cell(), sizing),
            Family.ISR.isProduct(stall.cell()) ? Words.CONTROLLERS_UP : "",
            isSeenApart ? "not comparable with Raft's" : "");
    return stall
        .cite()
        .between(
            (" After " + Failure.of(stall).words + ", " + Words.system(stall))
                + (stall.detection().isEmpty() ? "" : " with " + stall.detection())
                + (meets(stall.figure(), limitMs) ? " met" : " missed")
                + " the stall limit (",
            ", " + details + ").");
  }
}
