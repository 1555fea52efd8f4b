package io.rvi.raft.wire;

import io.rvi.api.NodeId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/** A request to a replica's state machine that does not change replicated state. */
public sealed interface Query {
  /**
   * The kind byte of a {@link Linearizable} query. The encoding of the wrapped query follows this
   * byte.
   */
  byte LINEARIZABLE = 7;

  /** Serializes the query as one byte for its kind, followed by its fields. */
  ByteString encode();

  /**
   * Reads records.
   *
   * @param fromOffset the offset of the first record to return
   * @param maxBytes the maximum payload bytes to return; the first record is returned even if it is
   *     larger
   */
  record Read(long fromOffset, int maxBytes) implements Query {
    @Override
    public ByteString encode() {
      return ByteString.copyFrom(
          ByteBuffer.allocate(13).put((byte) 1).putLong(fromOffset).putInt(maxBytes).flip());
    }
  }

  /**
   * Requests the {@link ReplicaStatus} of a group's replica on the receiving node. The reply is
   * empty if the node does not host the group. The query can be addressed to the catalog group,
   * which stores the cluster's topics and which every node hosts.
   */
  record Status(UUID group) implements Query {
    @Override
    public ByteString encode() {
      return ofGroup(2, group);
    }
  }

  /**
   * Asks whether the receiving node leads a group and is ready to serve, or to refuse appends
   * because of full followers. The reply is the {@link ReplicaStatus} if so, and is empty
   * otherwise. Unlike {@link Status}, which counts all unapplied records, this query adds no work
   * for a replica that is replaying its log. Address it to the catalog group.
   */
  record Leading(UUID group) implements Query {
    @Override
    public ByteString encode() {
      return ofGroup(6, group);
    }
  }

  /** Asks a leader to transfer its leadership to the target. */
  record HandOver(NodeId target) implements Query {
    @Override
    public ByteString encode() {
      return ByteString.copyFrom(
          ByteBuffer.allocate(5).put((byte) 3).putInt(target.value()).flip());
    }
  }

  /** Looks up a topic in the catalog. The reply is a {@link Topic}, or empty if there is none. */
  record Lookup(String topic) implements Query {
    @Override
    public ByteString encode() {
      return ByteString.copyFrom(new byte[] {4}).concat(ByteString.copyFromUtf8(topic));
    }
  }

  /**
   * Requests the last applied index of a group's replica on the receiving node. The reply is
   * encoded by {@link #answer}. It is empty if the node does not host the group or is not fit to
   * become the group's leader. Address the query to the catalog group.
   */
  record Applied(UUID group) implements Query {
    @Override
    public ByteString encode() {
      return ofGroup(5, group);
    }

    /** Serializes a reply. */
    public static ByteString answer(long index) {
      return ByteString.copyFrom(ByteBuffer.allocate(8).putLong(index).flip());
    }

    /** Parses a reply, which must not be empty. */
    public static long index(ByteString answer) {
      return answer.asReadOnlyByteBuffer().getLong();
    }
  }

  /**
   * Wraps a query so that the leader confirms its leadership before it answers. A replica that does
   * not lead replies with an error.
   */
  record Linearizable(Query query) implements Query {
    @Override
    public ByteString encode() {
      return ByteString.copyFrom(new byte[] {LINEARIZABLE}).concat(query.encode());
    }
  }

  /**
   * Asks the catalog for a topic's initial assignment. The reply is a {@link Topic}, or is empty if
   * the topic does not exist. Each row of the topic lists the partition's initial voters. A row
   * marks a node as ready if that node has ever reported a replica.
   */
  record Origin(String topic) implements Query {
    @Override
    public ByteString encode() {
      return ByteString.copyFrom(new byte[] {8}).concat(ByteString.copyFromUtf8(topic));
    }
  }

  /**
   * Asks a node about its replicas of several groups. The reply has one {@link Standing} per group,
   * in order. Address the query to the catalog group.
   */
  record Standings(List<UUID> groups) implements Query {
    public Standings {
      groups = List.copyOf(groups);
    }

    @Override
    public ByteString encode() {
      ByteBuffer out = ByteBuffer.allocate(1 + 16 * groups.size()).put((byte) 9);
      for (UUID group : groups) {
        out.putLong(group.getMostSignificantBits()).putLong(group.getLeastSignificantBits());
      }
      return ByteString.copyFrom(out.flip());
    }

    private static Standings read(ByteBuffer in) {
      List<UUID> groups = new ArrayList<>();
      while (in.hasRemaining()) {
        groups.add(new UUID(in.getLong(), in.getLong()));
      }
      return new Standings(groups);
    }
  }

  /**
   * Tells a peer the sender's commit points: for each group, the last entry that the sender holds
   * and knows to be committed. A node pushes this notice, because its peers may be unable to
   * connect to it. The reply is empty. Address the notice to the catalog group.
   */
  record CommitNotice(NodeId sender, Map<RaftGroupId, TermIndex> committed) implements Query {
    public CommitNotice {
      committed = Map.copyOf(committed);
    }

    @Override
    public ByteString encode() {
      ByteBuffer out = ByteBuffer.allocate(5 + 32 * committed.size());
      out.put((byte) 11).putInt(sender.value());
      committed.forEach(
          (group, entry) -> {
            UUID id = group.getUuid();
            out.putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits());
            out.putLong(entry.getTerm()).putLong(entry.getIndex());
          });
      return ByteString.copyFrom(out.flip());
    }

    private static CommitNotice read(ByteBuffer in) {
      NodeId sender = new NodeId(in.getInt());
      Map<RaftGroupId, TermIndex> committed = new HashMap<>();
      while (in.hasRemaining()) {
        committed.put(
            RaftGroupId.valueOf(new UUID(in.getLong(), in.getLong())),
            TermIndex.valueOf(in.getLong(), in.getLong()));
      }
      return new CommitNotice(sender, committed);
    }
  }

  /**
   * Asks a node why a group has no leader. The reply is UTF-8 text, for display only, that gives
   * the cause and the remedy. It is empty if the node knows of no cause. Address the query to the
   * catalog group.
   */
  record Obstacle(UUID group) implements Query {
    @Override
    public ByteString encode() {
      return ofGroup(10, group);
    }
  }

  private static ByteString ofGroup(int kind, UUID group) {
    return ByteString.copyFrom(
        ByteBuffer.allocate(17)
            .put((byte) kind)
            .putLong(group.getMostSignificantBits())
            .putLong(group.getLeastSignificantBits())
            .flip());
  }

  /**
   * Parses the output of {@link #encode}.
   *
   * @throws IllegalArgumentException if the bytes are empty or the kind is invalid
   */
  static Query parse(ByteString bytes) {
    if (bytes.isEmpty()) {
      throw new IllegalArgumentException("an empty query");
    }
    ByteBuffer in = bytes.asReadOnlyByteBuffer();
    byte kind = in.get();
    return switch (kind) {
      case 1 -> new Read(in.getLong(), in.getInt());
      case 2 -> new Status(new UUID(in.getLong(), in.getLong()));
      case 3 -> new HandOver(new NodeId(in.getInt()));
      case 4 -> new Lookup(StandardCharsets.UTF_8.decode(in).toString());
      case 5 -> new Applied(new UUID(in.getLong(), in.getLong()));
      case 6 -> new Leading(new UUID(in.getLong(), in.getLong()));
      case 8 -> new Origin(StandardCharsets.UTF_8.decode(in).toString());
      case 9 -> Standings.read(in);
      case 10 -> new Obstacle(new UUID(in.getLong(), in.getLong()));
      case 11 -> CommitNotice.read(in);
      case LINEARIZABLE -> {
        if (in.hasRemaining() && in.get(in.position()) == LINEARIZABLE) {
          throw new IllegalArgumentException("a linearizable query of a linearizable query");
        }
        yield new Linearizable(parse(bytes.substring(1)));
      }
      default -> throw new IllegalArgumentException("a query of unknown kind " + kind);
    };
  }
}
