package io.rvi.bench.load.floor;

import io.rvi.api.Flush;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.IntUnaryOperator;

/** A running floor: its processes, and the client's connection to the leader. */
final class FloorChain implements AutoCloseable {
  /** Several ticks of the kernel's CPU time accounting. */
  private static final long IDLE_MS = 40;

  private static final int IDLE_POLLS_MAX = 100;

  // The followers, then the leader.
  private final List<FloorProcess> processes = new ArrayList<>();
  private final ByteBuffer record;
  private final ByteBuffer answer = ByteBuffer.allocateDirect(Long.BYTES);
  private final FloorSocket client;
  private long sent;
  private long answered;

  private FloorChain(FloorSpec spec, Path base, String leaderRole, IntUnaryOperator route)
      throws IOException {
    this.record = ByteBuffer.allocateDirect(spec.recordBytes());
    Path directory = Files.createTempDirectory(base, "floor-");
    try {
      this.client = launch(spec, directory, leaderRole, route);
    } catch (IOException | RuntimeException e) {
      processes.forEach(FloorProcess::close);
      throw e;
    } finally {
      // The files in it have lost their names already.
      Files.delete(directory);
    }
  }

  /**
   * Starts the processes of a floor and connects to its leader.
   *
   * @param spec which floor
   * @param base where files go; on the file system that the cells' data lies on
   * @throws IOException naming the process at fault; nothing is left running
   */
  static FloorChain start(FloorSpec spec, Path base, IntUnaryOperator route) throws IOException {
    return new FloorChain(spec, base, FloorMain.LEADER, route);
  }

  /**
   * The same, with the leader for throughput, which blocks when a follower falls behind.
   *
   * @param spec which floor; its leader waits for all followers and nobody fsyncs
   * @param base as above
   * @throws IOException as above
   */
  static FloorChain startPipelined(FloorSpec spec, Path base) throws IOException {
    if (spec.acks() != spec.replicas() - 1 || spec.syncs()) {
      throw new IllegalArgumentException(
          "a pipelined floor waits for all followers and no fsync, unlike " + spec.name());
    }
    return new FloorChain(spec, base, FloorMain.PIPELINED_LEADER, IntUnaryOperator.identity());
  }

  private FloorSocket launch(
      FloorSpec spec, Path directory, String leaderRole, IntUnaryOperator route)
      throws IOException {
    List<String> followerPorts = new ArrayList<>();
    for (int i = 1; i < spec.replicas(); i++) {
      FloorProcess follower =
          FloorProcess.launch(arguments(FloorMain.FOLLOWER, spec, directory, i));
      processes.add(follower);
    }
    for (FloorProcess follower : processes) {
      followerPorts.add(Integer.toString(route.applyAsInt(follower.awaitPort())));
    }
    List<String> arguments = arguments(leaderRole, spec, directory, 0);
    arguments.add(Integer.toString(spec.acks()));
    arguments.addAll(followerPorts);
    FloorProcess leader = FloorProcess.launch(arguments);
    processes.add(leader);
    return FloorSocket.connect(route.applyAsInt(leader.awaitPort()));
  }

  private static List<String> arguments(String role, FloorSpec spec, Path directory, int index) {
    return new ArrayList<>(
        List.of(
            role,
            Integer.toString(spec.recordBytes()),
            spec.flush() == Flush.GROUP ? FloorMain.GROUP : Boolean.toString(spec.syncs()),
            directory.resolve("node" + index).toString()));
  }

  List<ProcessHandle> followers() {
    return processes.stream().limit(processes.size() - 1L).map(FloorProcess::handle).toList();
  }

  /** Waits, up to a limit, until no node uses CPU time: without load, only JIT compilation does. */
  void awaitIdle() throws InterruptedException {
    for (int poll = 0; poll < IDLE_POLLS_MAX; poll++) {
      Duration before = cpuTime();
      Thread.sleep(IDLE_MS);
      if (cpuTime().equals(before)) {
        return;
      }
    }
  }

  private Duration cpuTime() {
    return processes.stream()
        .flatMap(process -> process.handle().info().totalCpuDuration().stream())
        .reduce(Duration.ZERO, Duration::plus);
  }

  /** Sends one payload through the chain and waits for the answer. */
  void append() throws IOException {
    send();
    receive();
  }

  /** Sends the next payload; one thread sends. */
  void send() throws IOException {
    client.write(record.clear().putLong(0, sent++));
  }

  /** Waits for the answer to the oldest payload without one; one thread receives. */
  void receive() throws IOException {
    client.fill(answer.clear());
    if (answer.getLong(0) != answered) {
      throw new IOException("the floor answered " + answer.getLong(0) + " to " + answered);
    }
    answered++;
  }

  /**
   * Kills the processes after a time, so that nobody waits for ever for a floor that hangs.
   *
   * @param longest from now
   * @return complete it to call that off
   */
  CompletableFuture<Void> killAfter(Duration longest) {
    CompletableFuture<Void> watchdog = new CompletableFuture<>();
    var unused =
        watchdog
            .orTimeout(longest.toMillis(), TimeUnit.MILLISECONDS)
            .whenComplete(
                (done, late) -> {
                  if (late != null) {
                    kill();
                  }
                });
    return watchdog;
  }

  /** Ends the processes; an append under way fails. */
  void kill() {
    processes.forEach(FloorProcess::close);
  }

  @Override
  public void close() throws IOException {
    kill();
    client.close();
  }
}
