package io.rvi.bench.host;

import io.rvi.bench.os.ChildJvm;
import io.rvi.bench.os.Posix;
import io.rvi.bench.os.Signal;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A child process of this JVM. */
final class LocalChild implements Child {
  /**
   * The timeout for an expected line of output. It is long because a JVM on a loaded host takes a
   * while to print its first line.
   */
  private static final long LINE_MAX_S = 30;

  private static final long KILL_MAX_S = 10;

  private final Process process;
  private final Runnable endGuard;

  LocalChild(List<String> flags, String mainClass, List<String> arguments) throws IOException {
    List<String> command = new ArrayList<>(flags);
    command.addAll(List.of("-cp", location(mainClass).toString(), mainClass));
    command.addAll(arguments);
    process = ChildJvm.builder(command).redirectErrorStream(true).start();
    endGuard = Watchdog.guard(process);
  }

  private static Path location(String name) throws IOException {
    try {
      Class<?> type = Class.forName(name, false, LocalChild.class.getClassLoader());
      return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (ClassNotFoundException | URISyntaxException e) {
      throw new IOException("cannot locate class " + name, e);
    }
  }

  @Override
  public String awaitLine(String prefix) throws IOException {
    CompletableFuture<String> line = new CompletableFuture<>();
    Thread reader = new Thread(() -> line.complete(readUntil(prefix)), "child-output");
    reader.setDaemon(true);
    reader.start();
    try {
      String said = line.get(LINE_MAX_S, TimeUnit.SECONDS);
      if (!said.startsWith(prefix)) {
        throw new IOException("a process did not start: " + said);
      }
      return said.substring(prefix.length());
    } catch (TimeoutException | ExecutionException e) {
      throw new IOException("a process did not start in " + LINE_MAX_S + " s", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while a process started");
    }
  }

  /** Returns the first line with the prefix, or else the last line that is not a stack frame. */
  private String readUntil(String prefix) {
    // The reader is not closed, because the process owns the stream.
    BufferedReader output = process.inputReader(StandardCharsets.UTF_8);
    try {
      String last = "it printed nothing";
      for (String line = output.readLine(); line != null; line = output.readLine()) {
        last = line.startsWith("\t") ? last : line;
        if (line.startsWith(prefix)) {
          break; // Earlier lines may be JVM notices, such as "Picked up ...".
        }
      }
      return last;
    } catch (IOException e) {
      return e.toString();
    }
  }

  @Override
  public long cpuTimeNs() {
    return process.info().totalCpuDuration().orElse(Duration.ZERO).toNanos();
  }

  @Override
  public void signal(Signal signal) {
    if (process.isAlive()) {
      Posix.signal(process.pid(), signal);
    }
  }

  @Override
  public void close() {
    process.destroyForcibly();
    try {
      if (!process.waitFor(KILL_MAX_S, TimeUnit.SECONDS)) {
        throw new IllegalStateException(
            "process " + process.pid() + " survives a kill; end it by hand");
      }
      endGuard.run();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
