package io.rvi.bench.lab;

import io.rvi.bench.os.LabException;
import io.rvi.bench.os.Posix;
import io.rvi.bench.os.Signal;
import io.rvi.spi.Endpoint;
import io.rvi.spi.NodeStatus;
import io.rvi.spi.StartException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A server that runs as a child process. */
final class ProcessServer implements Server {
  /**
   * The capacity of the queue of output lines. Normally, at most two lines are pending: a response
   * and the line before it.
   */
  private static final int LINES_MAX = 16;

  private static final long POLL_MS = 20;

  private final String name;
  private final Process process;
  private final Path log;
  private final Path pidFile;
  private final Consumer<ProcessServer> onEnd;
  private final BlockingQueue<ServerLine> lines = new ArrayBlockingQueue<>(LINES_MAX);
  private volatile boolean paused;

  /** Takes over a started process, and begins to read its output. */
  ProcessServer(String name, Process process, Path log, Path pidFile, Consumer<ProcessServer> onEnd)
      throws IOException {
    this.name = name;
    this.process = process;
    this.log = log;
    this.pidFile = pidFile;
    this.onEnd = onEnd;
    Thread reader = new Thread(this::readLines, "lab-" + name + "-output");
    reader.setDaemon(true);
    reader.start();
    Files.writeString(pidFile, RunDirectory.ProcessRecord.of(process.toHandle()).toText());
  }

  private void readLines() {
    try (BufferedReader reader =
        new BufferedReader(
            new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
      for (String line = reader.readLine(); line != null; line = reader.readLine()) {
        accept(line);
      }
    } catch (IOException processEnded) {
      // The process has exited. Any thread that is waiting for a line detects that by itself.
    }
  }

  private void accept(String line) {
    try {
      ServerLine parsed = ServerLine.parse(line);
      if (!lines.offer(parsed)) {
        throw new IllegalArgumentException("more lines than were asked for: " + line);
      }
    } catch (IllegalArgumentException e) {
      System.getLogger(ProcessServer.class.getName())
          .log(System.Logger.Level.WARNING, "{0}: {1}", name, e.getMessage());
    }
  }

  /**
   * Waits until the server reports that it is ready.
   *
   * @throws StartException if the server reports an error, exits or times out
   */
  public void awaitReady() throws StartException {
    ServerLine line = nextLine(Timeouts.READY_WAIT);
    if (line == null) {
      throw notReady();
    }
    if (!line.event().equals(ServerLine.READY)) {
      throw line.toException(name);
    }
  }

  /**
   * Waits until the server accepts connections. Use this for a server that does not print a ready
   * line.
   */
  public void awaitOpen(Endpoint port) throws StartException {
    long deadline = System.nanoTime() + Timeouts.READY_WAIT.toNanos();
    while (!accepts(port)) {
      if (ended(Duration.ofMillis(POLL_MS))
          || deadline - System.nanoTime() < 0
          || Thread.currentThread().isInterrupted()) {
        throw notReady();
      }
    }
  }

  private static boolean accepts(Endpoint port) {
    try (Socket socket = new Socket()) {
      InetSocketAddress address = new InetSocketAddress(port.host(), port.port());
      socket.connect(address, (int) Timeouts.CONNECT_WAIT.toMillis());
      return true;
    } catch (IOException notYet) {
      return false;
    }
  }

  /** Waits until a one-time command has succeeded. */
  public void awaitSuccess() throws StartException {
    if (!ended(Timeouts.READY_WAIT) || process.exitValue() != 0) {
      throw notReady();
    }
    finish();
  }

  private StartException notReady() {
    String why =
        process.isAlive()
            ? "was not ready after " + Timeouts.READY_WAIT.toSeconds() + " s"
            : "ended with exit code " + process.exitValue() + " before it was ready";
    return new StartException(
        StartException.Kind.MACHINE, "process of " + name + " " + why + lastWords(), null);
  }

  private @Nullable ServerLine nextLine(Duration wait) {
    long deadline = System.nanoTime() + wait.toNanos();
    try {
      while (deadline - System.nanoTime() > 0) {
        boolean alive = process.isAlive();
        ServerLine line = lines.poll(POLL_MS, TimeUnit.MILLISECONDS);
        if (line != null || !alive) {
          return line;
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return null;
  }

  private String lastWords() {
    try {
      return "; " + LogExcerpt.of(new String(Files.readAllBytes(log), StandardCharsets.UTF_8));
    } catch (IOException e) {
      return "; its log " + log + " cannot be read: " + e;
    }
  }

  @Override
  public boolean alive() {
    return process.isAlive();
  }

  @Override
  public synchronized NodeStatus status() {
    if (!process.isAlive()) {
      return new NodeStatus(
          NodeStatus.State.FAILED,
          "its process ended by itself with exit code " + process.exitValue() + lastWords());
    }
    if (paused) {
      return new NodeStatus(NodeStatus.State.RUNNING, "paused by the lab");
    }
    ServerLine line;
    try {
      line = ask(ServerLine.ASK_STATUS, Timeouts.STATUS_WAIT);
    } catch (IOException e) {
      return new NodeStatus(NodeStatus.State.FAILED, "its process is ending: " + e.getMessage());
    }

    return line == null
        ? new NodeStatus(
            NodeStatus.State.FAILED,
            "its process did not answer within " + Timeouts.STATUS_WAIT.toSeconds() + " s")
        : line.toStatus();
  }

  @Override
  public synchronized Optional<String> askJvm(String request) {
    try {
      ServerLine line = ask(request, Timeouts.READY_WAIT);
      if (line == null) {
        throw new LabException("process of " + name + " does not respond" + lastWords());
      }
      return Optional.of(line.text());
    } catch (IOException e) {
      throw new LabException("process of " + name + " has ended" + lastWords(), e);
    }
  }

  private @Nullable ServerLine ask(String request, Duration wait) throws IOException {
    lines.clear();
    OutputStream input = process.getOutputStream();
    input.write((request + "\n").getBytes(StandardCharsets.UTF_8));
    input.flush();
    ServerLine line = nextLine(wait);
    // Skip late responses to earlier requests that timed out.
    while (line != null && !line.event().equals(request.split(" ", 2)[0])) {
      line = nextLine(wait);
    }
    return line;
  }

  @Override
  public void stop() {
    try {
      process.getOutputStream().close();
    } catch (IOException alreadyGone) {
      // The process has closed the pipe, so it is already exiting. The wait below confirms that.
    }
    awaitStop();
  }

  /** Like {@link #stop}, but sends SIGTERM. */
  void terminate() {
    process.toHandle().destroy();
    awaitStop();
  }

  private void awaitStop() {
    if (!ended(Timeouts.STOP_WAIT)) {
      kill();
      throw new LabException(
          name + " did not stop within " + Timeouts.STOP_WAIT.toSeconds() + " s and was killed");
    }
    finish();
  }

  /** Sends SIGKILL and does not wait. */
  public void signalKill() {
    process.destroyForcibly();
  }

  @Override
  public void kill() {
    signalKill();
    if (!ended(Timeouts.KILL_WAIT)) {
      throw new LabException(
          "process " + process.pid() + " of " + name + " is still there after SIGKILL");
    }
    finish();
  }

  private void finish() {
    try {
      Files.deleteIfExists(pidFile);
    } catch (IOException e) {
      throw new LabException("cannot delete " + pidFile + ": " + e, e);
    } finally {
      onEnd.accept(this);
    }
  }

  private boolean ended(Duration wait) {
    boolean interrupted = false;
    long deadline = System.nanoTime() + wait.toNanos();
    try {
      while (true) {
        try {
          return process.waitFor(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
          // Cleanup must finish, so keep waiting. The interrupt flag is restored below.
          interrupted = true;
        }
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  @Override
  public synchronized void pause() {
    Posix.signal(process.pid(), Signal.STOP);
    paused = true;
    long deadline = System.nanoTime() + Timeouts.KILL_WAIT.toNanos();
    while (!Posix.isStopped(process.pid())) {
      if (deadline - System.nanoTime() < 0 || !process.isAlive()) {
        throw new LabException("process " + process.pid() + " of " + name + " does not freeze");
      }
      Thread.onSpinWait();
    }
  }

  @Override
  public synchronized void resume() {
    Posix.signal(process.pid(), Signal.CONT);
    paused = false;
  }

  @Override
  public OptionalLong pid() {
    return OptionalLong.of(process.pid());
  }
}
