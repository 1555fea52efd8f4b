package io.rvi.bench.baseline;

import io.rvi.bench.history.Payloads;
import io.rvi.bench.host.Child;
import io.rvi.bench.host.Place;
import io.rvi.bench.host.SimulatedDisk;
import io.rvi.spi.Endpoint;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** A running baseline: its processes, and the client's connection to the leader. */
final class BaselineChain implements AutoCloseable {
  /** The idle check's polling interval, which spans several ticks of CPU time accounting. */
  private static final long IDLE_MS = 40;

  private static final int IDLE_POLLS_MAX = 100;

  private static final long PAYLOAD_SEED = 1;

  /** How long a baseline may stall before it is killed. No healthy machine stalls this long. */
  static final Duration STALL_MAX = Duration.ofSeconds(30);

  /**
   * The nodes' JVM flags. A node allocates almost nothing, so a small heap is enough. With these
   * thresholds, C2 compiles a node's code within 1,500 records.
   */
  private static final List<String> JVM_FLAGS =
      List.of(
          "-XX:+UseSerialGC",
          "-XX:-UsePerfData",
          "-Xmx32m",
          "-XX:Tier4InvocationThreshold=1000",
          "-XX:Tier4CompileThreshold=1000");

  // The followers' processes, followed by the leader's.
  private final List<Child> processes = new ArrayList<>();
  private final SimulatedDisk disk;
  private final Payloads payloads;
  private final ByteBuffer record;
  private final ByteBuffer answer = ByteBuffer.allocateDirect(Long.BYTES);
  private final BaselineSocket client;
  private volatile byte spared;

  /** Counts records: {@code received <= acknowledged <= sent}. */
  private final AtomicLong sent = new AtomicLong();

  private long acknowledged;
  private long received;

  private BaselineChain(
      BaselineSpec spec, List<Place> places, SimulatedDisk disk, RunningBaseline.Route route)
      throws IOException {
    this.disk = disk;
    // Use the same records as the backends, so that a compressing file system favors neither.
    this.payloads = new Payloads(spec.recordBytes(), PAYLOAD_SEED);
    this.record = ByteBuffer.allocateDirect(spec.recordBytes());
    try {
      this.client = launch(spec, places, route);
    } catch (IOException | RuntimeException e) {
      kill();
      throw e;
    }
  }

  /**
   * Starts the processes of a baseline and connects to its leader.
   *
   * @param places the locations to which nodes are assigned round-robin, starting with the leader
   * @throws IOException naming the process that failed; nothing is left running
   */
  static BaselineChain start(
      BaselineSpec spec, List<Place> places, SimulatedDisk disk, RunningBaseline.Route route)
      throws IOException {
    return new BaselineChain(spec, places, disk, route);
  }

  private BaselineSocket launch(BaselineSpec spec, List<Place> places, RunningBaseline.Route route)
      throws IOException {
    for (int i = 1; i < spec.replicas(); i++) {
      launch(spec, places.get(i % places.size()), List.of());
    }
    List<String> more = new ArrayList<>();
    if (spec.replicas() > 1) {
      more.add(Integer.toString(spec.acks()));
    }
    for (int i = 1; i < spec.replicas(); i++) {
      more.add(endpoint(processes.get(i - 1), places.get(i % places.size()), route));
    }
    launch(spec, places.get(0), more);
    return BaselineSocket.connect(
        endpoint(processes.get(spec.replicas() - 1), places.get(0), route));
  }

  private void launch(BaselineSpec spec, Place place, List<String> more) throws IOException {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                Integer.toString(spec.recordBytes()),
                Boolean.toString(spec.syncs()),
                // The node unlinks this file as soon as it has opened it.
                place.directory().resolve("floor-" + UUID.randomUUID()).toString(),
                place.address()));
    arguments.addAll(more);
    List<String> flags = new ArrayList<>(JVM_FLAGS);
    flags.addAll(disk.jvmFlags());
    flags.add("-XX:ErrorFile=" + place.directory().resolve("floor-%p.crash"));
    processes.add(place.host().startJvm(flags, BaselineMain.class.getName(), arguments));
  }

  private static String endpoint(Child node, Place place, RunningBaseline.Route route)
      throws IOException {
    int port = Integer.parseInt(node.awaitLine(BaselineMain.READY));
    return route.to(place.host(), new Endpoint(place.address(), port)).toString();
  }

  List<Child> followers() {
    return List.copyOf(processes.subList(0, processes.size() - 1));
  }

  /**
   * Waits, for a limited time, until no node is using CPU time. Without load, only JIT compilation
   * uses CPU time, so idle nodes have finished compiling.
   */
  void awaitIdle() throws InterruptedException {
    for (int poll = 0; poll < IDLE_POLLS_MAX; poll++) {
      long before = cpuTimeNs();
      Thread.sleep(IDLE_MS);
      if (cpuTimeNs() == before) {
        return;
      }
    }
  }

  private long cpuTimeNs() {
    return processes.stream().mapToLong(Child::cpuTimeNs).sum();
  }

  /** Sends one payload through the chain and waits for its acknowledgement. */
  void append() throws IOException {
    send();
    receive();
  }

  /** Sends the next payload. Only one thread may send. */
  void send() throws IOException {
    client.write(record.clear().put(0, payloads.stamped(sent.getAndIncrement())).put(0, spared));
  }

  /** Waits for the oldest outstanding acknowledgement. Only one thread may receive. */
  void receive() throws IOException {
    if (received == acknowledged) {
      client.fill(answer.clear());
      acknowledged = BaselineSocket.checkedAck(answer.getLong(0), acknowledged, sent.get());
    }
    received++;
  }

  /**
   * Guards against a hang by killing the baseline after the given time, unless the caller completes
   * the returned future first.
   */
  CompletableFuture<Void> killAfter(Duration longest) {
    CompletableFuture<Void> watchdog = new CompletableFuture<>();
    var unused =
        watchdog
            .orTimeout(longest.toMillis(), TimeUnit.MILLISECONDS)
            .whenComplete(
                (done, late) -> {
                  if (late != null) {
                    abort();
                  }
                });
    return watchdog;
  }

  /** Kills the processes, which fails any append in flight. */
  private void kill() {
    processes.forEach(Child::close);
  }

  @Override
  public void close() throws IOException {
    try (client) {
      kill();
    }
  }

  /**
   * Kills the processes and also closes the socket, because an unreachable host can neither kill
   * its nodes nor close its end of the connection.
   */
  private void abort() {
    try {
      close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Reduces the number of followers that the leader waits for. From now on, it is the number in the
   * spec minus {@code followers}.
   */
  void spare(int followers) {
    spared = (byte) followers;
  }
}
