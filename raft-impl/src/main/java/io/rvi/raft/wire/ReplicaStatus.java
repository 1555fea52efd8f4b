package io.rvi.raft.wire;

import io.rvi.api.NodeId;
import java.nio.ByteBuffer;
import java.util.LinkedHashSet;
import java.util.Set;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/**
 * A replica's own view of its state, which is the reply to {@link Query.Status}.
 *
 * @param node the node that hosts the replica
 * @param term the replica's current term
 * @param leading whether it leads and is ready to serve. In the reply to {@link Query.Leading}, it
 *     may be ready only to refuse appends.
 * @param highWatermark the offset after its last applied record, at most {@code logEnd}
 * @param logEnd the offset after its last record that is as durable as the flush setting requires.
 *     Unapplied batches count as stored, although they may turn out to be duplicates.
 * @param voters the voters of its latest configuration
 */
public record ReplicaStatus(
    NodeId node, long term, boolean leading, long highWatermark, long logEnd, Set<NodeId> voters) {
  public ReplicaStatus {
    voters = Set.copyOf(voters);
  }

  /** Returns a copy that claims to lead. */
  public ReplicaStatus asLeading() {
    return new ReplicaStatus(node, term, true, highWatermark, logEnd, voters);
  }

  /** Serializes the status. */
  public ByteString encode() {
    ByteBuffer out = ByteBuffer.allocate(4 + 8 + 1 + 8 + 8 + 4 + 4 * voters.size());
    out.putInt(node.value()).putLong(term).put((byte) (leading ? 1 : 0));
    out.putLong(highWatermark).putLong(logEnd).putInt(voters.size());
    voters.stream().sorted().forEach(voter -> out.putInt(voter.value()));
    return ByteString.copyFrom(out.flip());
  }

  /** Parses the output of {@link #encode}. */
  public static ReplicaStatus parse(ByteString bytes) {
    ByteBuffer in = bytes.asReadOnlyByteBuffer();
    NodeId node = new NodeId(in.getInt());
    long term = in.getLong();
    boolean leading = in.get() == 1;
    long highWatermark = in.getLong();
    long logEnd = in.getLong();
    Set<NodeId> voters = new LinkedHashSet<>();
    for (int left = in.getInt(); left > 0; left--) {
      voters.add(new NodeId(in.getInt()));
    }
    return new ReplicaStatus(node, term, leading, highWatermark, logEnd, voters);
  }
}
