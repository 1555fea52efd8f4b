package io.rvi.bench.cli.internal;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Where a command prints.
 *
 * @param out for data
 * @param err for talk
 * @param isInteractive whether a person watches both
 * @param hasColour whether talk may be coloured
 * @param columns characters of a line
 */
public record Terminal(
    PrintStream out, PrintStream err, boolean isInteractive, boolean hasColour, int columns) {
  /** A line that is not a terminal's; long enough for every table here. */
  private static final int PLAIN_COLUMNS = 160;

  private static final int COLUMNS_MIN = 40;

  // File types in st_mode, the same on Linux and macOS.
  private static final int S_IFMT = 0xF000;
  private static final int S_IFIFO = 0x1000;
  private static final int S_IFSOCK = 0xC000;

  /**
   * The process's streams. The launcher knows whether they are a terminal, which Java does not say
   * on every version; it passes that on as properties.
   *
   * @param columns the terminal's width as the launcher read it, or empty where there is none
   * @param noColour the variable NO_COLOR, or empty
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
   * Reports lost output, which {@link PrintStream} hides, and returns the exit code to use. A
   * command that has already failed keeps its code.
   */
  public int finish(int exitCode) {
    if (!out.checkError() || isPipe()) {
      return exitCode;
    }
    complain("cannot write to standard output; check that its disk is not full");
    return exitCode == ExitCode.FINE ? ExitCode.MACHINE : exitCode;
  }

  /** A reader such as {@code head} closes its pipe once it has enough, which is not an error. */
  private boolean isPipe() {
    try {
      int type = (int) Files.getAttribute(Path.of("/dev/fd/1"), "unix:mode") & S_IFMT;
      return out.equals(System.out) && (type == S_IFIFO || type == S_IFSOCK);
    } catch (IOException | UnsupportedOperationException e) {
      return false;
    }
  }

  /** Prints one line of talk. */
  public void say(String line) {
    err.println(line);
  }

  /** Prints one line of data. */
  public void print(String line) {
    out.println(line);
  }

  /** Prints the line that a failing command ends with. */
  public void complain(String line) {
    err.println((hasColour ? "\u001b[1;31merror:\u001b[0m " : "error: ") + line);
  }
}
