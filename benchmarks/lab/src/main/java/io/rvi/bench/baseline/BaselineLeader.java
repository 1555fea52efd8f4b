package io.rvi.bench.baseline;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;

/**
 * A baseline's leader. It forwards records to its followers, writes them, and acknowledges those
 * that it and enough followers have stored. The required number of followers is the only difference
 * between waiting for a majority and waiting for all replicas.
 *
 * <p>To be a lower bound, it must never make a record wait for an earlier one. Its thread therefore
 * blocks on neither a socket nor an fsync, and it handles all records that have arrived in one
 * system call.
 */
final class BaselineLeader {
  private final int recordBytes;
  private final BaselineStorage file;
  private final int acks;
  private final List<Follower> followers = new ArrayList<>();

  /** The bytes of the latest read. Its limit is the length of the longest read so far. */
  private final ByteBuffer payload = ByteBuffer.allocateDirect(BaselineSocket.READ_MAX).limit(0);

  private final ByteBuffer answer = ByteBuffer.allocateDirect(Long.BYTES).limit(0);
  private long receivedBytes;

  /** Counts records: {@code answered <= committed <= receivedBytes / recordBytes}. */
  private long committed;

  private long answered;

  /** How many of {@code acks} the client waives. It is the first byte of the latest record. */
  private int spared;

  BaselineLeader(int recordBytes, BaselineStorage file, int acks) {
    this.recordBytes = recordBytes;
    this.file = file;
    this.acks = acks;
  }

  /** Serves one client until any peer disconnects. */
  void run(BaselineSocket upstream, List<BaselineSocket> downstream) throws IOException {
    try (Selector selector = Selector.open()) {
      for (BaselineSocket socket : downstream) {
        followers.add(new Follower(socket.register(selector)));
      }
      SelectionKey client = upstream.register(selector);
      BackgroundSync sync = BackgroundSync.start(file, selector::wakeup);
      while (true) {
        selector.select();
        if (selector.selectedKeys().remove(client) && client.isReadable()) {
          replicate(client, sync);
        }
        for (Follower follower : followers) {
          if (selector.selectedKeys().remove(follower.key)) {
            follower.forward();
            follower.readAcks();
          }
        }
        commit(sync.stored());
        answer(client);
      }
    } catch (EOFException e) {
      // A peer has disconnected. Either the run is over, or the client detects the failure when its
      // connection closes.
      return;
    }
  }

  private void replicate(SelectionKey client, BackgroundSync sync) throws IOException {
    int longest = payload.limit();
    int length = read(client, payload.clear());
    payload.limit(Math.max(longest, length));
    long lastRecordAt = (receivedBytes + length - 1) / recordBytes * recordBytes - receivedBytes;
    if (length > 0 && lastRecordAt >= 0) {
      spared = payload.get((int) lastRecordAt);
    }
    receivedBytes += length;
    // Forward first, so that the followers write and fsync in parallel with this node.
    for (Follower follower : followers) {
      follower.forward();
    }
    file.write(payload.slice(0, length));
    sync.written(receivedBytes / recordBytes);
  }

  private void commit(long storedHere) {
    while (committed < storedHere && acksOf(committed) >= acks - spared) {
      committed++;
    }
  }

  private int acksOf(long number) {
    int count = 0;
    for (Follower follower : followers) {
      count += follower.stored > number ? 1 : 0;
    }
    return count;
  }

  private void answer(SelectionKey client) throws IOException {
    while (answer.hasRemaining() || answered < committed) {
      if (!answer.hasRemaining()) {
        answered = committed;
        answer.clear().putLong(0, answered);
      }
      if (channel(client).write(answer) == 0) {
        break;
      }
    }
    awaitWritable(client, answer.hasRemaining());
  }

  private static int read(SelectionKey key, ByteBuffer bytes) throws IOException {
    int length = channel(key).read(bytes);
    if (length < 0) {
      throw new EOFException("a peer disconnected");
    }
    return length;
  }

  private static void awaitWritable(SelectionKey key, boolean hasBacklog) {
    key.interestOps(SelectionKey.OP_READ | (hasBacklog ? SelectionKey.OP_WRITE : 0));
  }

  private static SocketChannel channel(SelectionKey key) {
    return (SocketChannel) key.channel();
  }

  /**
   * The connection to a follower. Nobody reads the records back, so a follower that is behind gets
   * as many bytes as it has missed from {@code payload}, and its backlog takes no memory.
   */
  private final class Follower {
    private static final int ACKS_PER_READ = 512;

    private final SelectionKey key;
    private final ByteBuffer in = ByteBuffer.allocateDirect(ACKS_PER_READ * Long.BYTES);
    private long sentBytes;
    private long stored;

    Follower(SelectionKey key) {
      this.key = key;
    }

    /** Sends until the follower has all bytes or the socket buffer is full. */
    void forward() throws IOException {
      int written = -1;
      while (sentBytes < receivedBytes && written != 0) {
        int length = (int) Math.min(payload.limit(), receivedBytes - sentBytes);
        written = channel(key).write(payload.slice(0, length));
        sentBytes += written;
      }
      awaitWritable(key, sentBytes < receivedBytes);
    }

    void readAcks() throws IOException {
      read(key, in);
      in.flip();
      while (in.remaining() >= Long.BYTES) {
        stored = BaselineSocket.checkedAck(in.getLong(), stored, sentBytes / recordBytes);
      }
      in.compact();
    }
  }
}
