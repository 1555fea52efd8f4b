package io.rvi.bench.host;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Kills a process when this JVM ends for any reason, even if that process is paused. The watchdog
 * is a shell that waits on a pipe that only this JVM keeps open. This works on both Linux and
 * macOS.
 */
public final class Watchdog {
  private static final long END_MAX_S = 10;

  private Watchdog() {}

  /**
   * Guards a process until it exits.
   *
   * @return an action that ends the shell and waits for it; run it only after the process has
   *     exited
   * @throws IOException if the shell cannot start, in which case the process is killed
   */
  public static Runnable guard(Process process) throws IOException {
    Process shell;
    try {
      shell = start("kill -KILL \"$1\"", List.of(Long.toString(process.pid())));
    } catch (IOException e) {
      process.destroyForcibly();
      throw e;
    }
    var unused = process.onExit().thenRun(() -> release(shell));
    return () -> end(shell);
  }

  /** Runs a command when this JVM exits, unless the returned action has canceled it. */
  static Runnable atExit(List<String> command) throws IOException {
    Process shell = start("exec \"$@\"", command);
    return () -> end(shell);
  }

  private static Process start(String action, List<String> arguments) throws IOException {
    // Ignore signals, because Ctrl-C reaches the whole process group and the watchdog must outlive
    // the process that it guards.
    String script = "trap '' HUP INT TERM; read -r released || " + action;
    ProcessBuilder shell = new ProcessBuilder("sh", "-c", script, "rvi-watchdog");
    shell.command().addAll(arguments);
    return shell
        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
        .redirectError(ProcessBuilder.Redirect.DISCARD)
        .start();
  }

  private static void end(Process shell) {
    release(shell);
    try {
      if (!shell.waitFor(END_MAX_S, TimeUnit.SECONDS)) {
        shell.destroyForcibly();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Tells the watchdog shell to exit without acting. The guarded pid may be reused from now on, so
   * the shell must not signal it.
   */
  private static void release(Process shell) {
    try (OutputStream input = shell.getOutputStream()) {
      input.write('\n');
    } catch (IOException alreadyGone) {
      shell.destroyForcibly();
    }
  }
}
