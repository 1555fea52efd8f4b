package io.rvi.contract;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Random;

/**
 * Allocates free loopback ports. They are below the ephemeral range, so an outgoing connection
 * cannot take a node's port while the node restarts.
 *
 * <p>Each JVM reserves a block of ports by listening on the first one, so that tests in another JVM
 * never take the port of a node that is briefly down. Ports are allocated round-robin within the
 * block.
 */
final class FreePorts {
  private static final int FIRST = 10_500;
  private static final int BLOCK_PORTS = 500;
  private static final int BLOCKS = 42;

  private static final ServerSocket LOCK = lockBlock();

  private static int last = LOCK.getLocalPort();

  private FreePorts() {}

  /** Returns a port that was just free. It is not reused until the allocation wraps around. */
  static synchronized int next() {
    for (int attempt = 1; attempt < BLOCK_PORTS; attempt++) {
      last = last + 1 < LOCK.getLocalPort() + BLOCK_PORTS ? last + 1 : LOCK.getLocalPort() + 1;
      try (ServerSocket socket = listen(last)) {
        return socket.getLocalPort();
      } catch (IOException e) {
        // In use: try the next port.
      }
    }
    throw new IllegalStateException("no free loopback port near " + LOCK.getLocalPort());
  }

  private static ServerSocket lockBlock() {
    int start = new Random().nextInt(BLOCKS);
    for (int i = 0; i < BLOCKS; i++) {
      try {
        return listen(FIRST + (start + i) % BLOCKS * BLOCK_PORTS);
      } catch (IOException e) {
        // Taken by another JVM or program: try the next block.
      }
    }
    throw new IllegalStateException("no free block of loopback ports from " + FIRST);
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
