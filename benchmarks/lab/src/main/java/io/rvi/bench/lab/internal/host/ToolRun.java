package io.rvi.bench.lab.internal.host;

import io.rvi.bench.lab.internal.secret.Secrets;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** One run of a tool that the user has installed, such as Ansible or kubectl. */
public final class ToolRun implements AutoCloseable {
  /** The timeout is long because a tool may have to call a cloud API. */
  private static final long WAIT_S = 120;

  private final String tool;
  private final Process process;
  private final CompletableFuture<String> output;
  private final CompletableFuture<String> errors;

  /** Starts the tool with its standard input closed. */
  public ToolRun(ProcessBuilder builder) throws IOException {
    tool = builder.command().get(0);
    process = builder.start();
    process.getOutputStream().close();
    output = ProcessOutput.all(process.getInputStream());
    errors = ProcessOutput.all(process.getErrorStream());
  }

  /**
   * Waits for the tool to exit, and returns its output.
   *
   * @param subject what the tool reads, for messages
   * @throws IllegalArgumentException with the tool's error output if it fails
   */
  public String output(String subject) throws InterruptedException {
    String text = outputOfAnyExit(subject);
    if (process.exitValue() != 0) {
      throw new IllegalArgumentException(
          tool
              + " cannot read "
              + subject
              + "; it says: "
              + Secrets.inSource(errors.join()).strip().replaceAll("\\s+", " "));
    }
    return text;
  }

  /** Like {@link #output(String)}, but accepts any exit code. */
  public String outputOfAnyExit(String subject) throws InterruptedException {
    if (!process.waitFor(WAIT_S, TimeUnit.SECONDS)) {
      throw new IllegalArgumentException(
          tool + " did not read " + subject + " in " + WAIT_S + " s");
    }
    return output.join();
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }
}
