package io.rvi.raft.transport;

import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/**
 * Lets either transport consult and notify its node about replica state that Ratis does not track.
 * No method may block on routine requests.
 */
public interface ReplicaChecks {
  /**
   * Checks whether a replica may send this request as a candidate, or may consider it as a voter.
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

  /** The answer to a query that needs no open replica; empty if a state machine has to answer. */
  default Optional<ByteString> answer(ByteString query) {
    return Optional.empty();
  }

  /** Called when a peer has requested a replica's vote, or has responded to its request. */
  default void contacted(RaftServer.Division replica, RaftPeerId peer) {}

  /** Called when a request to a peer has failed, or its sender has stopped waiting for it. */
  default void unanswered(RaftPeerId peer) {}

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

  /** Called when a peer or client uses the other transport; {@code advice} goes in the status. */
  default void transportMismatch(String advice) {}

  /** Called when a leader cannot read the entries that a follower needs. */
  default void appenderReadFailed(RaftGroupId group, IOException cause) {}

  /** The checks that were {@linkplain #putInto put into} the parameters, or else none. */
  static ReplicaChecks of(Parameters parameters) {
    return Objects.requireNonNullElse(
        parameters.get(ReplicaChecks.class.getName(), ReplicaChecks.class), new ReplicaChecks() {});
  }

  /** Makes the transport of a node that is built with these parameters use these checks. */
  default void putInto(Parameters parameters) {
    parameters.put(ReplicaChecks.class.getName(), this, ReplicaChecks.class);
  }
}
