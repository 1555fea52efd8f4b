package io.rvi.bench.load.floor;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;

/**
 * The baseline leader for throughput measurements, which uses blocking sockets. One thread
 * receives, forwards and writes payloads. Another waits for all followers and responds to the
 * client.
 */
final class PipelinedLeader {
  private final int recordBytes;
  private final BaselineFile file;
  private final List<BaselineSocket> followers = new ArrayList<>();

  /** One permit per payload that this node has written but not yet acknowledged. */
  private final Semaphore written = new Semaphore(0);

  PipelinedLeader(int recordBytes, BaselineFile file) {
    this.recordBytes = recordBytes;
    this.file = file;
  }

  /** Connects to the followers at these endpoints, and serves one client until it disconnects. */
  void run(String address, List<String> endpoints) throws IOException {
    for (String endpoint : endpoints) {
      followers.add(BaselineSocket.connect(endpoint));
    }
    try (BaselineSocket client = BaselineSocket.acceptOne(address)) {
      Thread answers = new Thread(() -> answer(client), "floor-answers");
      answers.setDaemon(true);
      answers.start();
      ByteBuffer record = ByteBuffer.allocateDirect(recordBytes);
      while (true) {
        client.fill(record.clear());
        record.flip();
        for (BaselineSocket follower : followers) {
          follower.write(record.duplicate());
        }
        file.append(record);
        written.release();
      }
    } catch (EOFException e) {
      return; // The client has disconnected, so the baseline is over.
    }
  }

  private void answer(BaselineSocket client) {
    ByteBuffer ack = ByteBuffer.allocateDirect(Long.BYTES);
    try {
      for (long number = 0; ; number++) {
        for (BaselineSocket follower : followers) {
          follower.fill(ack.clear());
          if (ack.getLong(0) != number) {
            throw new IOException("acknowledged " + ack.getLong(0) + " instead of " + number);
          }
        }
        written.acquireUninterruptibly();
        client.write(ack.clear().putLong(0, number));
      }
    } catch (IOException e) {
      // No more responses can be sent, so exit and let the client see its connection close.
      Runtime.getRuntime().halt(1);
    }
  }
}
