package io.rvi.bench.run;

import io.rvi.bench.plan.Cell;
import io.rvi.bench.trial.Estimates;
import java.time.Duration;
import java.util.List;

/**
 * How long work takes on two idle cores, from fast ones to slow ones. A load lasts as long as it is
 * told to, whereas a warm-up waits for the JIT compilers and so follows the cores' speed.
 *
 * @param warmUp the part of {@code all} that goes into warm-ups
 */
public record TimeRange(Span all, Span warmUp) {
  public static final TimeRange ZERO = new TimeRange(Span.ZERO, Span.ZERO);

  /** How the time of starting and stopping servers varies. */
  private static final double STARTS_FAST = 0.7;

  private static final double STARTS_SLOW = 1.3;

  /** The seconds on fast cores and on slow cores. */
  public record Span(double fastS, double slowS) {
    private static final Span ZERO = new Span(0, 0);

    private Span plus(Span other) {
      return new Span(fastS + other.fastS, slowS + other.slowS);
    }

    private Span times(double factor) {
      return new Span(factor * fastS, factor * slowS);
    }

    private long fastMinutes() {
      return Math.max(1, Math.round(fastS / 60));
    }

    private long slowMinutes() {
      return Math.max(1, Math.round(slowS / 60));
    }

    private String text() {
      long fast = fastMinutes();
      long slow = slowMinutes();
      return (fast == slow ? "about " + slow : fast + " to " + slow) + " min";
    }
  }

  /** The range of work that mostly starts and stops servers, and typically takes this long. */
  public static TimeRange ofStarts(double seconds) {
    return new TimeRange(new Span(STARTS_FAST * seconds, STARTS_SLOW * seconds), Span.ZERO);
  }

  /** The range of work that may be unnecessary. */
  public static TimeRange upTo(double seconds) {
    return new TimeRange(new Span(0, seconds), Span.ZERO);
  }

  /** The range of loads on these cells, which typically take this long with their warm-ups. */
  public static TimeRange ofLoads(double seconds, double warmUpSeconds, List<Cell> cells) {
    Estimates.WarmUpPace pace = Estimates.pace(cells);
    Span warmUp = new Span(pace.fastS(), pace.slowS()).times(warmUpSeconds / pace.typicalS());
    double timed = seconds - warmUpSeconds;
    return new TimeRange(warmUp.plus(new Span(timed, timed)), warmUp);
  }

  public TimeRange plus(TimeRange other) {
    return new TimeRange(all.plus(other.all), warmUp.plus(other.warmUp));
  }

  public TimeRange times(int count) {
    return new TimeRange(all.times(count), warmUp.times(count));
  }

  /** The middle of the range, by which estimates are compared. */
  public Duration middle() {
    return Duration.ofSeconds(Math.round((all.fastS + all.slowS) / 2));
  }

  /** Formats the range, for example as {@code 6 to 13 min}. */
  public String text() {
    return all.text();
  }

  /** Completes a sentence such as "This run takes", and names the warm-ups' part if it matters. */
  public String explained() {
    return text()
        + " on two idle cores"
        + (all.fastMinutes() == all.slowMinutes() ? "." : ", depending on their speed.")
        + (warmUp.slowS < 60 ? "" : " Warming up takes " + warmUp.text() + " of that.");
  }
}
