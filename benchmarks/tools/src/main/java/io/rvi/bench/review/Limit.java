package io.rvi.bench.review;

import io.rvi.bench.analysis.Figures;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.CitingRule;
import io.rvi.bench.figure.Digits;
import io.rvi.bench.figure.LimitRule;
import io.rvi.bench.render.Sentence;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The verdict for every limit that a review's reader could set on the p99 or on the write stall, so
 * that the HTML page can look it up.
 *
 * @param steps the verdicts, keyed by the lowest limit in milliseconds to which each applies
 */
record Limit(NavigableMap<Double, Verdict> steps) {
  /** Whether a limit is met, undecided or missed, in order from best to worst. */
  enum Status {
    MET,
    OPEN,
    MISSED
  }

  /** What is known about one limit, and why. */
  record Verdict(Status status, Sentence reason) {
    static Verdict open(String reason) {
      return new Verdict(Status.OPEN, Sentence.of(reason));
    }

    static Verdict missed(Sentence reason) {
      return new Verdict(
          Status.MISSED, new Sentence().tag("Ruled out:", "fails").say(" ").append(reason));
    }
  }

  /**
   * A time that was measured in one of the reader's own runs. It can decide a limit only if the
   * limit lies outside the measurement's interval.
   *
   * @param words a clause that states the time
   * @param timerMs the failure detection time with which a stall was measured, or 0 if no timeout
   *     setting is known to shorten the time
   */
  record Measured(
      CitedFigure figure, Sentence words, boolean canAdmit, boolean canReject, double timerMs) {
    static Measured p99(Source source, CitedFigure figure, Sentence words) {
      LimitRule rule =
          LimitRule.ofP99(
              figure,
              isSound(source, figure),
              source.isPooled(figure),
              source.data().meanings().basis(figure).sample());
      return new Measured(figure, words, rule.canAdmit(), rule.canReject(), 0);
    }

    static Measured median(Source source, CitedFigure figure, Sentence words) {
      LimitRule rule = LimitRule.ofMedian(figure, isSound(source, figure));
      return new Measured(figure, words, rule.canAdmit(), rule.canReject(), 0);
    }

    /**
     * Creates a measured stall. With too few trials it cannot show that a limit is met, but an
     * observed stall still shows that every lower limit is missed.
     */
    static Measured stall(Source source, CitedFigure figure, Sentence words, double timerMs) {
      boolean isSound = source.doubts(figure).isEmpty();
      return new Measured(
          figure,
          words,
          isSound
              && source.decides()
              && !figure.atLeast()
              && figure.forks() >= CitingRule.MEASUREMENTS_MIN,
          isSound,
          timerMs);
    }

    private static boolean isSound(Source source, CitedFigure figure) {
      return source.decides() && source.doubts(figure).isEmpty();
    }

    Measured onlyIf(boolean admits, boolean rejects) {
      return new Measured(figure, words, canAdmit && admits, canReject && rejects, timerMs);
    }
  }

  /**
   * Combines theory with measurements. A limit that theory rules out remains missed, whatever the
   * measurements show.
   *
   * @param theory the theoretical verdicts, for limits from 0 upwards
   */
  static Limit of(Map<Double, Verdict> theory, List<Measured> times) {
    return of(theory, times, 0);
  }

  /**
   * Combines theory with measured stalls. A stall rules out a design only if no shorter failure
   * detection time is practical.
   */
  static Limit of(Map<Double, Verdict> theory, List<Measured> times, int shortestTimerMs) {
    Limit prior = new Limit(new TreeMap<>(theory));
    NavigableMap<Double, Verdict> steps = new TreeMap<>(theory);
    times.stream()
        .flatMap(one -> Stream.of(Figures.low(one.figure()), Figures.high(one.figure())))
        .forEach(ms -> steps.put(ms, prior.step(ms)));
    steps.replaceAll(
        (ms, verdict) ->
            verdict.status() == Status.MISSED
                ? verdict
                : judge(ms, times, shortestTimerMs).orElse(verdict));
    return new Limit(steps);
  }

  private static Optional<Verdict> judge(
      double limitMs, List<Measured> times, int shortestTimerMs) {
    Optional<Measured> best =
        times.stream()
            .filter(one -> one.canAdmit() && LimitRule.isWithin(one.figure(), limitMs))
            .min(Comparator.comparingDouble(Measured::timerMs));
    Optional<Sentence> within = best.map(Measured::words);
    // A stall that was measured with a long failure detection time does not show that a shorter
    // detection time would miss the limit.
    double timerMs = Math.max(shortestTimerMs, best.map(Measured::timerMs).orElse(0.0));
    Optional<Sentence> over =
        times.stream()
            .filter(
                one ->
                    one.canReject()
                        && one.timerMs() <= timerMs
                        && LimitRule.isAbove(one.figure(), limitMs))
            .findFirst()
            .map(Measured::words);
    if (within.isPresent() && over.isPresent()) {
      return Optional.of(
          new Verdict(
              Status.OPEN,
              within
                  .get()
                  .between("It depends on the conditions: ", ", but ")
                  .append(over.get())
                  .say(".")));
    }
    return over.map(words -> Verdict.missed(words.between("", ".")))
        .or(
            () ->
                within.map(
                    words ->
                        new Verdict(
                            Status.MET,
                            new Sentence()
                                .tag("Within the limit:", "meets")
                                .append(words.between(" ", ".")))))
        .or(() -> tooClose(limitMs, times));
  }

  /** Without this verdict, a quoted value just below the limit would read as meeting it. */
  private static Optional<Verdict> tooClose(double limitMs, List<Measured> times) {
    return times.stream()
        .filter(one -> one.canAdmit() && !LimitRule.isAbove(one.figure(), limitMs))
        .flatMap(
            one ->
                one.figure().figure().ends(Digits::three).stream()
                    .map(ends -> ", with an interval of " + ends + " ms.")
                    .map(interval -> one.words().between("Too close to tell: ", interval)))
        .findFirst()
        .map(reason -> new Verdict(Status.OPEN, reason));
  }

  /** Returns the verdict for a limit, or empty if the limit is 0, which means no limit. */
  Optional<Verdict> at(double limitMs) {
    return limitMs == 0 ? Optional.empty() : Optional.of(step(limitMs));
  }

  private Verdict step(double limitMs) {
    return Objects.requireNonNull(steps.floorEntry(limitMs)).getValue();
  }
}
