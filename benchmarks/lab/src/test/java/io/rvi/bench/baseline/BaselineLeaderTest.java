package io.rvi.bench.baseline;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plays the client and the follower of a leader whose fsyncs end only when the test says so. */
@Tag("slow")
final class BaselineLeaderTest {
  private static final int RECORD_BYTES = 100;

  private final Semaphore begun = new Semaphore(0);
  private final Semaphore mayEnd = new Semaphore(0);

  @Test
  void shouldForwardAndAnswerWhileItsOwnFsyncRuns(@TempDir Path base) throws Exception {
    try (ServerSocket server = new ServerSocket(0, 2, InetAddress.getLoopbackAddress());
        BaselineFile file = BaselineFile.open(base.resolve("log"), true);
        BaselineSocket upstream = connect(server);
        Socket client = server.accept();
        BaselineSocket downstream = connect(server);
        Socket follower = server.accept()) {
      FutureTask<Boolean> leader =
          new FutureTask<>(
              () -> {
                new BaselineLeader(RECORD_BYTES, gated(file), 1).run(upstream, List.of(downstream));
                return true;
              });
      new Thread(leader).start();
      DataInputStream answers = new DataInputStream(client.getInputStream());
      DataOutputStream acks = new DataOutputStream(follower.getOutputStream());

      pass(1, client, follower);
      begun.acquire();
      pass(2, client, follower);
      // Half a record must neither count nor hold up the whole ones before it.
      client.getOutputStream().write(new byte[RECORD_BYTES / 2]);
      assertThat(follower.getInputStream().readNBytes(RECORD_BYTES / 2)).hasSize(RECORD_BYTES / 2);

      mayEnd.release();
      begun.acquire();
      acks.writeLong(3);
      assertThat(answers.readLong()).as("records that the first fsync covered").isEqualTo(1);

      mayEnd.release();
      assertThat(answers.readLong()).as("records after the second fsync").isEqualTo(3);
      client.shutdownOutput();
      assertThat(leader.get()).isTrue();
    }
  }

  private static void pass(int records, Socket client, Socket follower) throws IOException {
    byte[] bytes = new byte[records * RECORD_BYTES];
    client.getOutputStream().write(bytes);
    assertThat(follower.getInputStream().readNBytes(bytes.length)).isEqualTo(bytes);
  }

  private static BaselineSocket connect(ServerSocket server) throws IOException {
    return BaselineSocket.connect(
        server.getInetAddress().getHostAddress() + ":" + server.getLocalPort());
  }

  private BaselineStorage gated(BaselineFile file) {
    return new BaselineStorage() {
      @Override
      public boolean syncs() {
        return true;
      }

      @Override
      public void write(ByteBuffer payload) throws IOException {
        file.write(payload);
      }

      @Override
      public void sync() throws IOException {
        begun.release();
        mayEnd.acquireUninterruptibly();
        file.sync();
      }
    };
  }
}
