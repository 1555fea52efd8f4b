package io.rvi.bench.os;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * One run of another program, such as git, mount or kubectl. Both of its streams are read while it
 * runs, so that a full pipe cannot block it. Closing the run kills the program.
 */
public final class ToolRun implements AutoCloseable {
  /** The limit of {@link #output}. It is long because a tool may have to call a cloud API. */
  private static final Duration READ_MAX = Duration.ofMinutes(2);

  /** How long a stream may stay open after the exit. */
  private static final Duration STREAM_END_MAX = Duration.ofSeconds(5);

  private final String tool;
  private final Process process;
  private final ProcessOutput output;
  private final ProcessOutput errors;

  /** How a tool ended. {@code errors} is empty if its builder redirected that stream. */
  public record Exit(int code, String output, String errors) {}

  /** Starts the tool with its standard input closed. */
  public ToolRun(ProcessBuilder builder) throws IOException {
    tool = builder.command().get(0);
    process = builder.start();
    process.getOutputStream().close();
    output = new ProcessOutput(process.getInputStream());
    errors = new ProcessOutput(process.getErrorStream());
  }

  /** Runs a tool to its end. Kills it and returns empty if it has not exited within the limit. */
  public static Optional<Exit> toEnd(ProcessBuilder builder, Duration limit)
      throws IOException, InterruptedException {
    try (ToolRun run = new ToolRun(builder)) {
      return run.await(limit);
    }
  }

  /**
   * Waits for the tool to exit, and returns its output.
   *
   * @param subject what the tool reads, for messages
   * @throws IllegalArgumentException with the tool's error output if it fails
   */
  public String output(String subject) throws InterruptedException {
    Exit exit = exit(subject);
    if (exit.code() != 0) {
      String said = Secrets.inSource(exit.errors()).strip().replaceAll("\\s+", " ");
      throw new IllegalArgumentException(tool + " cannot read " + subject + "; it says: " + said);
    }
    return exit.output();
  }

  /** Like {@link #output(String)}, but accepts any exit code. */
  public String outputOfAnyExit(String subject) throws InterruptedException {
    return exit(subject).output();
  }

  private Exit exit(String subject) throws InterruptedException {
    String late = tool + " did not read " + subject + " in " + READ_MAX.toSeconds() + " s";
    return await(READ_MAX).orElseThrow(() -> new IllegalArgumentException(late));
  }

  private Optional<Exit> await(Duration limit) throws InterruptedException {
    if (!process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)) {
      return Optional.empty();
    }
    return Optional.of(
        new Exit(process.exitValue(), output.text(STREAM_END_MAX), errors.text(STREAM_END_MAX)));
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }
}
