package io.rvi.bench.lab.internal.ssh;

import io.rvi.bench.lab.internal.secret.Secrets;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** One running command of Ansible. */
final class Ansible implements AutoCloseable {
  /** A dynamic inventory may ask a cloud's API. */
  private static final long WAIT_S = 120;

  private final String tool;
  private final Process process;
  private final CompletableFuture<String> output;
  private final CompletableFuture<String> errors;

  /** Starts it in a directory, where it looks for {@code ansible.cfg}. */
  Ansible(Path directory, String... command) throws IOException {
    tool = command[0];
    ProcessBuilder builder = new ProcessBuilder(List.of(command)).directory(directory.toFile());
    // By default, a file that cannot be parsed yields a warning and part of its hosts.
    builder.environment().put("ANSIBLE_INVENTORY_ANY_UNPARSED_IS_FAILED", "true");
    builder.environment().put("ANSIBLE_NOCOLOR", "true");
    builder.environment().put("ANSIBLE_FORCE_COLOR", "false");
    builder.environment().put("LC_ALL", "C.UTF-8");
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
  String output(String subject) throws InterruptedException {
    if (!process.waitFor(WAIT_S, TimeUnit.SECONDS)) {
      throw new IllegalArgumentException(
          tool + " did not read " + subject + " in " + WAIT_S + " s");
    }
    if (process.exitValue() != 0) {
      throw new IllegalArgumentException(
          tool
              + " cannot read "
              + subject
              + "; it says: "
              + Secrets.inSource(errors.join()).strip().replaceAll("\\s+", " "));
    }
    return output.join();
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }
}
