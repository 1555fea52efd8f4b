package io.rvi.bench.baseline;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;

/**
 * A blocking TCP connection with Nagle's algorithm disabled. Records of one size flow downstream,
 * without framing. Each acknowledgement is the total number of records stored, in eight bytes.
 */
final class BaselineSocket implements AutoCloseable {
  /** The size of a node's receive buffer, which need not hold a whole record. */
  static final int READ_MAX = 1 << 20;

  private final SocketChannel channel;

  private BaselineSocket(SocketChannel channel) throws IOException {
    channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
    this.channel = channel;
  }

  /** Listens on a free port, prints the port on standard output, and accepts one connection. */
  static BaselineSocket acceptOne(String address) throws IOException {
    try (ServerSocketChannel server =
        ServerSocketChannel.open().bind(new InetSocketAddress(address, 0))) {
      int port = ((InetSocketAddress) server.getLocalAddress()).getPort();
      System.out.println(BaselineMain.READY + port);
      return new BaselineSocket(server.accept());
    }
  }

  /** Connects to {@code host:port}. */
  static BaselineSocket connect(String endpoint) throws IOException {
    int colon = endpoint.lastIndexOf(':');
    int port = Integer.parseInt(endpoint.substring(colon + 1));
    return new BaselineSocket(
        SocketChannel.open(new InetSocketAddress(endpoint.substring(0, colon), port)));
  }

  /** Makes the connection non-blocking; use only the key's channel afterwards. */
  SelectionKey register(Selector selector) throws IOException {
    return channel.configureBlocking(false).register(selector, SelectionKey.OP_READ);
  }

  /** Writes all remaining bytes of the buffer. */
  void write(ByteBuffer bytes) throws IOException {
    while (bytes.hasRemaining()) {
      channel.write(bytes);
    }
  }

  /** Reads until the buffer is full. */
  void fill(ByteBuffer bytes) throws IOException {
    while (bytes.hasRemaining()) {
      read(bytes);
    }
  }

  /** Waits for at least one byte, and returns how many it has read. */
  int read(ByteBuffer bytes) throws IOException {
    int length = channel.read(bytes);
    if (length < 0) {
      throw new EOFException("the baseline's peer closed the connection");
    }
    return length;
  }

  /** Whether a read would return without waiting. */
  boolean hasInput() throws IOException {
    return channel.socket().getInputStream().available() > 0;
  }

  /** Returns an acknowledgement, unless it does not advance or covers unsent records. */
  static long checkedAck(long ack, long previous, long sent) throws IOException {
    if (ack <= previous || ack > sent) {
      throw new IOException(
          "the baseline acknowledged %d records after %d, of %d sent"
              .formatted(ack, previous, sent));
    }
    return ack;
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
