package io.rvi.raft.ratis;

import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.LifeCycle;

/**
 * Recognizes <i>routine</i> appends: those that a replica can take without waiting, and that the
 * network thread may therefore handle itself.
 *
 * <p>An append waits if it changes a replica's term or role, overlaps or contradicts the log, or
 * fills the log writer's queue. A slow disk lets that queue grow, so appends to a slow disk are
 * handled off the network thread. The caller must also rule out a vote in progress.
 */
public final class RoutineAppends {
  private static final int BACKLOG_MAX = 16;

  /** The number of tasks that a segment roll adds to the log writer's queue. */
  private static final int ROLL_TASKS = 2;

  /**
   * The limit on unwritten entries, which is low enough that they are guaranteed to fit in the
   * queue. The entries of the new message count towards this limit.
   */
  private final long backlogMax;

  /** Creates the check for the replicas of a server with these properties. */
  public RoutineAppends(RaftProperties properties) {
    long largestEntries =
        RaftServerConfigKeys.Log.queueByteLimit(properties).getSize()
            / RaftServerConfigKeys.Log.Appender.bufferByteLimit(properties).getSize();
    long tasks = RaftServerConfigKeys.Log.queueElementLimit(properties);
    this.backlogMax = Math.min(BACKLOG_MAX, Math.min(largestEntries, tasks / (1 + ROLL_TASKS)));
  }

  /**
   * Whether an append is routine. The append is either a leader's request or a client's write.
   * Takes no lock.
   */
  public boolean test(RaftServer.Division replica, Object append) {
    if (!(append instanceof AppendEntriesRequestProto request)) {
      return isReadyLeader(replica);
    }
    DivisionInfo info = replica.getInfo();
    try {
      return info.getLifeCycleState() == LifeCycle.State.RUNNING
          && info.isFollower()
          && info.getCurrentTerm() == request.getLeaderTerm()
          && info.getLeaderId() != null
          && request.getEntriesCount() < room(replica.getRaftLog())
          && (request.getEntriesCount() == 0
              || request.getEntries(0).getIndex() == replica.getRaftLog().getNextIndex())
          && !conflicts(replica.getRaftLog(), request);
    } catch (IllegalStateException closed) {
      return false;
    }
  }

  /** Whether a replica leads, and no holder of its lock waits. Takes no lock. */
  boolean isReadyLeader(RaftServer.Division replica) {
    DivisionInfo info = replica.getInfo();
    try {
      // Exclude a leader that was removed from the voters, because Ratis makes it sleep before it
      // shuts down, and it holds its lock meanwhile.
      return info.getLifeCycleState() == LifeCycle.State.RUNNING
          && info.isLeaderReady()
          && room(replica.getRaftLog()) > 0
          && replica.getRaftConf().getPeer(replica.getId()) != null;
    } catch (IllegalStateException closed) {
      return false;
    }
  }

  private long room(RaftLog log) {
    return backlogMax - (log.getNextIndex() - 1 - log.getFlushIndex());
  }

  /**
   * Whether the request's previous entry conflicts with the log. Such a request is not routine,
   * because the node may have to read the log to decide whether the conflicting entries may be
   * truncated.
   */
  private static boolean conflicts(RaftLog log, AppendEntriesRequestProto request) {
    TermIndex own =
        request.hasPreviousLog() ? log.getTermIndex(request.getPreviousLog().getIndex()) : null;
    return own != null && own.getTerm() != request.getPreviousLog().getTerm();
  }
}
