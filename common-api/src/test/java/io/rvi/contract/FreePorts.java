package io.rvi.contract;

import io.rvi.spi.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;

/**
 * Allocates loopback ports for servers that bind them later, possibly more than once. The ports are
 * below the ephemeral range, so an outgoing connection cannot take a node's port while the node
 * restarts.
 *
 * <p>Each JVM reserves blocks of ports by listening on the first port of each block, so that no
 * other JVM takes the port of a node that is briefly down. This works only if every test gets its
 * ports from this class. The harness's port pool uses the same block boundaries and locks its
 * blocks in the same way.
 */
public final class FreePorts {
  /**
   * The first port to allocate. It leaves free the 16 blocks that start at port 10,000, which the
   * test of the harness's port pool needs.
   */
  private static final int FIRST = 10_512;

  private static final int BLOCK_PORTS = 32;
  private static final int EPHEMERAL_FIRST = 32_768;

  /**
   * The number of blocks to reserve. It is large enough that one test never gets the same port
   * twice.
   */
  private static final int BLOCKS_HELD = 32;

  private static final FreePorts SHARED = new FreePorts();

  private final List<ServerSocket> locks = new ArrayList<>();
  private int position;

  /** Reserves blocks, which stay reserved until {@link #release} or the end of the JVM. */
  FreePorts() {
    for (int first = FIRST; locks.size() < BLOCKS_HELD; first += BLOCK_PORTS) {
      if (first + BLOCK_PORTS > EPHEMERAL_FIRST) {
        throw new IllegalStateException("too few free blocks of loopback ports from " + FIRST);
      }
      try {
        locks.add(listen(first));
      } catch (IOException e) {
        // Taken by another JVM or program: try the next block.
      }
    }
  }

  /**
   * Returns an address whose port was free a moment ago. The port is not returned again until the
   * allocator has cycled through all its ports.
   */
  public static Endpoint next() {
    return new Endpoint("127.0.0.1", SHARED.take());
  }

  synchronized int take() {
    int ports = BLOCKS_HELD * (BLOCK_PORTS - 1);
    for (int attempt = 0; attempt < ports; attempt++) {
      int first = locks.get(position / (BLOCK_PORTS - 1)).getLocalPort();
      int port = first + 1 + position % (BLOCK_PORTS - 1);
      position = (position + 1) % ports;
      try (ServerSocket socket = listen(port)) {
        return socket.getLocalPort();
      } catch (IOException e) {
        // In use: try the next port.
      }
    }
    throw new IllegalStateException("all " + ports + " reserved loopback ports are in use");
  }

  void release() throws IOException {
    for (ServerSocket lock : locks) {
      lock.close();
    }
  }

  private static ServerSocket listen(int port) throws IOException {
    ServerSocket socket = new ServerSocket();
    try {
      socket.setReuseAddress(true);
      socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
      return socket;
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }
}
