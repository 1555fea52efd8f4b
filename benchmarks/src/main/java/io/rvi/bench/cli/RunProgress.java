package io.rvi.bench.cli;

import io.rvi.bench.cli.internal.Terminal;
import io.rvi.bench.experiment.Step;
import io.rvi.bench.internal.engine.Trial;
import java.util.Locale;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import me.tongfei.progressbar.ConsoleProgressBarConsumer;
import me.tongfei.progressbar.ProgressBar;
import me.tongfei.progressbar.ProgressBarBuilder;
import me.tongfei.progressbar.ProgressBarStyle;
import org.jspecify.annotations.Nullable;

/**
 * Reports progress on standard error: one line per trial, and a bar on a terminal or else a
 * heartbeat. Baselines are many and short, so they get a line only if they fail.
 */
final class RunProgress implements AutoCloseable {
  /** Clears what the bar left on the present line. */
  private static final String CLEAR_LINE = "\r\u001b[K";

  private static final int REFRESH_MS = 500;
  private static final int WIDTH_MAX = 120;

  private final Terminal terminal;
  private final Heartbeat heartbeat = new Heartbeat(System.nanoTime());
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          work -> {
            Thread thread = new Thread(work, "run-progress");
            thread.setDaemon(true);
            return thread;
          });

  /** Null until the number of steps is known, and where no person watches. */
  private @Nullable ProgressBar bar;

  private int number;
  private int of;
  private volatile boolean silent;

  RunProgress(Terminal terminal) {
    this.terminal = terminal;
    if (!terminal.isInteractive()) {
      var unused =
          timer.scheduleWithFixedDelay(
              () -> heartbeat.due(System.nanoTime()).ifPresent(this::say), 1, 1, TimeUnit.SECONDS);
    }
  }

  /** Names what the run does from now on, for the heartbeat. */
  void doing(String activity) {
    heartbeat.began(activity, System.nanoTime());
  }

  /** Names the phase of the current trial. */
  void phase(String phase) {
    heartbeat.phase(phase);
    if (bar != null) {
      bar.setExtraMessage(phase);
    }
  }

  /** The width of everything that a run prints. */
  static int width(Terminal terminal) {
    return Math.min(WIDTH_MAX, terminal.columns());
  }

  int width() {
    return width(terminal);
  }

  void began(Trial trial, int number, int of) {
    this.number = number;
    this.of = of;
    doing(position(trial));
    if (silent || !terminal.isInteractive()) {
      return;
    }
    ProgressBar current = bar;
    if (current == null) {
      current =
          new ProgressBarBuilder()
              .setTaskName("rvi")
              .setInitialMax(of)
              .setStyle(ProgressBarStyle.ASCII)
              .setUpdateIntervalMillis(REFRESH_MS)
              .setConsumer(new ConsoleProgressBarConsumer(terminal.err(), width(terminal) - 1))
              .build();
      bar = current;
    }
    current.setExtraMessage(trial.name());
  }

  void ended(Trial trial, String summary, boolean hasFailed) {
    if (silent) {
      return;
    }
    String prefix = position(trial) + ": ";
    // A trial without a step may have no table, so its line is never cut.
    if (trial.step() == null || hasFailed) {
      say(prefix + summary);
    } else if (!(trial.step() instanceof Step.FloorStep)) {
      say(prefix + shorten(summary, width(terminal) - prefix.length()));
    }
    if (bar != null) {
      bar.stepTo(number);
    }
  }

  private String position(Trial trial) {
    return String.format(Locale.ROOT, "[%2d/%d] %s", number, of, trial.name());
  }

  /** Drops whole clauses from the end, so that no figure is separated from its marks. */
  private static String shorten(String summary, int width) {
    if (summary.length() <= width) {
      return summary;
    }
    int end = summary.lastIndexOf("; ", width - "; ...".length());
    return end < 0 ? "finished" : summary.substring(0, end) + "; ...";
  }

  /** Says a line of something that is no step. */
  void say(String line) {
    if (!silent) {
      heartbeat.printed(System.nanoTime());
      String clear = terminal.isInteractive() ? CLEAR_LINE : "";
      terminal.say(clear + line.replaceAll("\\p{Cntrl}", " "));
    }
  }

  /** Says nothing more, whatever happens: the run was interrupted. */
  void silence() {
    silent = true;
  }

  @Override
  public void close() {
    timer.shutdownNow();
    if (bar != null) {
      bar.close();
    }
  }
}
