package io.rvi.raft.wire;

import io.rvi.api.NodeId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/** A question to a replica's state machine; changes nothing that is replicated. */
public sealed interface Query {
  /** The kind of {@link Linearizable}, before the kind of the question in it. */
  byte LINEARIZABLE = 7;

  /** Its bytes: one for the kind, then its fields. */
  ByteString encode();

  /**
   * Reads records.
   *
   * @param fromOffset the first offset wanted
   * @param maxBytes a bound on the payload bytes returned; the first record is returned whatever
   *     its size
   */
  record Read(long fromOffset, int maxBytes) implements Query {
    @Override
    public ByteString encode() {
      return ByteString.copyFrom(
          ByteBuffer.allocate(13).put((byte) 1).putLong(fromOffset).putInt(maxBytes).flip());
    }
  }

  /**
   * Asks how the replica of a group is; answered by {@link ReplicaStatus}, or by nothing when the
   * node does not carry the group. May be asked of the catalog, which every node carries: Ratis
   * ends the whole stream when it is asked for a group that a node does not carry.
   *
   * @param group the group's id
   */
  record Status(UUID group) implements Query {
    @Override
    public ByteString encode() {
      return ofGroup(2, group);
    }
  }

  /**
   * Asks whether the replica of a group leads and serves; answered by {@link ReplicaStatus} if so,
   * else by nothing. Costs a replica nothing that is busy with its log, unlike {@link Status},
   * which counts all that is not applied yet. To be asked of the catalog, as that may be.
   *
   * @param group the group's id
   */
  record Leading(UUID group) implements Query {
    @Override
    public ByteString encode() {
      return ofGroup(6, group);
    }
  }

  /** Asks a leader to hand leadership over. */
  record HandOver(NodeId target) implements Query {
    @Override
    public ByteString encode() {
      return ByteString.copyFrom(
          ByteBuffer.allocate(5).put((byte) 3).putInt(target.value()).flip());
    }
  }

  /** Asks the catalog where a topic's partitions lie; answered by {@link Topic}, or by nothing. */
  record Lookup(String topic) implements Query {
    @Override
    public ByteString encode() {
      return ByteString.copyFrom(new byte[] {4}).concat(ByteString.copyFromUtf8(topic));
    }
  }

  /**
   * Asks up to which index the replica of a group has applied its log; answered by {@link #answer},
   * or by nothing when the node does not carry the group. To be asked of the catalog, as {@link
   * Status} may be.
   *
   * @param group the group's id
   */
  record Applied(UUID group) implements Query {
    @Override
    public ByteString encode() {
      return ofGroup(5, group);
    }

    /** The bytes of an answer. */
    public static ByteString answer(long index) {
      return ByteString.copyFrom(ByteBuffer.allocate(8).putLong(index).flip());
    }

    /** The index of an answer that is not empty. */
    public static long index(ByteString answer) {
      return answer.asReadOnlyByteBuffer().getLong();
    }
  }

  /**
   * A question to a leader that makes sure that it leads before it answers; one that does not lead
   * answers with an error.
   */
  record Linearizable(Query query) implements Query {
    @Override
    public ByteString encode() {
      return ByteString.copyFrom(new byte[] {LINEARIZABLE}).concat(query.encode());
    }
  }

  /**
   * Asks the catalog how a topic began. Answered by a {@link Topic} whose rows hold the initial
   * voters and, as ready, every node that has ever reported a replica; or by nothing.
   */
  record Origin(String topic) implements Query {
    @Override
    public ByteString encode() {
      return ByteString.copyFrom(new byte[] {8}).concat(ByteString.copyFromUtf8(topic));
    }
  }

  /**
   * Asks a node about its replicas of some groups; answered by a {@link Standing} for each, in
   * order. To be asked of the catalog.
   *
   * <p>Version 2 also asks for the committed entries. It ends with a reserved id instead of having
   * a new kind, so that a node of an earlier release still answers it, in version 1.
   *
   * @param groups the groups' ids
   */
  record Standings(List<UUID> groups) implements Query {
    private static final UUID VERSION_2 = new UUID(0, 2);

    /** A query of version 1, unless the list ends with the reserved id. */
    public Standings {
      groups = List.copyOf(groups);
    }

    /** A query of version 2. */
    public static Standings withCommits(List<UUID> groups) {
      return new Standings(Stream.concat(groups.stream(), Stream.of(VERSION_2)).toList());
    }

    /** The bytes of the answer, in the version of this query. */
    public ByteString answer(Function<UUID, Standing> standing) {
      List<Standing> standings =
          groups.stream().filter(id -> !id.equals(VERSION_2)).map(standing).toList();
      return groups.contains(VERSION_2)
          ? Standing.encodeWithCommits(standings)
          : Standing.encode(standings);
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
   * Asks a node why a group has no leader; answered by the cause and remedy in UTF-8, for display
   * only, or by nothing if the node knows of none. To be asked of the catalog.
   *
   * @param group the group's id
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
   * Reads a query.
   *
   * @param bytes from {@link #encode}
   * @throws IllegalArgumentException when the bytes are no query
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
