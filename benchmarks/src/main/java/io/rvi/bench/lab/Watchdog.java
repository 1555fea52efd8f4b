package io.rvi.bench.lab;

import java.io.IOException;
import java.io.OutputStream;

/**
 * Kills a process when this JVM ends, however it ends and even if the process is paused. A shell
 * waits on a pipe that only this JVM holds open, which works on Linux and macOS alike.
 */
final class Watchdog {
  private Watchdog() {}

  /**
   * Guards a process until it exits.
   *
   * @throws IOException if no shell starts; the process is killed then
   */
  static void guard(Process process) throws IOException {
    // Ctrl-C reaches the whole process group, and must not end the guard before the guarded.
    String script = "trap '' HUP INT TERM; read -r released || kill -KILL \"$1\"";
    Process shell;
    try {
      shell =
          new ProcessBuilder("sh", "-c", script, "rvi-watchdog", Long.toString(process.pid()))
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
    } catch (IOException e) {
      process.destroyForcibly();
      throw e;
    }
    var unused = process.onExit().thenRun(() -> release(shell));
  }

  /** The pid may be reused from now on, so the shell must not signal it. */
  private static void release(Process shell) {
    try (OutputStream input = shell.getOutputStream()) {
      input.write('\n');
    } catch (IOException alreadyGone) {
      shell.destroyForcibly();
    }
  }
}
