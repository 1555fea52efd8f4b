package io.rvi.raft.fence;

import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/**
 * The callbacks through which the transport asks and notifies its node about replica state that
 * Ratis does not track. No method may block on routine requests.
 */
public interface ReplicaChecks {
  /**
   * Checks whether a candidate may send this vote request, or whether a voter may consider it.
   *
   * @return empty if it may; otherwise the term to put in the rejection
   */
  default OptionalLong veto(RaftServer.Division replica, RequestVoteRequestProto request) {
    return OptionalLong.empty();
  }

  /**
   * Checks a leader's entries or heartbeat before a replica receives them.
   *
   * @throws IOException if the replica must refuse them
   */
  default void admit(RaftServer.Division replica, AppendEntriesRequestProto request)
      throws IOException {}

  /** Why a replica should be sent no more records, with the remedy; empty if it has room. */
  default Optional<String> lackOfRoom(RaftServer.Division replica) {
    return Optional.empty();
  }

  /** Called with all groups that this node leads and {@link FullFollowers} stop, on each change. */
  default void stoppedByFullFollowers(Set<RaftGroupId> groups) {}

  /**
   * Answers a query that needs no open replica. Returns empty if a state machine has to answer the
   * query.
   */
  default Optional<ByteString> answer(ByteString query) {
    return Optional.empty();
  }

  /**
   * Called when a peer has requested a replica's vote, or has responded to the replica's vote
   * request.
   */
  default void contacted(RaftServer.Division replica, RaftPeerId peer) {}

  /** Called, perhaps repeatedly, while a connection to a peer has owed a reply for too long. */
  default void fellSilent(RaftPeerId peer) {}

  /** Whether a replica may accept a leadership transfer. */
  default boolean mayTakeOver(RaftGroupId group) {
    return true;
  }

  /** Whether a replica must reject pre-votes for its group's first term. */
  default boolean delaysFirstElection(RaftGroupId group) {
    return false;
  }

  /** Whether the node has opened all its groups, and so can list them. */
  default boolean hasOpenedGroups() {
    return true;
  }

  /**
   * Called when a node or client of an incompatible release connects; {@code advice} goes in the
   * status.
   */
  default void incompatiblePeer(String advice) {}

  /** Called when a leader cannot read the entries that a follower needs. */
  default void appenderReadFailed(RaftGroupId group, IOException cause) {}

  /**
   * Returns the checks that were {@linkplain #putInto put into} the parameters, or an instance that
   * checks nothing if there are none.
   */
  static ReplicaChecks of(Parameters parameters) {
    return Objects.requireNonNullElse(
        parameters.get(ReplicaChecks.class.getName(), ReplicaChecks.class), new ReplicaChecks() {});
  }

  /** Stores these checks in a node's parameters, so that the node's transport uses them. */
  default void putInto(Parameters parameters) {
    parameters.put(ReplicaChecks.class.getName(), this, ReplicaChecks.class);
  }
}
