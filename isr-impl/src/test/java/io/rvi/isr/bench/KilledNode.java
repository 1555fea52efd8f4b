package io.rvi.isr.bench;

import io.rvi.api.Consistency;
import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.contract.FreePorts;
import io.rvi.isr.IsrBackend;
import io.rvi.spi.ClientSpec;
import io.rvi.spi.Endpoint;
import io.rvi.spi.NodeSpec;
import io.rvi.spi.Service;
import io.rvi.spi.Settings;
import io.rvi.spi.StartException;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a single-node cluster in a child process that is repeatedly killed and restarted. A client
 * writes to the cluster's only partition as fast as it can. The main method is the entry point of
 * the child process, and takes {@code NAME DIRECTORY ENDPOINT ZOOKEEPER}.
 */
final class KilledNode {
  private static final NodeId ID = new NodeId(1);
  private static final int PAYLOAD_BYTES = 256 << 10;
  private static final int UNDER_WAY_MAX = 64;

  /**
   * The number of bytes written between kills. It is the size of two segments, so that there is
   * unflushed data at every kill.
   */
  private static final long BYTES_BETWEEN_KILLS = 256L << 20;

  private static final Map<String, String> SETTINGS =
      Map.of("flush", "none", "batchBytes", "1MiB", "inFlight", "8", "request.deadline", "60s");

  private final String name;
  private final Path directory;
  private final String zooKeeper;
  private final Endpoint endpoint = FreePorts.next();
  private final Semaphore room = new Semaphore(UNDER_WAY_MAX);
  private final AtomicLong failed = new AtomicLong();
  private final List<Double> seconds = new ArrayList<>();
  private final LogClient client;
  private @Nullable ReplicatedLog log;
  private @Nullable Process process;
  private long writtenBytes;

  KilledNode(String name, Path directory, String zooKeeper) throws StartException {
    this.name = name;
    this.directory = directory;
    this.zooKeeper = zooKeeper;
    this.client = new IsrBackend().connect(new ClientSpec(name, "bench", peers(endpoint), all()));
  }

  private static Map<NodeId, Endpoint> peers(Endpoint endpoint) {
    return Map.of(ID, endpoint);
  }

  private static Settings all() {
    return Settings.resolve(new IsrBackend().settings(), SETTINGS);
  }

  /** Runs the node until it is killed. */
  public static void main(String[] arguments) throws Exception {
    Endpoint listen = Endpoint.parse(arguments[2]);
    var node =
        new IsrBackend()
            .startNode(
                new NodeSpec(
                    arguments[0],
                    ID,
                    listen,
                    peers(listen),
                    Path.of(arguments[1]),
                    Map.of(Service.ZOOKEEPER, arguments[3]),
                    all()));
    System.out.println(node.status());
    while (System.in.read() >= 0) {
      // Wait until the parent process exits or kills this one.
    }
    Runtime.getRuntime().halt(1);
  }

  /**
   * Starts the process and waits until the node is ready. The first start then creates the topic.
   * Each later start appends one record and reads it back.
   *
   * @return a description of how long that took, or only the name for the first start
   */
  String start() throws Exception {
    long begun = System.nanoTime();
    Process started =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx512m",
                "-cp",
                System.getProperty("java.class.path"),
                KilledNode.class.getName(),
                name,
                directory.toString(),
                endpoint.toString(),
                zooKeeper)
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    process = started;
    BufferedReader out = started.inputReader(StandardCharsets.UTF_8);
    if (out.readLine() == null) {
      throw new IOException("the node of " + name + " ended before it was ready");
    }
    double ready = secondsSince(begun);
    ReplicatedLog opened = log;
    if (opened == null) {
      client.createTopic("t", 1, 1).get();
      log = client.open("t", 0);
      return name;
    }
    long offset = opened.append(new byte[1]).get().offset();
    if (opened.read(offset, 1, Consistency.LINEARIZABLE).get().records().isEmpty()) {
      throw new IllegalStateException("nothing at offset " + offset);
    }
    double serves = secondsSince(begun);
    seconds.add(serves);
    return String.format(
        Locale.ROOT,
        "%5s, %.2f GiB: node ready after %.2f s, serves after %.2f s",
        name,
        writtenBytes / (double) (1 << 30),
        ready,
        serves);
  }

  private static double secondsSince(long begun) {
    return (System.nanoTime() - begun) / 1e9;
  }

  /** Writes this many bytes, without waiting for the last acknowledgements. */
  void write(long bytes) throws InterruptedException {
    ReplicatedLog opened = Objects.requireNonNull(log);
    byte[] payload = new byte[PAYLOAD_BYTES];
    for (long written = 0; written < bytes; written += PAYLOAD_BYTES) {
      room.acquire();
      var unused =
          opened
              .append(payload)
              .whenComplete(
                  (appended, failure) -> {
                    failed.addAndGet(failure == null ? 0 : 1);
                    room.release();
                  });
    }
    writtenBytes += bytes;
    if (failed.get() > 0) {
      throw new IllegalStateException(failed + " appends failed");
    }
  }

  /** Kills the process while appends are in flight. */
  void killAmidWrites() throws InterruptedException {
    write(BYTES_BETWEEN_KILLS);
    kill();
  }

  private void kill() throws InterruptedException {
    if (process != null) {
      process.destroyForcibly().waitFor();
    }
  }

  long writtenBytes() {
    return writtenBytes;
  }

  /**
   * Describes the median and range of this node's start times, and the ratio of its median to that
   * of {@code first}.
   */
  String summary(KilledNode first) {
    List<Double> sorted = seconds.stream().sorted().toList();
    return String.format(
        Locale.ROOT,
        "%5s: serves after %.2f s (median of %d, %.2f to %.2f), x%.2f of %s",
        name,
        median(),
        sorted.size(),
        sorted.get(0),
        sorted.get(sorted.size() - 1),
        median() / first.median(),
        first.name);
  }

  private double median() {
    List<Double> sorted = seconds.stream().sorted().toList();
    return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
  }

  void close() throws Exception {
    kill();
    client.close();
    if (Files.exists(directory)) {
      try (Stream<Path> tree = Files.walk(directory)) {
        for (Path path : tree.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(path);
        }
      }
    }
  }
}
