package io.rvi.bench.terminal;

import java.time.Duration;
import java.util.List;
import java.util.Locale;

/**
 * Builds the text of the progress line that a run redraws on a terminal. Each step's share of the
 * progress bar is proportional to its planned time. The caller passes in the current time.
 */
final class ProgressLine {
  /** The minimum planned time of a step, so that a step without an estimate still moves the bar. */
  private static final double STEP_MIN_S = 1;

  /**
   * The fraction of a step during which the bar advances in proportion to the elapsed time. After
   * that the bar slows down, in case the step takes longer than planned.
   */
  private static final double AT_PLANNED_PACE = 0.8;

  /** Whole minutes would misstate a shorter time by more than a fifth. */
  private static final double IN_SECONDS_BELOW_S = 150;

  private static final int BAR_WIDTH = 10;

  /**
   * The minimum terminal width for showing the bar and the remaining time. On a narrower terminal
   * they would leave no room for the name of the phase.
   */
  private static final int WIDE_COLUMNS = 79;

  private final long sinceNs;
  private List<Double> plannedS = List.of();
  private String phase = "preparing";
  private String name = "";

  /** The index of the current step; negative before the first. */
  private int step = -1;

  private long stepSinceNs;
  private boolean hasStepEnded;

  /**
   * The progress, in planned seconds, when this process began its first step. It is above zero for
   * a resumed run. {@code firstStepNs} is the time at which that step began.
   */
  private double firstPositionS;

  private long firstStepNs;

  ProgressLine(long nowNs) {
    sinceNs = nowNs;
  }

  /** Sets the planned time of every step of the run. */
  synchronized void expect(List<Duration> planned) {
    plannedS = planned.stream().map(time -> Math.max(STEP_MIN_S, time.toMillis() / 1e3)).toList();
  }

  /** Records the start of the step with the given zero-based index. */
  synchronized void began(int index, String stepName, long nowNs) {
    if (step < 0) {
      firstPositionS = plannedBefore(index);
      firstStepNs = nowNs;
    }
    step = index;
    name = stepName;
    stepSinceNs = nowNs;
    hasStepEnded = false;
  }

  synchronized void ended() {
    hasStepEnded = true;
  }

  synchronized void phase(String what) {
    phase = what;
  }

  /** Returns the progress line, truncated to the given width. */
  synchronized String text(long nowNs, int columns) {
    long seconds = Duration.ofNanos(nowNs - sinceNs).toSeconds();
    String elapsed = String.format(Locale.ROOT, "%d:%02d", seconds / 60, seconds % 60);
    String text =
        step < 0 || step >= plannedS.size()
            ? elapsed + " " + phase
            : ofStep(elapsed, nowNs, columns);
    return text.substring(0, Math.min(text.length(), columns));
  }

  private String ofStep(String elapsed, long nowNs, int columns) {
    // Cap the percentage at 99. The line is erased when the run ends, so it never needs to show
    // 100.
    int percent = Math.min(99, (int) (100 * positionS(nowNs) / plannedBefore(plannedS.size())));
    int filled = percent * BAR_WIDTH / 100;
    String bar = "[" + "#".repeat(filled) + " ".repeat(BAR_WIDTH - filled) + "] ";
    String text =
        String.format(
            Locale.ROOT,
            "%2d%% %s, step %d/%d: %s",
            percent,
            columns < WIDE_COLUMNS ? elapsed : bar + elapsed + timeLeft(nowNs),
            step + 1,
            plannedS.size(),
            phase);
    String withName = text + " (" + name + ")";
    return withName.length() <= columns ? withName : text;
  }

  /**
   * Estimates the remaining time from the pace so far. Returns an empty string during an overdue
   * step, whose end cannot be estimated.
   */
  synchronized String timeLeft(long nowNs) {
    if (step < 0 || step >= plannedS.size()) {
      return "";
    }
    double share = shareOfPlannedTime(nowNs);
    // Unlike the bar, the estimate does not slow down towards the end of a step.
    double position = plannedBefore(step) + plannedS.get(step) * (hasStepEnded ? 1 : share);
    if (position <= firstPositionS || share > 1) {
      return "";
    }
    double pace = (nowNs - firstStepNs) / 1e9 / (position - firstPositionS);
    double leftS = pace * (plannedBefore(plannedS.size()) - position);
    return leftS < IN_SECONDS_BELOW_S
        ? ", about " + 5 * Math.max(1, Math.round(leftS / 5)) + " s left"
        : ", about " + Math.round(leftS / 60) + " min left";
  }

  /** Returns the progress so far, in seconds of planned time. */
  private double positionS(long nowNs) {
    return plannedBefore(step)
        + plannedS.get(step) * (hasStepEnded ? 1 : filled(shareOfPlannedTime(nowNs)));
  }

  private double shareOfPlannedTime(long nowNs) {
    return (nowNs - stepSinceNs) / 1e9 / plannedS.get(step);
  }

  /**
   * Returns the fraction of a step to show as done. It grows with the elapsed time at first, and
   * then slows down so that it never reaches 1.
   */
  private static double filled(double shareOfPlannedTime) {
    double beyond = shareOfPlannedTime - AT_PLANNED_PACE;
    double rest = 1 - AT_PLANNED_PACE;
    return beyond <= 0 ? shareOfPlannedTime : AT_PLANNED_PACE + rest * beyond / (beyond + rest);
  }

  private double plannedBefore(int index) {
    return plannedS.stream().limit(index).mapToDouble(Double::doubleValue).sum();
  }
}
