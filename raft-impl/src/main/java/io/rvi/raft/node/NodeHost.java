package io.rvi.raft.node;

import io.rvi.raft.machine.ReplicaHost;
import io.rvi.raft.transport.LeadershipChecks;
import io.rvi.raft.transport.ReplicaChecks;
import io.rvi.raft.wire.Standing;
import io.rvi.raft.wire.Topic;
import java.io.IOException;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;

/** The services that a node provides to its state machines and its transport. */
final class NodeHost implements ReplicaHost, ReplicaChecks {
  private final Executor readers;
  private final LeadershipChecks leadership;
  private final Supplier<Parts> parts;
  private final BiConsumer<RaftGroupId, Throwable> logFailed;

  /** The parts that need the Ratis server, which in turn is built with this host. */
  record Parts(
      LocalReplicas groups,
      ReplicaReconciler replicas,
      ElectionGuard elections,
      UnreadableLogs unreadable,
      SoleVoters soleVoters,
      Reconnector reconnector) {}

  NodeHost(
      Executor readers,
      LeadershipChecks leadership,
      Supplier<Parts> parts,
      BiConsumer<RaftGroupId, Throwable> logFailed) {
    this.readers = readers;
    this.leadership = leadership;
    this.parts = parts;
    this.logFailed = logFailed;
  }

  @Override
  public Executor readers() {
    return readers;
  }

  @Override
  public CompletableFuture<Boolean> stillLeads(RaftServer.Division division) {
    return leadership.ask(division);
  }

  @Override
  public void topicChanged(Topic topic) {
    parts.get().replicas().changed(topic);
  }

  @Override
  public void logFailed(RaftGroupId group, Throwable cause) {
    logFailed.accept(group, cause);
  }

  @Override
  public void beforeTruncation(RaftGroupId group, long index) {
    parts.get().groups().beforeTruncation(group, index);
  }

  @Override
  public CompletableFuture<Void> readFailed(RaftGroupId group, String cause) {
    return parts.get().unreadable().add(group, cause);
  }

  @Override
  public void appenderReadFailed(RaftGroupId group, IOException cause) {
    var unused = readFailed(group, RootCause.of(cause).toString());
  }

  /** A transfer deposes the leader even if its target then vetoes its own election. */
  @Override
  public boolean mayTakeOver(RaftGroupId group) {
    Parts node = parts.get();
    return !node.unreadable().contains(group) && !node.elections().awaitsPeers(group);
  }

  @Override
  public Standing standing(RaftGroupId group) {
    Parts node = parts.get();
    return node.soleVoters().standing(group).orElseGet(() -> node.elections().standing(group));
  }

  @Override
  public String obstacle(RaftGroupId group) {
    return parts.get().elections().obstacle(group);
  }

  /** An unreadable replica campaigns last: it may be the only one with the newest entries. */
  @Override
  public OptionalLong veto(RaftServer.Division replica, RequestVoteRequestProto request) {
    ElectionGuard elections = parts.get().elections();
    RaftGroupId group = replica.getMemberId().getGroupId();
    boolean isCandidate =
        request.getServerRequest().getRequestorId().equals(replica.getId().toByteString());
    return isCandidate && parts.get().unreadable().contains(group) && !elections.isOffline(group)
        ? OptionalLong.of(replica.getInfo().getCurrentTerm())
        : elections.veto(replica, request);
  }

  @Override
  public void unanswered(RaftPeerId peer) {
    parts.get().reconnector().suspect(peer);
  }

  @Override
  public void contacted(RaftServer.Division replica, RaftPeerId peer) {
    parts.get().elections().contacted(replica, peer);
  }
}
