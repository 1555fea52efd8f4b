package io.rvi.bench.load.floor;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;

/**
 * A baseline node that receives records, forwards them to its followers and writes them. It
 * acknowledges each record once enough followers have acknowledged it. The required number of
 * followers is the only difference between waiting for a majority and waiting for all replicas. The
 * node never blocks on a socket, so neither a round trip nor a stalled follower delays the next
 * record.
 */
final class BaselineNode {
  /**
   * The maximum number of records in a group commit. Without a limit, a continuous stream of
   * records would never be acknowledged.
   */
  private static final int GROUP_MAX = 1_024;

  /** Masks out a message's first byte, which is not part of its sequence number. */
  private static final long NUMBER_MASK = -1L >>> Byte.SIZE;

  private final ByteBuffer record;
  private final BaselineFile file;
  private final int acks;
  private final int recordsPerSync;
  private final List<Peer> followers = new ArrayList<>();
  private long committed;

  BaselineNode(int recordBytes, BaselineFile file, int acks, boolean groupCommit) {
    this.record = ByteBuffer.allocateDirect(recordBytes);
    this.file = file;
    this.acks = acks;
    this.recordsPerSync = groupCommit ? GROUP_MAX : 1;
  }

  /** Serves one upstream connection until any peer disconnects. */
  void run(String address, List<String> endpoints) throws IOException {
    try (Selector selector = Selector.open()) {
      for (String endpoint : endpoints) {
        followers.add(
            new Peer(
                BaselineSocket.connect(endpoint).register(selector),
                ByteBuffer.allocateDirect(Long.BYTES),
                record.slice(Long.BYTES, record.capacity() - Long.BYTES)));
      }
      Peer upstream =
          new Peer(
              BaselineSocket.acceptOne(address).register(selector), record, record.slice(0, 0));
      while (true) {
        poll(selector, upstream);
      }
    } catch (EOFException e) {
      // A peer has disconnected. Either the run is over, or the client detects the failure when its
      // connection closes.
      return;
    }
  }

  private void poll(Selector selector, Peer upstream) throws IOException {
    selector.select();
    if (selector.selectedKeys().remove(upstream.key)) {
      replicate(upstream);
    }
    for (Peer follower : followers) {
      if (selector.selectedKeys().remove(follower.key)) {
        follower.sendUpTo(upstream.received);
        boolean more = follower.receive();
        while (more && follower.received < upstream.received) {
          more = follower.receive();
        }
      }
    }
    int needed = acks - upstream.spared;
    while (committed < upstream.received && acksOf(committed) >= needed) {
      committed++;
    }
    upstream.sendUpTo(committed);
  }

  private void replicate(Peer upstream) throws IOException {
    int written = 0;
    while (written < recordsPerSync && upstream.receive()) {
      // Forward first, so that the followers write and fsync in parallel with this node.
      for (Peer follower : followers) {
        follower.sendUpTo(upstream.received);
      }
      file.write(record.flip());
      written++;
    }
    if (written > 0) {
      file.sync();
    }
  }

  private int acksOf(long number) {
    int count = 0;
    for (Peer follower : followers) {
      count += follower.received > number ? 1 : 0;
    }
    return count;
  }

  /**
   * A connection that carries fixed-size, numbered messages. Messages differ only in their sequence
   * number, so a backlog is just a count and takes no memory.
   */
  private static final class Peer {
    private final SelectionKey key;
    private final SocketChannel channel;
    private final ByteBuffer in;
    private final ByteBuffer header = ByteBuffer.allocateDirect(Long.BYTES);
    private final ByteBuffer body;
    private final ByteBuffer[] out;
    private long sent;
    private long received;

    /**
     * The number of follower acknowledgements to subtract from the required number. It comes from
     * the first byte of this peer's latest message.
     */
    private int spared;

    Peer(SelectionKey key, ByteBuffer in, ByteBuffer body) {
      this.key = key;
      this.channel = (SocketChannel) key.channel();
      this.in = in;
      this.body = body;
      this.out = new ByteBuffer[] {header, body};
    }

    /** Reads the available bytes, and returns whether they completed a message. */
    boolean receive() throws IOException {
      if (channel.read(in.hasRemaining() ? in : in.clear()) < 0) {
        throw new EOFException("a peer disconnected");
      }
      if (in.hasRemaining()) {
        return false;
      }
      spared = in.get(0);
      if ((in.getLong(0) & NUMBER_MASK) != received) {
        throw new IOException("received message " + in.getLong(0) + " instead of " + received);
      }
      received++;
      return true;
    }

    /** Sends until {@code count} messages have been sent in total or the socket buffer is full. */
    void sendUpTo(long count) throws IOException {
      while (sent < count) {
        channel.write(out);
        if (header.hasRemaining() || body.hasRemaining()) {
          break;
        }
        header.clear().putLong(0, ++sent);
        body.clear();
      }
      key.interestOps(SelectionKey.OP_READ | (sent < count ? SelectionKey.OP_WRITE : 0));
    }
  }
}
