package io.rvi.bench.load.floor;

import io.rvi.bench.internal.host.ChildJvm;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** The process of one node of a floor. */
final class FloorProcess implements AutoCloseable {
  /** From start to the ready line; a JVM on a loaded host takes a while. */
  private static final long READY_MAX_S = 30;

  /** For a killed process to be gone. */
  private static final long KILL_MAX_S = 10;

  /** A node allocates next to nothing. Its one loop reaches C2 within 1,500 records. */
  private static final List<String> JVM_FLAGS =
      List.of(
          "-XX:+UseSerialGC",
          "-Xmx32m",
          "-XX:Tier4InvocationThreshold=1000",
          "-XX:Tier4CompileThreshold=1000");

  private final Process process;

  private FloorProcess(Process process) {
    this.process = process;
  }

  /**
   * Starts a node.
   *
   * @param arguments of {@link FloorMain}
   */
  static FloorProcess launch(List<String> arguments) throws IOException {
    List<String> command = new ArrayList<>(JVM_FLAGS);
    command.add("-cp");
    command.add(classPath().toString());
    command.add(FloorMain.class.getName());
    command.addAll(arguments);
    return new FloorProcess(ChildJvm.builder(command).redirectErrorStream(true).start());
  }

  private static Path classPath() throws IOException {
    try {
      return Path.of(FloorMain.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new IOException("cannot tell where the floor's classes are", e);
    }
  }

  ProcessHandle handle() {
    return process.toHandle();
  }

  /** Waits until the node listens. */
  int awaitPort() throws IOException {
    CompletableFuture<@Nullable String> line = new CompletableFuture<>();
    Thread reader = new Thread(() -> line.complete(readyLine()), "floor-ready");
    reader.setDaemon(true);
    reader.start();
    try {
      String said = line.get(READY_MAX_S, TimeUnit.SECONDS);
      if (said == null || !said.startsWith(FloorMain.READY)) {
        throw new IOException("a node of the floor did not start: " + said);
      }
      return Integer.parseInt(said.substring(FloorMain.READY.length()));
    } catch (TimeoutException | ExecutionException e) {
      throw new IOException("a node of the floor did not start in " + READY_MAX_S + " s", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while the floor started");
    }
  }

  /** The line with the port, or the last one before the process ended. */
  private @Nullable String readyLine() {
    // Left open: the process's output belongs to the process.
    BufferedReader output =
        new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
    try {
      String last = null;
      for (String line = output.readLine(); line != null; line = output.readLine()) {
        last = line;
        if (line.startsWith(FloorMain.READY)) {
          break; // A JVM may say something of its own before, such as which options it picked up.
        }
      }
      return last;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Kills the process and waits until it is gone. */
  @Override
  public void close() {
    process.destroyForcibly();
    try {
      if (!process.waitFor(KILL_MAX_S, TimeUnit.SECONDS)) {
        throw new IllegalStateException(
            "process " + process.pid() + " of the floor survives a kill; end it by hand");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
