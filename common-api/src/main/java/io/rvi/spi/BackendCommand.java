package io.rvi.spi;

import java.io.PrintStream;
import java.util.List;

/**
 * A CLI subcommand supplied by a backend, such as one that dumps its log files. Implementations are
 * stateless, have a public no-argument constructor, and are registered in {@code
 * META-INF/services}.
 */
public interface BackendCommand {
  /** Exit code for success. */
  int FINE = 0;

  /** Exit code for invalid arguments. */
  int USAGE = 2;

  /** The subcommand's name, in lower-case letters and hyphens, such as {@code dump-log}. */
  String name();

  /** A one-line description for the list of commands. */
  String summary();

  /**
   * Runs the command.
   *
   * @param arguments the arguments after the command's name
   * @param err receives diagnostics; an error is one line that names the argument or file at fault
   *     and how to fix it
   * @return the process's exit code: {@link #FINE}, {@link #USAGE}, or another of the CLI's codes
   */
  int run(List<String> arguments, PrintStream out, PrintStream err);
}
