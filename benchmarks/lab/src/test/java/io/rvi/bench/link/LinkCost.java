package io.rvi.bench.link;

import io.rvi.contract.FreePorts;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/**
 * Measures the proxies' CPU time for each forwarded message, and the round trip that they give. As
 * a leader does with two followers, it sends each message over two links at once, at a fixed rate.
 * An echo server returns it, so a round trip is two forwarded messages.
 *
 * <p>The arguments are the seconds for each setting, and then the settings. A setting is the round
 * trip in microseconds and the round trips per second, as in {@code 3 300:200 1500:4000}. The
 * property {@code subtractedUs} takes the value that a bundle's {@code linkOverhead} has. Run this
 * class manually.
 */
public final class LinkCost {
  private static final int LINKS = 2;
  private static final int BYTES = 2_048;
  private static final Duration WARM_UP = Duration.ofSeconds(4);

  private final List<Link> links = new ArrayList<>();
  private final List<Socket> sockets = new ArrayList<>();
  private final Recorder trips = new Recorder(3);

  private LinkCost() {}

  /** Runs the measurement. */
  public static void main(String[] arguments) throws Exception {
    OwnDelay.set(Duration.ofNanos(500 * Long.getLong("subtractedUs", 0)));
    try (EchoServer echo = new EchoServer();
        Network network = new Network(1)) {
      LinkCost cost = new LinkCost();
      for (int i = 0; i < LINKS; i++) {
        cost.add(network.link("measured", FreePorts.next(), echo.endpoint()));
      }
      cost.load(300, 10_000, WARM_UP);
      Duration length = Duration.ofSeconds(Long.parseLong(arguments[0]));
      for (String setting : List.of(arguments).subList(1, arguments.length)) {
        String[] parts = setting.split(":", 2);
        cost.report(Long.parseLong(parts[0]), Integer.parseInt(parts[1]), length);
      }
    }
  }

  private void add(Link link) throws IOException {
    Socket socket = EchoServer.dial(link.listen());
    links.add(link);
    sockets.add(socket);
    Thread reader = new Thread(() -> receive(socket));
    reader.setDaemon(true);
    reader.start();
  }

  private void report(long tripUs, int rate, Duration length) throws Exception {
    long beforeNs = proxyCpuNs();
    Histogram seen = load(tripUs, rate, length);
    System.out.printf(
        "asked %5d us at %4d/s: p50 %7.0f us, p99 %7.0f us, CPU %5.1f us a message%n",
        tripUs,
        rate,
        seen.getValueAtPercentile(50) / 1e3,
        seen.getValueAtPercentile(99) / 1e3,
        (proxyCpuNs() - beforeNs) / 2e3 / seen.getTotalCount());
  }

  private Histogram load(long tripUs, int rate, Duration length) throws Exception {
    for (Link link : links) {
      for (Direction direction : Direction.values()) {
        link.shape(direction, LinkShape.delayed(new Delay.Constant(tripUs * 500)));
      }
    }
    ByteBuffer message = ByteBuffer.allocate(BYTES);
    long gapNs = LINKS * 1_000_000_000L / rate;
    long rounds = length.toNanos() / gapNs;
    long startNs = System.nanoTime();
    for (long round = 0; round < rounds; round++) {
      LockSupport.parkNanos(startNs + round * gapNs - System.nanoTime());
      for (Socket socket : sockets) {
        socket.getOutputStream().write(message.putLong(0, System.nanoTime()).array());
      }
    }
    Histogram seen = new Histogram(3);
    while (seen.getTotalCount() < rounds * LINKS) {
      Thread.sleep(10);
      seen.add(trips.getIntervalHistogram());
    }
    return seen;
  }

  private void receive(Socket socket) {
    ByteBuffer message = ByteBuffer.allocate(BYTES);
    try {
      socket.setSoTimeout(0);
      while (socket.getInputStream().readNBytes(message.array(), 0, BYTES) == BYTES) {
        trips.recordValue(System.nanoTime() - message.getLong(0));
      }
    } catch (IOException closed) {
      // The network resets its connections at the end.
    }
  }

  private static long proxyCpuNs() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().startsWith("lab-link"))
        .mapToLong(thread -> ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.getId()))
        .sum();
  }
}
