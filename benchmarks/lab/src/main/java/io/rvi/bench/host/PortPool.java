package io.rvi.bench.host;

import io.rvi.bench.os.LabException;
import io.rvi.bench.os.Linux;
import io.rvi.spi.Endpoint;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Reserves ports on one address for servers that bind them later, possibly many times.
 *
 * <p>Ports are reserved in blocks. The pool keeps the first port of each block open as a lock, so
 * two runs on one host never share a block, and a restarted node finds its port free. The kernel
 * releases the lock if this process dies.
 *
 * <p>Blocks lie outside the host's ephemeral range, in which any outgoing connection could take a
 * port at any time. The pool uses that range only if there is no room outside it.
 */
public final class PortPool implements AutoCloseable {
  /**
   * The number of ports in a block. A block is large enough for a cluster, but small enough that it
   * rarely includes a port that is in use.
   */
  private static final int BLOCK_PORTS = 32;

  private static final int LOWEST = 10_000;
  private static final int HIGHEST = 65_535;
  private static final int ATTEMPTS_MAX = 500;
  private static final int RANGE_TEXT_BYTES_MAX = 64;
  private static final String EPHEMERAL_RANGE = "/proc/sys/net/ipv4/ip_local_port_range";

  private final RandomGenerator random;
  private final InetAddress address;
  private final Optional<Path> rangeFile;
  private final List<ServerSocket> locks = new ArrayList<>();
  private int next;
  private int end;

  /** Creates a pool of loopback ports. */
  public PortPool(RandomGenerator random) {
    this(random, InetAddress.getLoopbackAddress());
  }

  PortPool(RandomGenerator random, InetAddress address) {
    this(random, address, Linux.file(EPHEMERAL_RANGE));
  }

  PortPool(RandomGenerator random, InetAddress address, Optional<Path> rangeFile) {
    this.rangeFile = rangeFile;
    this.random = random;
    this.address = address;
  }

  /**
   * Returns an endpoint with a free port.
   *
   * @throws StartException if no free block is found
   */
  public synchronized Endpoint take() throws StartException {
    for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      if (next >= end) {
        takeBlock();
      }
      int port = next++;
      if (next <= end && isFree(port)) {
        return new Endpoint(address.getHostAddress(), port);
      }
    }
    throw exhausted();
  }

  /** Whether this machine's ephemeral range leaves no block outside it. */
  public static boolean mustUseEphemeralPorts() throws IOException {
    return blocksOutside(ephemeralRange(Linux.file(EPHEMERAL_RANGE))).length == 0;
  }

  private static IntStream blocks() {
    return IntStream.range(0, (HIGHEST - LOWEST) / BLOCK_PORTS).map(i -> LOWEST + i * BLOCK_PORTS);
  }

  private static int[] blocksOutside(int[] range) {
    return blocks().filter(first -> first + BLOCK_PORTS <= range[0] || first > range[1]).toArray();
  }

  private void takeBlock() throws StartException {
    int[] outside;
    try {
      outside = blocksOutside(ephemeralRange(rangeFile));
    } catch (IOException e) {
      throw new StartException(StartException.Kind.MACHINE, String.valueOf(e.getMessage()), e);
    }
    if (!takeOneOf(outside) && !takeOneOf(blocks().toArray())) {
      throw exhausted();
    }
  }

  private boolean takeOneOf(int[] blocks) {
    for (int attempt = 0; blocks.length > 0 && attempt < ATTEMPTS_MAX; attempt++) {
      int first = blocks[random.nextInt(blocks.length)];
      if (lock(first)) {
        next = first + 1;
        end = first + BLOCK_PORTS;
        return true;
      }
    }
    return false;
  }

  private StartException exhausted() {
    return new StartException(
        StartException.Kind.MACHINE,
        "no port of "
            + address.getHostAddress()
            + " from "
            + LOWEST
            + " up could be bound; check that its interface is up, and stop what holds the ports",
        null);
  }

  private boolean lock(int port) {
    try {
      // This constructor closes the socket if it cannot bind it.
      locks.add(new ServerSocket(port, 1, address));
      return true;
    } catch (IOException taken) {
      return false;
    }
  }

  /**
   * Tests whether a port is free by binding it without listening. If another thread is starting a
   * child process, that process briefly keeps a copy of the socket after it is closed here. A copy
   * of a listening socket would block the port.
   */
  private boolean isFree(int port) {
    try (Socket socket = new Socket()) {
      socket.setReuseAddress(true);
      socket.bind(new InetSocketAddress(address, port));
      return true;
    } catch (IOException taken) {
      return false;
    }
  }

  private static int[] ephemeralRange(Optional<Path> range) throws IOException {
    if (range.isEmpty()) {
      // Outside Linux, assume the range that IANA recommends and macOS uses.
      return new int[] {49_152, 65_535};
    }
    // Use a single read: the kernel returns data only for the first read of this file, and
    // Files.readString starts by reading one byte.
    byte[] text = new byte[RANGE_TEXT_BYTES_MAX];
    try (InputStream in = Files.newInputStream(range.get())) {
      int length = Math.max(0, in.read(text));
      String[] bounds =
          new String(text, 0, length, StandardCharsets.US_ASCII).strip().split("\\s+", -1);
      return new int[] {Integer.parseInt(bounds[0]), Integer.parseInt(bounds[1])};
    } catch (IOException | NumberFormatException | ArrayIndexOutOfBoundsException e) {
      throw new IOException(
          "cannot read the ephemeral port range from " + EPHEMERAL_RANGE + ": " + e, e);
    }
  }

  /** Releases all blocks. */
  @Override
  public synchronized void close() {
    for (ServerSocket lock : locks) {
      try {
        lock.close();
      } catch (IOException e) {
        throw new LabException("cannot release port lock " + lock, e);
      }
    }
    locks.clear();
    next = end;
  }
}
