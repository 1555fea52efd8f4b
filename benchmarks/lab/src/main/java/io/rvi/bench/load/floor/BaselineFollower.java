package io.rvi.bench.load.floor;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;

/** A baseline follower, which writes each payload and acknowledges it by sequence number. */
record BaselineFollower(int recordBytes, BaselineFile file) {

  /** Serves one leader until it disconnects. */
  void run(String address) throws IOException {
    ByteBuffer record = ByteBuffer.allocateDirect(recordBytes);
    ByteBuffer ack = ByteBuffer.allocateDirect(Long.BYTES);
    try (BaselineSocket leader = BaselineSocket.acceptOne(address)) {
      while (true) {
        leader.fill(record.clear());
        file.append(record.flip());
        leader.write(ack.clear().putLong(record.getLong(0)).flip());
      }
    } catch (EOFException e) {
      return; // The leader has exited, so the baseline is over.
    }
  }
}
