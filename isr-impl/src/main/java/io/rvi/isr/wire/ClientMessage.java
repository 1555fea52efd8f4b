package io.rvi.isr.wire;

import io.netty.buffer.ByteBuf;
import io.rvi.api.Consistency;
import java.util.List;
import java.util.UUID;

/** The messages between clients and nodes. Node ids are 1 or more, and 0 means no node. */
public sealed interface ClientMessage extends Message {
  private static void requirePartition(int partition) {
    if (partition < 0) {
      throw new IllegalArgumentException("partition " + partition);
    }
  }

  private static void requireNode(int node) {
    if (node < 1) {
      throw new IllegalArgumentException("node " + node);
    }
  }

  /**
   * Requests a topic's metadata from any node. The reply is a {@link MetadataReply}, or a failure
   * with {@link WireError#UNKNOWN_TOPIC}.
   */
  record MetadataRequest(String topic) implements ClientMessage {
    @Override
    public MessageType type() {
      return MessageType.METADATA_REQUEST;
    }

    @Override
    public void encode(ByteBuf out) {
      Fields.writeText(out, topic);
    }

    static MetadataRequest decode(ByteBuf in) throws WireFormatException {
      return new MetadataRequest(Fields.readText(in));
    }
  }

  /**
   * The responding node's view of a topic, which may be stale.
   *
   * @param topicId distinguishes the topic from any other topic that has had the same name
   * @param partitions ordered by partition number
   */
  record MetadataReply(UUID topicId, List<PartitionMetadata> partitions) implements ClientMessage {
    public MetadataReply {
      partitions = List.copyOf(partitions);
    }

    @Override
    public MessageType type() {
      return MessageType.METADATA_REPLY;
    }

    @Override
    public void encode(ByteBuf out) {
      Fields.writeUuid(out, topicId);
      Fields.writeList(out, partitions, (to, partition) -> partition.encode(to));
    }

    static MetadataReply decode(ByteBuf in) throws WireFormatException {
      return new MetadataReply(
          Fields.readUuid(in),
          Fields.readList(in, PartitionMetadata.BYTES_MIN, PartitionMetadata::decode));
    }
  }

  /**
   * A request to create a topic. It may be sent to any node. The reply is {@link
   * SessionMessage.Done} once the topic exists, even if it already existed with the same partition
   * and replica counts. Otherwise it is a failure with {@link WireError#NOT_CONTROLLER} (and a hint
   * at which node to ask instead), {@code NOT_READY} (the client should retry), {@link
   * WireError#TOPIC_EXISTS} or {@link WireError#INVALID_ARGUMENT}.
   *
   * @param partitions 1 or more
   * @param replicas 1 or more
   */
  record CreateTopicRequest(String topic, int partitions, int replicas) implements ClientMessage {
    @Override
    public MessageType type() {
      return MessageType.CREATE_TOPIC_REQUEST;
    }

    @Override
    public void encode(ByteBuf out) {
      Fields.writeText(out, topic);
      out.writeInt(partitions);
      out.writeInt(replicas);
    }

    static CreateTopicRequest decode(ByteBuf in) throws WireFormatException {
      return new CreateTopicRequest(Fields.readText(in), in.readInt(), in.readInt());
    }
  }

  /**
   * Reassigns a partition to other nodes. The client sends it to any node and repeats it until the
   * reply is {@link SessionMessage.Done}. While the reassignment is in progress, the reply is
   * {@link WireError#NOT_READY} and says what the reassignment is waiting for. Other failures are
   * {@link WireError#NOT_CONTROLLER} with a hint and {@link WireError#INVALID_ARGUMENT}.
   *
   * @param wish a random id that identifies the reassignment; every retry sends the same id
   * @param replicas the target node ids, preferred leader first
   */
  record ReassignRequest(String topic, int partition, long wish, List<Integer> replicas)
      implements ClientMessage {
    /** Checks the ranges and copies the list. */
    public ReassignRequest {
      replicas = List.copyOf(replicas);
      requirePartition(partition);
      replicas.forEach(ClientMessage::requireNode);
    }

    @Override
    public MessageType type() {
      return MessageType.REASSIGN_REQUEST;
    }

    @Override
    public void encode(ByteBuf out) {
      Fields.writeText(out, topic);
      out.writeInt(partition);
      out.writeLong(wish);
      Fields.writeInts(out, replicas);
    }

    static ReassignRequest decode(ByteBuf in) throws WireFormatException {
      return new ReassignRequest(
          Fields.readText(in), in.readInt(), in.readLong(), Fields.readInts(in));
    }
  }

  /**
   * Transfers a partition's leadership. The client repeats the request until it succeeds, and gets
   * the same replies as for a {@link ReassignRequest}.
   *
   * @param leader the node id of the new leader
   */
  record TransferRequest(String topic, int partition, int leader) implements ClientMessage {
    public TransferRequest {
      requirePartition(partition);
      requireNode(leader);
    }

    @Override
    public MessageType type() {
      return MessageType.TRANSFER_REQUEST;
    }

    @Override
    public void encode(ByteBuf out) {
      Fields.writeText(out, topic);
      out.writeInt(partition);
      out.writeInt(leader);
    }

    static TransferRequest decode(ByteBuf in) throws WireFormatException {
      return new TransferRequest(Fields.readText(in), in.readInt(), in.readInt());
    }
  }

  /** Asks a node about its own replicas of a topic. The reply is a {@link DescribeReply}. */
  record DescribeRequest(UUID topicId) implements ClientMessage {
    @Override
    public MessageType type() {
      return MessageType.DESCRIBE_REQUEST;
    }

    @Override
    public void encode(ByteBuf out) {
      Fields.writeUuid(out, topicId);
    }

    static DescribeRequest decode(ByteBuf in) {
      return new DescribeRequest(Fields.readUuid(in));
    }
  }

  /**
   * The state of the responding node's replicas of a topic.
   *
   * @param replicas one entry for each partition that the node hosts
   */
  record DescribeReply(List<ReplicaReport> replicas) implements ClientMessage {
    public DescribeReply {
      replicas = List.copyOf(replicas);
    }

    @Override
    public MessageType type() {
      return MessageType.DESCRIBE_REPLY;
    }

    @Override
    public void encode(ByteBuf out) {
      Fields.writeList(out, replicas, (to, replica) -> replica.encode(to));
    }

    static DescribeReply decode(ByteBuf in) throws WireFormatException {
      return new DescribeReply(Fields.readList(in, ReplicaReport.BYTES_MIN, ReplicaReport::decode));
    }
  }

  /**
   * Appends the batch in the frame's payload. The reply is a {@link ProduceReply} once the batch is
   * committed, an {@link UnknownProducerReply}, or a failure whose error code says whether the
   * batch may have been stored.
   *
   * @param offsetMin the lowest offset at which any attempt can have stored the batch. It is a high
   *     watermark that the producer knew before its first attempt, or 0. The producer may raise it
   *     only once every attempt has been refused.
   */
  record ProduceRequest(UUID topicId, int partition, long offsetMin) implements ClientMessage {
    @Override
    public MessageType type() {
      return MessageType.PRODUCE_REQUEST;
    }

    @Override
    public void encode(ByteBuf out) {
      Fields.writeUuid(out, topicId);
      out.writeInt(partition);
      out.writeLong(offsetMin);
    }

    static ProduceRequest decode(ByteBuf in) {
      return new ProduceRequest(Fields.readUuid(in), in.readInt(), in.readLong());
    }
  }

  /**
   * Acknowledges a committed batch.
   *
   * @param baseOffset the offset of its first record; for a duplicate, the offset of the original
   * @param epoch the epoch of the acknowledging leader
   */
  record ProduceReply(long baseOffset, long epoch) implements ClientMessage {
    @Override
    public MessageType type() {
      return MessageType.PRODUCE_REPLY;
    }

    @Override
    public void encode(ByteBuf out) {
      out.writeLong(baseOffset);
      out.writeLong(epoch);
    }

    static ProduceReply decode(ByteBuf in) {
      return new ProduceReply(in.readLong(), in.readLong());
    }
  }

  /**
   * Refuses a batch, because the leader does not know its producer and has forgotten batches above
   * the request's minimum offset. This request stored nothing, but an earlier one may have.
   *
   * @param highWatermark the minimum offset for batches that cannot have been stored yet
   */
  record UnknownProducerReply(long highWatermark) implements ClientMessage {
    @Override
    public MessageType type() {
      return MessageType.UNKNOWN_PRODUCER_REPLY;
    }

    @Override
    public void encode(ByteBuf out) {
      out.writeLong(highWatermark);
    }

    static UnknownProducerReply decode(ByteBuf in) {
      return new UnknownProducerReply(in.readLong());
    }
  }

  /**
   * Reads committed records, or only the high watermark. The reply is a failure, or a {@link
   * ReadReply} whose payload holds whole batches. The first batch may start before the requested
   * offset.
   *
   * @param fromOffset the first offset wanted, or -1 to request only the high watermark
   * @param bytesMax the payload size limit; a first batch that exceeds it is returned on its own
   * @param consistency how fresh the result must be
   * @param waitMaxMs how long to wait for records if there are none yet; 0 or more
   */
  record ReadRequest(
      UUID topicId,
      int partition,
      long fromOffset,
      int bytesMax,
      Consistency consistency,
      int waitMaxMs)
      implements ClientMessage {
    private static final Consistency[] CONSISTENCIES = Consistency.values();

    @Override
    public MessageType type() {
      return MessageType.READ_REQUEST;
    }

    @Override
    public void encode(ByteBuf out) {
      Fields.writeUuid(out, topicId);
      out.writeInt(partition);
      out.writeLong(fromOffset);
      out.writeInt(bytesMax);
      Fields.writeEnum(out, consistency);
      out.writeInt(waitMaxMs);
    }

    static ReadRequest decode(ByteBuf in) throws WireFormatException {
      return new ReadRequest(
          Fields.readUuid(in),
          in.readInt(),
          in.readLong(),
          in.readInt(),
          Fields.readEnum(in, CONSISTENCIES),
          in.readInt());
    }
  }

  /**
   * The reply to a read, with the batches as the frame's payload. The payload is empty if the
   * requested offset is below the log start offset.
   *
   * @param startOffset the log start offset
   * @param highWatermark the high watermark at the time of the read
   */
  record ReadReply(long startOffset, long highWatermark) implements ClientMessage {
    @Override
    public MessageType type() {
      return MessageType.READ_REPLY;
    }

    @Override
    public void encode(ByteBuf out) {
      out.writeLong(startOffset);
      out.writeLong(highWatermark);
    }

    static ReadReply decode(ByteBuf in) {
      return new ReadReply(in.readLong(), in.readLong());
    }
  }
}
