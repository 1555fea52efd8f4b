package io.rvi.bench.terminal;

/** Ends a command with a one-line message and an exit code. */
public final class CliException extends RuntimeException {
  private final int exitCode;

  /**
   * Creates the exception.
   *
   * @param exitCode a constant of {@link ExitCode}
   * @param message one line that says what is wrong and what to do
   */
  public CliException(int exitCode, String message) {
    super(message);
    this.exitCode = exitCode;
  }

  public int exitCode() {
    return exitCode;
  }
}
