package io.rvi.bench.terminal;

import io.rvi.bench.plan.Step;
import io.rvi.bench.run.Trial;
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
public final class RunProgress implements AutoCloseable {
  private static final String CLEAR_LINE = "\r\u001b[K";

  // Turns off line wrapping. Otherwise the status line would wrap when the window is made narrower,
  // and could then not be erased.
  private static final String WRAP_OFF = "\u001b[?7l";
  private static final String WRAP_ON = "\u001b[?7h";

  private static final int WIDTH_MAX = 120;

  private final Terminal terminal;

  /** What is printed before a heartbeat line. */
  private final String heartbeatStart;

  private final Heartbeat heartbeat = new Heartbeat(System.nanoTime());
  private final ProgressLine line = new ProgressLine(System.nanoTime());
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          work -> {
            Thread thread = new Thread(work, "run-progress");
            thread.setDaemon(true);
            return thread;
          });

  private String position = "";
  private volatile boolean silent;

  /** Starts reporting on a terminal to which nothing else prints. */
  public RunProgress(Terminal terminal) {
    this(terminal, "");
  }

  private RunProgress(Terminal terminal, String heartbeatStart) {
    this.terminal = terminal;
    this.heartbeatStart = heartbeatStart;
    var unused = timer.scheduleWithFixedDelay(this::tick, 1, 1, TimeUnit.SECONDS);
  }

  /**
   * Starts reporting beside another program's log, whose last line may be unfinished. No line can
   * be redrawn there, so each heartbeat starts a new one, and is marked as a comment.
   */
  public static RunProgress besideLog(Terminal terminal) {
    return new RunProgress(terminal.withoutEffects(), System.lineSeparator() + "# ");
  }

  private void tick() {
    tick(System.nanoTime());
  }

  synchronized void tick(long nowNs) {
    if (terminal.isInteractive()) {
      draw();
    } else if (!silent) {
      heartbeat
          .due(nowNs)
          .ifPresent(text -> terminal.say(heartbeatStart + printable(text + line.timeLeft(nowNs))));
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
   * Sets the planned time of each step, including those that a resumed run has already finished.
   */
  public void expect(List<Duration> times) {
    line.expect(times);
  }

  /** Sets the name of the current activity, for work outside the trials. */
  public void doing(String activity) {
    heartbeat.began(activity, System.nanoTime());
    line.phase(activity);
  }

  /**
   * Sets the name of the current trial's phase. This method prints nothing, so a blocked terminal
   * cannot stall the caller.
   */
  public void phase(String phase) {
    heartbeat.phase(phase);
    line.phase(phase);
  }

  /** Returns the line width for all output of a run. */
  public static int width(Terminal terminal) {
    return Math.min(WIDTH_MAX, terminal.columns());
  }

  public int width() {
    return width(terminal);
  }

  /** Shows that a step has begun. Its {@code number} counts from 1. */
  public void began(String name, String phase, int number, int of) {
    position = String.format(Locale.ROOT, "[%2d/%d] %s", number, of, name);
    heartbeat.began(position, System.nanoTime());
    line.began(number - 1, name, System.nanoTime());
    line.phase(phase);
    if (terminal.isInteractive()) {
      draw();
    }
  }

  /** Prints the result of the step that began last. */
  public void ended(Trial trial, String summary, boolean hasFailed) {
    line.ended();
    String prefix = position + ": ";
    // Print the whole summary if the trial failed. Do the same for a trial that is not a step of
    // the plan, because its results might not appear in any table.
    if (trial.step() == null || hasFailed) {
      say(prefix + summary);
    } else if (!(trial.step() instanceof Step.BaselineStep)) {
      say(prefix + shorten(summary, width(terminal) - prefix.length()));
    }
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
  public synchronized void say(String text) {
    if (!silent) {
      heartbeat.printed(System.nanoTime());
      terminal.say((terminal.isInteractive() ? CLEAR_LINE : "") + printable(text));
    }
  }

  private static String printable(String text) {
    return text.replaceAll("\\p{Cntrl}", " ");
  }

  /** Suppresses all further output, for example after the run was interrupted. */
  public void silence() {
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
