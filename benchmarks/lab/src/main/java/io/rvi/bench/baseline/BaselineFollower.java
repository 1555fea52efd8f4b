package io.rvi.bench.baseline;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * A baseline node without followers of its own. It writes all records that have arrived, syncs them
 * together, and answers with the number of records that it has stored. One thread is enough,
 * because a record that arrives during an fsync must wait for the next one anyway.
 */
record BaselineFollower(int recordBytes, BaselineStorage file) {
  /** Without a limit, a continuous stream of records would never be acknowledged. */
  private static final long GROUP_BYTES_MAX = 8L << 20;

  /** Serves one connection until it closes. */
  void run(BaselineSocket upstream) throws IOException {
    ByteBuffer payload = ByteBuffer.allocateDirect(BaselineSocket.READ_MAX);
    ByteBuffer ack = ByteBuffer.allocateDirect(Long.BYTES);
    long receivedBytes = 0;
    long stored = 0;
    try {
      while (true) {
        long groupEnd = receivedBytes + GROUP_BYTES_MAX;
        do {
          receivedBytes += upstream.read(payload.clear());
          file.write(payload.flip());
        } while (file.syncs() && receivedBytes < groupEnd && upstream.hasInput());
        if (receivedBytes / recordBytes > stored) {
          file.sync();
          stored = receivedBytes / recordBytes;
          upstream.write(ack.clear().putLong(0, stored));
        }
      }
    } catch (EOFException e) {
      return; // The peer has exited, so the baseline is over.
    }
  }
}
