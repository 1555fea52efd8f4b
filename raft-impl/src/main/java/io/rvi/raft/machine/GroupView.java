package io.rvi.raft.machine;

import io.rvi.api.NodeId;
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

/** One group as its replica on this node sees it. */
final class GroupView {
  /**
   * How long a hand-over may take before it is given up: an election that nobody stands against.
   * Ratis refuses all writes meanwhile.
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

  /** Whether the replica leads and has applied all that it began with. */
  boolean leads() throws IOException {
    return leads(server.getDivision(group));
  }

  /**
   * Answers a question once the replica is known to have led after it was asked. It has then
   * applied all that anybody had acknowledged before: its own term's by itself, and what is older
   * before it was ready.
   *
   * @param question asked then
   * @return the answer; fails in the one way that Ratis passes on as a reply when the replica does
   *     not lead, or is being closed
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
   * How the replica is.
   *
   * @param applied the last applied entry
   * @param highWatermark the offset after the last applied record
   * @param unapplied counts the records behind it; the same one each time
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
   * Hands leadership over, unless it is known that the other can't take it.
   *
   * @param failedTransfers of this group; the same ones each time
   * @return an empty message, or what went wrong; whoever asked may ask again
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
      return server
          .transferLeadershipAsync(request)
          .handle(
              (reply, failure) -> {
                boolean triedInVain = failure != null || !reply.isSuccess();
                // One that is refused at once says nothing about the other node.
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
   * The offset after the last record that has reached what its flush class asks for. A follower may
   * have applied more: what the others made sure of, while its own writer is behind.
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
