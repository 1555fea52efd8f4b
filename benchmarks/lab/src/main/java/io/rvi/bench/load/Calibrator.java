package io.rvi.bench.load;

import io.rvi.bench.host.SimulatedDisk;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import org.HdrHistogram.Histogram;

/** Measures a {@link Calibration}, one part at a time. The machine should be idle. */
public final class Calibrator {
  private static final long HICCUP_SLEEP_NS = 1_000_000;
  private static final int TIMER_STEPS = 1_000;

  /** The maximum number of samples. More samples would not improve the estimate. */
  private static final int SAMPLES_MAX = 20_000;

  private static final int SOCKET_WAIT_MS = 2_000;

  private final Path directory;
  private final int recordBytes;
  private final Duration each;
  private final SimulatedDisk disk;

  /**
   * Creates a calibrator.
   *
   * @param directory an existing directory on the disk to measure
   * @param recordBytes the record size, 1 or more
   * @param each the duration of each timed measurement (fsync, round trips and late wake-ups); a
   *     single slow fsync may exceed it
   */
  public Calibrator(Path directory, int recordBytes, Duration each) {
    this(directory, recordBytes, each, SimulatedDisk.NONE);
  }

  /**
   * Creates a calibrator that measures the fsync times that a server would see on the given
   * simulated disk.
   */
  public Calibrator(Path directory, int recordBytes, Duration each, SimulatedDisk disk) {
    this.disk = disk;
    this.directory = directory;
    this.recordBytes = recordBytes;
    this.each = each;
  }

  /**
   * Measures everything except the harness's own latency, and leaves no file behind.
   *
   * @throws IOException when the directory or loopback cannot be used
   */
  public Calibration measure() throws IOException, InterruptedException {
    return new Calibration(
        Calibration.Sample.of(fsync()),
        Calibration.Sample.of(loopback()),
        Calibration.Sample.of(hiccups()),
        timerGrainNs(),
        null);
  }

  /** Measures only round trips, over a connection whose peer echoes what it receives. */
  public Calibration.Sample measureRoundTrips(Socket connection) throws IOException {
    return Calibration.Sample.of(roundTrips(connection));
  }

  private Histogram fsync() throws IOException {
    Path file = Files.createTempFile(directory, "calibration", ".tmp");
    Histogram histogram = Histograms.empty();
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      if (!disk.jvmFlags().isEmpty()) {
        disk.measure(file, recordBytes).forEach(histogram::recordValue);
        return histogram;
      }
      ByteBuffer record = ByteBuffer.allocate(recordBytes);
      // Only this sync stores metadata, so the others take one flush, like those of the baseline.
      writeAndSync(channel, record);
      long endNs = System.nanoTime() + each.toNanos();
      do {
        long fromNs = System.nanoTime();
        writeAndSync(channel, record);
        histogram.recordValue(System.nanoTime() - fromNs);
      } while (System.nanoTime() < endNs && histogram.getTotalCount() < SAMPLES_MAX);
    } finally {
      Files.delete(file);
    }
    return histogram;
  }

  private static void writeAndSync(FileChannel channel, ByteBuffer record) throws IOException {
    record.clear();
    while (record.hasRemaining()) {
      channel.write(record, record.position());
    }
    channel.force(false);
  }

  private Histogram loopback() throws IOException, InterruptedException {
    InetAddress here = InetAddress.getLoopbackAddress();
    try (ServerSocket server = new ServerSocket(0, 1, here);
        Socket client = new Socket(here, server.getLocalPort());
        Socket served = server.accept()) {
      for (Socket socket : new Socket[] {client, served}) {
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(SOCKET_WAIT_MS);
      }
      Thread echo = new Thread(() -> echo(served), "calibration-echo");
      echo.setDaemon(true);
      echo.start();
      Histogram histogram = roundTrips(client);
      client.shutdownOutput(); // Stops the echo thread.
      echo.join(SOCKET_WAIT_MS);
      return histogram;
    }
  }

  private Histogram roundTrips(Socket client) throws IOException {
    Histogram histogram = Histograms.empty();
    byte[] record = new byte[recordBytes];
    DataInputStream in = new DataInputStream(client.getInputStream());
    OutputStream out = client.getOutputStream();
    long beginNs = System.nanoTime();
    long countFromNs = beginNs + each.toNanos() / 3; // The first third is warm-up.
    long endNs = beginNs + each.toNanos();
    do {
      long fromNs = System.nanoTime();
      out.write(record);
      in.readFully(record);
      if (fromNs >= countFromNs || System.nanoTime() >= endNs) {
        histogram.recordValue(System.nanoTime() - fromNs);
      }
    } while (System.nanoTime() < endNs && histogram.getTotalCount() < SAMPLES_MAX);
    return histogram;
  }

  private void echo(Socket served) {
    byte[] record = new byte[recordBytes];
    try {
      DataInputStream in = new DataInputStream(served.getInputStream());
      while (true) {
        in.readFully(record);
        served.getOutputStream().write(record);
      }
    } catch (IOException e) {
      // Either the client has finished measuring, or it will report the failure itself.
      return;
    }
  }

  private Histogram hiccups() throws InterruptedException {
    Histogram histogram = Histograms.empty();
    LoadClock clock = LoadClock.system();
    long endNs = clock.nowNs() + each.toNanos();
    do {
      long dueNs = clock.nowNs() + HICCUP_SLEEP_NS;
      clock.parkUntil(dueNs);
      histogram.recordValue(clock.nowNs() - dueNs);
    } while (clock.nowNs() < endNs);
    return histogram;
  }

  private static long timerGrainNs() {
    long least = Long.MAX_VALUE;
    long before = System.nanoTime();
    for (int seen = 0; seen < TIMER_STEPS; ) {
      long now = System.nanoTime();
      if (now > before) {
        least = Math.min(least, now - before);
        before = now;
        seen++;
      }
    }
    return least;
  }
}
