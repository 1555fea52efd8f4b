package io.rvi.bench.terminal;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The output streams of a command.
 *
 * @param out the stream for data
 * @param err the stream for progress and diagnostics
 * @param isInteractive whether both streams are a terminal
 * @param hasColour whether diagnostics may be coloured
 * @param columns the line width in characters
 */
public record Terminal(
    PrintStream out, PrintStream err, boolean isInteractive, boolean hasColour, int columns) {
  /** The line width when the output is not a terminal. It is wide enough for every table. */
  private static final int PLAIN_COLUMNS = 160;

  private static final int COLUMNS_MIN = 40;

  // File types in st_mode, the same on Linux and macOS.
  private static final int S_IFMT = 0xF000;
  private static final int S_IFIFO = 0x1000;
  private static final int S_IFSOCK = 0xC000;

  /**
   * Wraps the process's standard streams. Not every Java version can tell whether they are a
   * terminal, so the launcher script detects that and passes the width as a system property.
   *
   * @param columns the terminal's width, or empty if there is no terminal
   * @param noColour the value of the environment variable NO_COLOR, or empty
   */
  public static Terminal ofProcess(String columns, String noColour) {
    boolean interactive = columns.matches("\\d{1,4}");
    return new Terminal(
        System.out,
        System.err,
        interactive,
        interactive && noColour.isEmpty(),
        interactive ? Math.max(COLUMNS_MIN, Integer.parseInt(columns)) : PLAIN_COLUMNS);
  }

  /**
   * Reports any failure to write standard output, because {@link PrintStream} hides such failures.
   * Returns the final exit code. A command that has already failed keeps its exit code.
   */
  public int finish(int exitCode) {
    if (!out.checkError() || isPipe()) {
      return exitCode;
    }
    complain("cannot write to standard output; check that its disk is not full");
    return exitCode == ExitCode.FINE ? ExitCode.MACHINE : exitCode;
  }

  /**
   * Whether standard output is a pipe. A reader such as {@code head} closes its pipe once it has
   * read enough, which is not an error.
   */
  private boolean isPipe() {
    try {
      int type = (int) Files.getAttribute(Path.of("/dev/fd/1"), "unix:mode") & S_IFMT;
      return out.equals(System.out) && (type == S_IFIFO || type == S_IFSOCK);
    } catch (IOException | UnsupportedOperationException e) {
      return false;
    }
  }

  /** Prints a line of progress or diagnostics to standard error. */
  public void say(String line) {
    err.println(line);
  }

  /** Prints a line of data to standard output. */
  public void print(String line) {
    out.println(line);
  }

  /** Prints an error message to standard error. */
  public void complain(String line) {
    err.println((hasColour ? "\u001b[1;31merror:\u001b[0m " : "error: ") + line);
  }

  /** Returns this terminal without colours and redrawn lines. */
  Terminal withoutEffects() {
    return new Terminal(out, err, false, false, columns);
  }
}
