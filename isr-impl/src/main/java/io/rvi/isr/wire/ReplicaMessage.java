package io.rvi.isr.wire;

import io.netty.buffer.ByteBuf;
import io.rvi.api.NodeId;
import io.rvi.isr.protocol.DurableReport;
import io.rvi.isr.protocol.FetchError;
import io.rvi.isr.protocol.FetchRequest;
import io.rvi.isr.protocol.FetchResponse;
import io.rvi.isr.protocol.Metadata;
import java.util.List;
import java.util.UUID;

/** The messages between nodes. */
public sealed interface ReplicaMessage extends Message {
  /** A follower's fetch request. The reply is a {@link FetchReply}, even for an error. */
  record Fetch(FetchRequest request) implements ReplicaMessage {
    @Override
    public MessageType type() {
      return MessageType.FETCH;
    }

    @Override
    public void encode(ByteBuf out) {
      Fields.writeUuid(out, request.topicId());
      out.writeInt(request.partition());
      Values.writeMember(out, request.follower());
      out.writeLong(request.leaderEpoch());
      out.writeLong(request.correlationId());
      out.writeLong(request.fetchOffset());
      out.writeLong(request.durableOffset());
      out.writeLong(request.lastFetchedEpoch());
      out.writeLong(request.echoedRound());
      out.writeBoolean(request.leaving());
      out.writeBoolean(request.continuing());
      out.writeInt(request.maxBytes());
    }

    static Fetch decode(ByteBuf in) {
      return new Fetch(
          new FetchRequest(
              Fields.readUuid(in),
              in.readInt(),
              Values.readMember(in),
              in.readLong(),
              in.readLong(),
              in.readLong(),
              in.readLong(),
              in.readLong(),
              in.readLong(),
              in.readBoolean(),
              in.readBoolean(),
              in.readInt()));
    }
  }

  /**
   * The leader's reply to a fetch. The frame's payload holds the batches exactly as the leader
   * stored them. {@link FetchResponse#batches()} is not encoded, and is empty after decoding.
   */
  record FetchReply(FetchResponse response) implements ReplicaMessage {
    private static final FetchError[] ERRORS = FetchError.values();

    @Override
    public MessageType type() {
      return MessageType.FETCH_REPLY;
    }

    @Override
    public void encode(ByteBuf out) {
      Fields.writeUuid(out, response.topicId());
      out.writeInt(response.partition());
      out.writeLong(response.leaderEpoch());
      out.writeLong(response.correlationId());
      out.writeLong(response.fetchOffset());
      Fields.writeEnum(out, response.error());
      Values.writePosition(out, response.diverging());
      out.writeLong(response.highWatermark());
      out.writeLong(response.round());
    }

    static FetchReply decode(ByteBuf in) throws WireFormatException {
      return new FetchReply(
          new FetchResponse(
              Fields.readUuid(in),
              in.readInt(),
              in.readLong(),
              in.readLong(),
              in.readLong(),
              Fields.readEnum(in, ERRORS),
              Values.readPosition(in),
              in.readLong(),
              in.readLong(),
              List.of()));
    }
  }

  /** A follower's report of its durable offset. It has no reply. */
  record Report(DurableReport report) implements ReplicaMessage {
    @Override
    public MessageType type() {
      return MessageType.REPORT;
    }

    @Override
    public void encode(ByteBuf out) {
      Fields.writeUuid(out, report.topicId());
      out.writeInt(report.partition());
      Values.writeMember(out, report.follower());
      out.writeLong(report.leaderEpoch());
      out.writeLong(report.correlationId());
      out.writeLong(report.durableOffset());
    }

    static Report decode(ByteBuf in) {
      return new Report(
          new DurableReport(
              Fields.readUuid(in),
              in.readInt(),
              Values.readMember(in),
              in.readLong(),
              in.readLong(),
              in.readLong()));
    }
  }

  /**
   * Sends partition states from the controller to a node. The reply is {@link SessionMessage.Done},
   * or a failure with {@link WireError#STALE_CONTROLLER} or {@link WireError#STALE_INCARNATION}.
   *
   * @param states one entry per partition
   */
  record StateRequest(List<Metadata> states) implements ReplicaMessage {
    public StateRequest {
      states = List.copyOf(states);
    }

    @Override
    public MessageType type() {
      return MessageType.STATE_REQUEST;
    }

    @Override
    public void encode(ByteBuf out) {
      Fields.writeList(out, states, Values::writeMetadata);
    }

    static StateRequest decode(ByteBuf in) throws WireFormatException {
      return new StateRequest(Fields.readList(in, Values.METADATA_BYTES_MIN, Values::readMetadata));
    }
  }

  /**
   * Tells the controller that a partition's leader has changed the ISR. The reply is {@link
   * SessionMessage.Done}.
   */
  record ChangeNotice(UUID topicId, int partition) implements ReplicaMessage {
    @Override
    public MessageType type() {
      return MessageType.CHANGE_NOTICE;
    }

    @Override
    public void encode(ByteBuf out) {
      Fields.writeUuid(out, topicId);
      out.writeInt(partition);
    }

    static ChangeNotice decode(ByteBuf in) {
      return new ChangeNotice(Fields.readUuid(in), in.readInt());
    }
  }

  /**
   * Asks the controller to move leadership away from a node that is shutting down gracefully or
   * whose storage has failed. The reply is {@link SessionMessage.Done} once the node leads no
   * partition that another node could lead.
   */
  record LeaveRequest(NodeId node, long incarnation) implements ReplicaMessage {
    @Override
    public MessageType type() {
      return MessageType.LEAVE_REQUEST;
    }

    @Override
    public void encode(ByteBuf out) {
      out.writeInt(node.value());
      out.writeLong(incarnation);
    }

    static LeaveRequest decode(ByteBuf in) {
      return new LeaveRequest(new NodeId(in.readInt()), in.readLong());
    }
  }
}
