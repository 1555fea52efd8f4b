package io.rvi.isr.client;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.rvi.contract.FreePorts;
import io.rvi.isr.batch.BatchBytes;
import io.rvi.isr.batch.BatchException;
import io.rvi.isr.batch.BatchHeader;
import io.rvi.isr.testkit.Eventually;
import io.rvi.isr.wire.ClientMessage.DescribeReply;
import io.rvi.isr.wire.ClientMessage.DescribeRequest;
import io.rvi.isr.wire.ClientMessage.MetadataReply;
import io.rvi.isr.wire.ClientMessage.MetadataRequest;
import io.rvi.isr.wire.ClientMessage.ProduceReply;
import io.rvi.isr.wire.ClientMessage.ProduceRequest;
import io.rvi.isr.wire.ClientMessage.ReadReply;
import io.rvi.isr.wire.ClientMessage.ReadRequest;
import io.rvi.isr.wire.Connection;
import io.rvi.isr.wire.Message;
import io.rvi.isr.wire.PartitionMetadata;
import io.rvi.isr.wire.ReplicaReport;
import io.rvi.isr.wire.RequestHandler;
import io.rvi.isr.wire.Transport;
import io.rvi.isr.wire.WireError;
import io.rvi.spi.Endpoint;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A fake node that speaks the real wire protocol and responds as the test directs. */
final class ScriptedNode implements RequestHandler, AutoCloseable {
  static final UUID TOPIC_ID = new UUID(5, 6);
  private static final int FRAME_BYTES_MAX = 4 << 20;

  private final int id;
  private final Endpoint endpoint;
  private final Transport transport;
  private final LinkedBlockingQueue<Produce> produces = new LinkedBlockingQueue<>();
  private volatile int leader;
  private volatile long epoch = 1;
  private volatile boolean topicKnown = true;
  private volatile @Nullable WireError refusal;
  private volatile Duration refusalDelay = Duration.ZERO;
  private volatile long highWatermark;
  private volatile boolean serving = true;

  ScriptedNode(int id, int leader) throws IOException {
    this.id = id;
    this.leader = leader;
    this.endpoint = FreePorts.next();
    this.transport = Transport.start("node-" + id, 1, FRAME_BYTES_MAX);
    transport.listen(endpoint, "c", id, this);
  }

  /** A produce request that arrived and has no reply yet. */
  final class Produce {
    private final Connection connection;
    private final int correlation;
    private final byte[] bytes;

    Produce(Connection connection, int correlation, byte[] bytes) {
      this.connection = connection;
      this.correlation = correlation;
      this.bytes = bytes;
    }

    byte[] bytes() {
      return bytes;
    }

    BatchHeader header() {
      try {
        return BatchBytes.checked(ByteBuffer.wrap(bytes), 0);
      } catch (BatchException e) {
        throw new IllegalStateException(e);
      }
    }

    void commit(long baseOffset) {
      onLoop(() -> connection.reply(correlation, new ProduceReply(baseOffset, epoch)));
    }

    void refuse(WireError error) {
      onLoop(() -> connection.refuse(correlation, error, 0, "scripted"));
    }

    void dropConnection() {
      onLoop(() -> connection.close("scripted"));
    }

    private void onLoop(Runnable task) {
      connection.eventLoop().execute(task);
    }
  }

  int id() {
    return id;
  }

  Endpoint endpoint() {
    return endpoint;
  }

  /** Reports this leader and epoch from now on. */
  void lead(int newLeader, long newEpoch) {
    leader = newLeader;
    epoch = newEpoch;
  }

  /**
   * Sets whether this node reports that its replica is serving. This matters only while the node is
   * the leader.
   */
  void serve(boolean value) {
    serving = value;
  }

  void forgetTopic() {
    topicKnown = false;
  }

  /** Rejects every produce request immediately from now on. */
  void refuseAll(WireError error) {
    refuseAll(error, Duration.ZERO);
  }

  void refuseAll(WireError error, Duration delay) {
    refusalDelay = delay;
    refusal = error;
  }

  void highWatermark(long value) {
    highWatermark = value;
  }

  /** The next produce request. */
  Produce next() throws InterruptedException {
    Produce next = produces.poll(60, TimeUnit.SECONDS);
    if (next == null) {
      throw new AssertionError("no produce request at node " + id);
    }
    return next;
  }

  boolean hasNone() {
    return produces.isEmpty();
  }

  void awaitArrivals(int count) {
    Eventually.until(() -> count + " requests at node " + id, () -> produces.size() >= count);
  }

  @Override
  public void requested(Connection connection, int correlation, Message request, ByteBuf payload) {
    if (request instanceof MetadataRequest) {
      answerMetadata(connection, correlation);
    } else if (request instanceof ProduceRequest) {
      produced(connection, correlation, ByteBufUtil.getBytes(payload));
    } else if (request instanceof ReadRequest) {
      connection.reply(correlation, new ReadReply(0, highWatermark));
    } else if (request instanceof DescribeRequest) {
      ReplicaReport replica = new ReplicaReport(0, serving && leader == id, epoch, 0, 0, List.of());
      connection.reply(correlation, new DescribeReply(List.of(replica)));
    } else {
      connection.refuse(correlation, WireError.UNSUPPORTED, 0, "scripted");
    }
  }

  private void answerMetadata(Connection connection, int correlation) {
    if (topicKnown) {
      PartitionMetadata only =
          new PartitionMetadata(0, leader, epoch, List.of(1, 2), List.of(1, 2));
      connection.reply(correlation, new MetadataReply(TOPIC_ID, List.of(only)));
    } else {
      connection.refuse(correlation, WireError.UNKNOWN_TOPIC, 0, "scripted");
    }
  }

  private void produced(Connection connection, int correlation, byte[] bytes) {
    WireError error = refusal;
    if (error != null) {
      Runnable refuse = () -> connection.refuse(correlation, error, 0, "scripted");
      var unused =
          connection.eventLoop().schedule(refuse, refusalDelay.toNanos(), TimeUnit.NANOSECONDS);
    } else {
      produces.add(new Produce(connection, correlation, bytes));
    }
  }

  @Override
  public void close() {
    transport.close();
  }
}
