package io.rvi.bench.lab.internal.host;

import io.rvi.bench.lab.internal.secret.Secrets;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** One running query of a tool of the user's, such as Ansible or kubectl. */
public final class ToolRun implements AutoCloseable {
  /** A tool may have to ask a cloud's API. */
  private static final long WAIT_S = 120;

  private final String tool;
  private final Process process;
  private final CompletableFuture<String> output;
  private final CompletableFuture<String> errors;

  /** Starts it without input. */
  public ToolRun(ProcessBuilder builder) throws IOException {
    tool = builder.command().get(0);
    process = builder.start();
    process.getOutputStream().close();
    output = ProcessOutput.all(process.getInputStream());
    errors = ProcessOutput.all(process.getErrorStream());
  }

  /**
   * Waits for its output.
   *
   * @param subject what it reads, for messages
   * @throws IllegalArgumentException if it fails, with what it said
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

  /** The same for a query whose exit code is part of its answer. */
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
