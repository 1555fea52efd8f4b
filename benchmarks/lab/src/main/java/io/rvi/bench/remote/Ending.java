package io.rvi.bench.remote;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How the process of a {@link AgentTransport} ended.
 *
 * @param output what the login printed on standard output
 * @param errors the standard error, including banners and the remote command's errors
 * @param exitCode the exit code, or null if the process stalled
 */
record Ending(String output, String errors, @Nullable Integer exitCode) {

  boolean isExit(int code) {
    return exitCode != null && exitCode == code;
  }

  /** Returns the error lines after the login marker, which skips banners and login scripts. */
  List<String> sinceLogin() {
    int mark = errors.lastIndexOf(AgentScript.LOGGED_IN);
    return lines(errors.substring(mark < 0 ? 0 : mark + AgentScript.LOGGED_IN.length()));
  }

  List<String> lastLines() {
    List<String> all = lines(errors + "\n" + output);
    return all.subList(Math.max(0, all.size() - HostFailure.QUOTED_LINES_MAX), all.size());
  }

  /** Splits text into lines, and removes control characters that a terminal would interpret. */
  static List<String> lines(String text) {
    return text.lines()
        .map(line -> line.replaceAll("\\p{Cntrl}", " ").strip())
        .filter(line -> !line.isEmpty())
        .toList();
  }
}
