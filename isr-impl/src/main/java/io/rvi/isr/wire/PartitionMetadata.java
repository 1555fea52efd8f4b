package io.rvi.isr.wire;

import io.netty.buffer.ByteBuf;
import java.util.List;

/**
 * A node's view of a partition, which may be stale.
 *
 * @param partition the partition number, 0 or more
 * @param leader the leader's node id, or 0 if there is no leader
 * @param epoch the leader epoch, 0 or more
 * @param replicas the node ids of the replicas, preferred leader first
 * @param inSync the node ids of the ISR
 */
public record PartitionMetadata(
    int partition, int leader, long epoch, List<Integer> replicas, List<Integer> inSync) {
  static final int BYTES_MIN = 24;

  public PartitionMetadata {
    replicas = List.copyOf(replicas);
    inSync = List.copyOf(inSync);
  }

  void encode(ByteBuf out) {
    out.writeInt(partition);
    out.writeInt(leader);
    out.writeLong(epoch);
    Fields.writeInts(out, replicas);
    Fields.writeInts(out, inSync);
  }

  static PartitionMetadata decode(ByteBuf in) throws WireFormatException {
    return new PartitionMetadata(
        in.readInt(), in.readInt(), in.readLong(), Fields.readInts(in), Fields.readInts(in));
  }
}
