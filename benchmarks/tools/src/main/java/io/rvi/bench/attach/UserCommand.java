package io.rvi.bench.attach;

import io.rvi.bench.os.Secrets;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * A shell command that the user supplied to inject or to heal a fault. Its output is discarded,
 * because it may hold secrets.
 */
final class UserCommand {
  /**
   * The name of the variable that holds the id of the broker that led the first partition before
   * the fault.
   */
  static final String LEADER = "LEADER_ID";

  static final Duration TIME_MAX = Duration.ofMinutes(5);

  /** The exit code that a shell reports for a process that was killed by SIGKILL. */
  private static final int KILLED = 137;

  /**
   * A shell script that shields the command from Ctrl-C. That signal reaches every process in the
   * terminal's process group, and must not abort a heal halfway.
   */
  private static final String DETACHED =
      "command -v setsid >/dev/null && exec setsid sh -c \"$1\"; trap '' INT HUP; exec sh -c \"$1\"";

  /** Matches a name, followed by "=" or spaces and then one shell word. */
  private static final Pattern ASSIGNMENT =
      Pattern.compile(
          "(?<![\\w.-])([\\w.-]++)(?==|\\h)(?=(=|\\h++)(\"[^\"]*\"|'[^']*'|[^\\s;&|]++))");

  private final Process process;
  private final long endNs = System.nanoTime() + TIME_MAX.toNanos();

  UserCommand(String text, Path directory, int leader) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder("sh", "-c", DETACHED, "sh", text)
            .directory(directory.toFile())
            .redirectInput(new File("/dev/null"))
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    builder.environment().put(LEADER, Integer.toString(leader));
    process = builder.start();
  }

  /**
   * Formats a command for messages: on one line, and without the values of options and variables
   * whose names suggest a secret. Everything else is kept, because the user approves the command
   * based on this text.
   */
  static String shown(String text) {
    StringBuilder shown = new StringBuilder();
    int from = 0;
    for (MatchResult one : ASSIGNMENT.matcher(text).results().toList()) {
      boolean hasValue = one.group(2).equals("=") || one.group(1).startsWith("-");
      if (one.start() >= from && hasValue && Secrets.isKey(one.group(1))) {
        shown.append(text, from, one.start(3)).append(Secrets.HIDDEN);
        from = one.end(3);
      }
    }
    return (shown + text.substring(from))
        .replaceAll("\\R", "; ")
        .replaceAll("[\\p{Cc}\\p{Cf}]", "?");
  }

  /** Whether the command has exited or reached its time limit. */
  boolean isOver() {
    return !process.isAlive() || System.nanoTime() - endNs > 0;
  }

  /**
   * Waits until the command exits, kills it at its time limit, and returns its exit code. An
   * interrupt does not end the wait, but the interrupt flag stays set.
   */
  int finish() {
    Process ended =
        process
            .onExit()
            .completeOnTimeout(process, endNs - System.nanoTime(), TimeUnit.NANOSECONDS)
            .join();
    return ended.isAlive() ? kill() : ended.exitValue();
  }

  /** Kills the command if it is still running, and returns its exit code. */
  int kill() {
    if (!process.isAlive()) {
      return process.exitValue();
    }
    // Kill the shell first, so that it cannot start its next command.
    var children = process.descendants().toList();
    process.destroyForcibly();
    children.forEach(ProcessHandle::destroyForcibly);
    return KILLED;
  }
}
