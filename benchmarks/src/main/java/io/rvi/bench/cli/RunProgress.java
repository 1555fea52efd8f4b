package io.rvi.bench.cli;

import io.rvi.bench.cli.internal.Terminal;
import io.rvi.bench.experiment.Step;
import io.rvi.bench.internal.engine.PlannedRun;
import io.rvi.bench.internal.engine.Trial;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Reports progress on standard error, with one line per trial. On a terminal, a status line below
 * those lines is redrawn every second. Without a terminal, a heartbeat line is printed instead.
 * Baseline trials are numerous and short, so a line is printed for them only if they fail.
 */
final class RunProgress implements AutoCloseable {
  private static final String CLEAR_LINE = "\r\u001b[K";

  // Turns off line wrapping. Otherwise the status line would wrap when the window is made narrower,
  // and could then not be erased.
  private static final String WRAP_OFF = "\u001b[?7l";
  private static final String WRAP_ON = "\u001b[?7h";

  private static final int WIDTH_MAX = 120;

  private final Terminal terminal;
  private final Heartbeat heartbeat = new Heartbeat(System.nanoTime());
  private final ProgressLine line = new ProgressLine(System.nanoTime());
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          work -> {
            Thread thread = new Thread(work, "run-progress");
            thread.setDaemon(true);
            return thread;
          });

  private int number;
  private int of;
  private volatile boolean silent;

  RunProgress(Terminal terminal) {
    this.terminal = terminal;
    var unused = timer.scheduleWithFixedDelay(this::tick, 1, 1, TimeUnit.SECONDS);
  }

  private synchronized void tick() {
    if (terminal.isInteractive()) {
      draw();
    } else {
      long nowNs = System.nanoTime();
      heartbeat.due(nowNs).ifPresent(text -> say(text + line.timeLeft(nowNs)));
    }
  }

  private synchronized void draw() {
    if (!silent) {
      String text = printable(line.text(System.nanoTime(), width() - 1));
      terminal.err().print(CLEAR_LINE + WRAP_OFF + text + WRAP_ON);
      terminal.err().flush();
    }
  }

  /**
   * Sets the run's trials. For a resumed run, the list includes the trials that have already
   * finished.
   */
  void expect(List<Trial> trials) {
    line.expect(trials.stream().map(RunProgress::plannedTime).toList());
  }

  private static Duration plannedTime(Trial trial) {
    return PlannedRun.times(List.of(trial)).values().stream().reduce(Duration.ZERO, Duration::plus);
  }

  /** Sets the name of the current activity, for work outside the trials. */
  void doing(String activity) {
    heartbeat.began(activity, System.nanoTime());
    line.phase(activity);
  }

  /**
   * Sets the name of the current trial's phase. This method prints nothing, so a blocked terminal
   * cannot stall the caller.
   */
  void phase(String phase) {
    heartbeat.phase(phase);
    line.phase(phase);
  }

  /** Returns the line width for all output of a run. */
  static int width(Terminal terminal) {
    return Math.min(WIDTH_MAX, terminal.columns());
  }

  int width() {
    return width(terminal);
  }

  void began(Trial trial, int number, int of) {
    this.number = number;
    this.of = of;
    heartbeat.began(position(trial), System.nanoTime());
    line.began(number - 1, trial.name(), System.nanoTime());
    line.phase(trial.experiment() + " experiment");
    if (terminal.isInteractive()) {
      draw();
    }
  }

  void ended(Trial trial, String summary, boolean hasFailed) {
    line.ended();
    String prefix = position(trial) + ": ";
    // Print the whole summary if the trial failed. Do the same for a trial that is not a step of
    // the plan, because its results might not appear in any table.
    if (trial.step() == null || hasFailed) {
      say(prefix + summary);
    } else if (!(trial.step() instanceof Step.FloorStep)) {
      say(prefix + shorten(summary, width(terminal) - prefix.length()));
    }
  }

  private String position(Trial trial) {
    return String.format(Locale.ROOT, "[%2d/%d] %s", number, of, trial.name());
  }

  /**
   * Shortens a summary to the given width. Only whole clauses are dropped from the end, so that no
   * figure loses its warning marks.
   */
  private static String shorten(String summary, int width) {
    if (summary.length() <= width) {
      return summary;
    }
    int end = summary.lastIndexOf("; ", width - "; ...".length());
    return end < 0 ? "finished" : summary.substring(0, end) + "; ...";
  }

  /** Prints a permanent line of text, unless output has been silenced. */
  synchronized void say(String text) {
    if (!silent) {
      heartbeat.printed(System.nanoTime());
      terminal.say((terminal.isInteractive() ? CLEAR_LINE : "") + printable(text));
    }
  }

  private static String printable(String text) {
    return text.replaceAll("\\p{Cntrl}", " ");
  }

  /** Suppresses all further output, for example after the run was interrupted. */
  void silence() {
    silent = true;
  }

  /**
   * Erases the status line, so that other code can print to the terminal. A second call does
   * nothing.
   */
  @Override
  public synchronized void close() {
    timer.shutdownNow();
    if (!silent && terminal.isInteractive()) {
      terminal.err().print(CLEAR_LINE);
      terminal.err().flush();
    }
    silence();
  }
}
