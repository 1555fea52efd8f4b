package io.rvi.isr.wire;

import io.netty.buffer.ByteBuf;
import java.util.List;

/**
 * The state that a replica reports about itself.
 *
 * @param leads whether the replica is currently the leader
 * @param epoch the latest leader epoch that the replica knows
 * @param highWatermark the replica's own high watermark
 * @param logEnd the offset after the replica's last record
 * @param inSync the node ids of the committed ISR if the replica is the leader, otherwise empty
 */
public record ReplicaReport(
    int partition,
    boolean leads,
    long epoch,
    long highWatermark,
    long logEnd,
    List<Integer> inSync) {
  static final int BYTES_MIN = 33;

  public ReplicaReport {
    inSync = List.copyOf(inSync);
  }

  void encode(ByteBuf out) {
    out.writeInt(partition);
    out.writeBoolean(leads);
    out.writeLong(epoch);
    out.writeLong(highWatermark);
    out.writeLong(logEnd);
    Fields.writeInts(out, inSync);
  }

  static ReplicaReport decode(ByteBuf in) throws WireFormatException {
    return new ReplicaReport(
        in.readInt(),
        in.readBoolean(),
        in.readLong(),
        in.readLong(),
        in.readLong(),
        Fields.readInts(in));
  }
}
