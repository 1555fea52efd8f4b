package io.rvi.bench.host;

import com.sun.management.OperatingSystemMXBean;
import io.rvi.bench.os.Linux;
import io.rvi.bench.os.Posix;
import io.rvi.bench.os.ThreadTimes;
import io.rvi.spi.Endpoint;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The local machine. An instance needs to be closed only if a port has been reserved through it.
 */
public final class LocalHost implements Host, AutoCloseable {
  private final InetAddress address;
  private final @Nullable Firewall firewall;
  private final PortPool ports;

  /** Creates a host whose servers listen on the loopback address. */
  public LocalHost() {
    this(InetAddress.getLoopbackAddress(), null);
  }

  /**
   * Creates a host whose servers listen on the given address. If a firewall is given, it drops a
   * link's packets while the link's proxy simulates total packet loss.
   */
  public LocalHost(InetAddress address, @Nullable Firewall firewall) {
    this.address = address;
    this.firewall = firewall;
    this.ports = new PortPool(new SplittableRandom(), address);
  }

  /** Returns a directory on this host as a {@link Place}. */
  public Place place(Path directory) {
    return new Place(this, address.getHostAddress(), directory);
  }

  @Override
  public Endpoint takePort() throws StartException {
    return ports.take();
  }

  @Override
  public Relays relays(long seed) {
    return new LocalRelays(seed, ports, firewall);
  }

  @Override
  public Child startJvm(List<String> flags, String mainClass, List<String> arguments)
      throws IOException {
    return new LocalChild(flags, mainClass, arguments);
  }

  @Override
  public Host.Kernel kernel() {
    try {
      Optional<Path> bootId = Linux.file("/proc/sys/kernel/random/boot_id");
      String id =
          bootId.isPresent() ? Files.readAllLines(bootId.get()).get(0) : address.getHostAddress();
      return new Host.Kernel(
          id,
          Runtime.getRuntime().availableProcessors(),
          ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public boolean exists(long pid) {
    return ProcessHandle.of(pid).isPresent();
  }

  @Override
  public boolean isStopped(long pid) {
    return Posix.isStopped(pid);
  }

  @Override
  public Optional<ThreadTimes> threadTimes(long pid) {
    return ThreadTimes.of(pid);
  }

  @Override
  public void createDirectories(Path directory) throws IOException {
    Files.createDirectories(directory);
  }

  @Override
  public void write(Path file, String text) throws IOException {
    Files.writeString(file, text);
  }

  @Override
  public long size(Path file) {
    return Files.exists(file) ? file.toFile().length() : -1;
  }

  @Override
  public byte[] read(Path file, long from, int bytesMax) throws IOException {
    try (FileChannel channel = FileChannel.open(file)) {
      return Channels.newInputStream(channel.position(from)).readNBytes(bytesMax);
    }
  }

  @Override
  public boolean isEmpty(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.findAny().isEmpty();
    }
  }

  @Override
  public List<Host.StoredFile> list(Path directory) throws IOException {
    return DataFiles.list(directory);
  }

  @Override
  public void writeBack(Path directory) throws IOException {
    DataFiles.writeBack(directory.toFile());
  }

  @Override
  public void deleteTree(Path directory) throws IOException {
    DataFiles.deleteTree(directory);
  }

  /** Releases the host's ports. */
  @Override
  public void close() {
    ports.close();
  }
}
