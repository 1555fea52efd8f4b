package io.rvi.raft.machine;

import io.rvi.api.NodeId;
import io.rvi.raft.ratis.Transfers;
import io.rvi.raft.wire.Names;
import io.rvi.raft.wire.ReplicaStatus;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.protocol.exceptions.StateMachineException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;

/** Access to the state of a group's replica on this node. */
final class GroupView {
  /**
   * The timeout of a leadership transfer. It is long enough for one uncontested election. Ratis
   * rejects all writes during the transfer.
   */
  private static final long HAND_OVER_MAX_MS = 500;

  private static final long HAND_OVER_NANOS = TimeUnit.MILLISECONDS.toNanos(HAND_OVER_MAX_MS);

  private final RaftServer server;
  private final RaftGroupId group;

  GroupView(RaftServer server, RaftGroupId group) {
    this.server = server;
    this.group = group;
  }

  /** The group's log. */
  RaftLog log() throws IOException {
    return server.getDivision(group).getRaftLog();
  }

  /** The index of the last entry that the replica has applied. */
  long applied() throws IOException {
    return server.getDivision(group).getInfo().getLastAppliedIndex();
  }

  /** Whether the replica leads and has applied all entries of earlier terms. */
  boolean leads() throws IOException {
    return leads(server.getDivision(group));
  }

  /**
   * Whether the replica has led for longer than an election timeout. A leader that has a majority
   * commits its first entry sooner.
   */
  boolean hasLedForLong() throws IOException {
    RaftServer.Division division = server.getDivision(group);
    return division.getInfo().isLeader()
        && division.getInfo().getRoleInfoProto().getRoleElapsedTimeMs()
            > division.properties().maxRpcTimeoutMs();
  }

  /**
   * Runs a query after confirming that the replica was still the leader after this call began. By
   * then the replica has applied every write that was acknowledged before the call. That is because
   * a leader applies the entries of its own term before it acknowledges them, and applies older
   * entries before it becomes ready.
   *
   * @param question called once leadership is confirmed
   * @return the answer. If the replica does not lead or is closing, the future fails with a {@code
   *     StateMachineException}, the only failure that Ratis returns as a normal reply.
   */
  CompletableFuture<Message> ifLeading(
      ReplicaHost host, Supplier<CompletableFuture<Message>> question) {
    try {
      RaftServer.Division division = server.getDivision(group);
      return host.stillLeads(division)
          .thenCompose(sure -> sure && leads(division) ? question.get() : leadsNoMore());
    } catch (IOException closing) {
      return leadsNoMore();
    }
  }

  private CompletableFuture<Message> leadsNoMore() {
    return CompletableFuture.failedFuture(
        new StateMachineException(server.getId() + " may not lead " + group + " any more"));
  }

  private static boolean leads(RaftServer.Division division) {
    return division.getInfo().isLeader() && division.getInfo().isLeaderReady();
  }

  /**
   * Returns the replica's status.
   *
   * @param applied the last applied entry
   * @param highWatermark the offset after the last applied record
   * @param unapplied counts the records after that entry; pass the same instance on every call
   */
  ReplicaStatus status(TermIndex applied, long highWatermark, UnappliedRecords unapplied)
      throws IOException {
    RaftServer.Division division = server.getDivision(group);
    Set<NodeId> voters = Names.nodes(division.getRaftConf().getCurrentPeers());
    long logEnd = logEnd(division.getRaftLog(), applied.getIndex(), highWatermark, unapplied);
    return new ReplicaStatus(
        Names.node(server.getId()),
        division.getInfo().getCurrentTerm(),
        leads(division),
        Math.min(highWatermark, logEnd),
        logEnd,
        voters);
  }

  /**
   * Transfers leadership, unless the target is known to be unable to take over.
   *
   * @param failedTransfers this group's recent failures; pass the same instance on every call
   * @return an empty message on success, or else the reason for the failure; the caller may retry
   */
  CompletableFuture<Message> handOver(NodeId target, FailedTransfers failedTransfers) {
    try {
      if (failedTransfers.includes(target) || !couldLead(target)) {
        return CompletableFuture.completedFuture(
            Message.valueOf(
                target + " is unresponsive, far behind, or recently failed to take over"));
      }
    } catch (IOException e) {
      return CompletableFuture.completedFuture(Message.valueOf(e.toString()));
    }
    TransferLeadershipRequest request =
        new TransferLeadershipRequest(
            ClientId.randomId(), server.getId(), group, 0, Names.peer(target), HAND_OVER_MAX_MS);
    long startNanos = System.nanoTime();
    try {
      return Transfers.start(server, request)
          .handle(
              (reply, failure) -> {
                boolean triedInVain = failure != null || !reply.isSuccess();
                // A transfer that is rejected before the timeout is not the target's fault.
                if (triedInVain && System.nanoTime() - startNanos >= HAND_OVER_NANOS) {
                  failedTransfers.failed(target);
                }
                if (failure != null) {
                  return Message.valueOf(failure.toString());
                }
                return reply.isSuccess()
                    ? Message.EMPTY
                    : Message.valueOf(String.valueOf(reply.getException()));
              });
    } catch (IOException e) {
      return CompletableFuture.completedFuture(Message.valueOf(e.toString()));
    }
  }

  private boolean couldLead(NodeId target) throws IOException {
    RaftServer.Division division = server.getDivision(group);
    long silenceMaxMs =
        RaftServerConfigKeys.Rpc.timeoutMax(server.getProperties()).toLong(TimeUnit.MILLISECONDS);
    long committed = division.getRaftLog().getLastCommittedIndex();
    return FollowerProgress.of(division.getInfo()).stream()
        .filter(follower -> Names.node(follower.id()).equals(target))
        .allMatch(follower -> follower.keepsUp(committed, silenceMaxMs));
  }

  /**
   * Returns the offset after the last record that is as durable as the flush setting requires. On a
   * follower whose log writer lags, this can be below the high watermark, because the follower
   * applies entries that the other replicas have committed.
   */
  private static long logEnd(
      RaftLog log, long applied, long highWatermark, UnappliedRecords unapplied) {
    long flushed = log.getFlushIndex();
    if (flushed >= applied) {
      return highWatermark + unapplied.count(log, applied, flushed);
    }
    long end = highWatermark;
    for (long index = flushed + 1; index <= applied; index++) {
      end -= UnappliedRecords.records(log, index);
    }
    return end;
  }
}
