package io.rvi.raft.wire;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/**
 * The state of a replica that matters in an election. A list of these is the reply to {@link
 * Query.Standings}.
 *
 * @param term the replica's current term
 * @param lastTerm the term of its last flushed entry, or 0 if it has none
 * @param lastIndex the index of that entry, or -1 if it has none
 * @param committed the last entry that it holds and knows to be committed, whatever its role
 */
public record Standing(Role role, long term, long lastTerm, long lastIndex, TermIndex committed) {
  /** The placeholder for the last entry of a log that is empty. */
  public static final TermIndex NO_ENTRY = TermIndex.valueOf(0, -1);

  /** The standing of a node that has no running replica. */
  public static final Standing ABSENT = new Standing(Role.ABSENT, 0, 0, -1);

  /** The standing of a node that has a replica and is still reading its log. */
  public static final Standing OPENING = new Standing(Role.OPENING, 0, 0, -1);

  /** The standing of a node that is about to create its replica, and so has no log yet. */
  public static final Standing PLANNED = new Standing(Role.PLANNED, 0, 0, -1);

  private static final int BYTES = 1 + 5 * 8;

  private static final List<Role> ROLES = List.of(Role.values());

  /** A replica's role in its group, according to its own log. It is encoded as its ordinal. */
  public enum Role {
    ABSENT,
    PLANNED,
    OPENING,
    NON_VOTER,
    /**
     * A voter that a joint configuration is adding to a group that had only one voter. That earlier
     * voter may never have flushed the joint configuration.
     */
    SECOND_VOTER,
    /**
     * A voter in a joint configuration, except for the {@code SECOND_VOTER} case. The other voters
     * may never have received that configuration.
     */
    JOINT_VOTER,
    VOTER,
    LEADER
  }

  /** Creates the standing of a replica that knows of no committed entry. */
  public Standing(Role role, long term, long lastTerm, long lastIndex) {
    this(role, term, lastTerm, lastIndex, NO_ENTRY);
  }

  /** Returns a copy with the given committed entry. */
  public Standing withCommitted(TermIndex entry) {
    return new Standing(role, term, lastTerm, lastIndex, entry);
  }

  /** The last flushed entry. */
  public TermIndex last() {
    return TermIndex.valueOf(lastTerm, lastIndex);
  }

  /** Serializes the reply to {@link Query.Standings}. */
  public static ByteString encode(List<Standing> standings) {
    ByteBuffer out = ByteBuffer.allocate(BYTES * standings.size());
    for (Standing standing : standings) {
      out.put((byte) ROLES.indexOf(standing.role())).putLong(standing.term());
      out.putLong(standing.lastTerm()).putLong(standing.lastIndex());
      out.putLong(standing.committed().getTerm()).putLong(standing.committed().getIndex());
    }
    return ByteString.copyFrom(out.flip());
  }

  /** Reads the output of {@link #encode}. */
  public static List<Standing> parse(ByteString bytes) {
    ByteBuffer in = bytes.asReadOnlyByteBuffer();
    List<Standing> standings = new ArrayList<>();
    while (in.hasRemaining()) {
      standings.add(
          new Standing(
              ROLES.get(in.get()),
              in.getLong(),
              in.getLong(),
              in.getLong(),
              TermIndex.valueOf(in.getLong(), in.getLong())));
    }
    return standings;
  }
}
