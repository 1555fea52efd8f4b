package io.rvi.raft.tuning.internal;

import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.LifeCycle;

/**
 * Recognizes the appends that a replica can take without waiting.
 *
 * <p>An append waits if it changes a replica's term or role, overlaps or contradicts the log, or
 * fills the log writer's queue. A slow disk thus moves its own appends off the network thread. The
 * caller must also rule out a vote in progress.
 */
public final class RoutineAppends {
  private static final int BACKLOG_MAX = 16;

  /** What a segment roll adds to the log writer's queue. */
  private static final int ROLL_TASKS = 2;

  /** Unwritten entries, those of the message included, that are sure to fit in the queue. */
  private final long backlogMax;

  /** For the replicas of a server with these properties. */
  public RoutineAppends(RaftProperties properties) {
    long largestEntries =
        RaftServerConfigKeys.Log.queueByteLimit(properties).getSize()
            / RaftServerConfigKeys.Log.Appender.bufferByteLimit(properties).getSize();
    long tasks = RaftServerConfigKeys.Log.queueElementLimit(properties);
    this.backlogMax = Math.min(BACKLOG_MAX, Math.min(largestEntries, tasks / (1 + ROLL_TASKS)));
  }

  /** Whether a leader's request, or else a client's write, is routine. Takes no lock. */
  public boolean test(RaftServer.Division replica, Object append) {
    DivisionInfo info = replica.getInfo();
    if (info.getLifeCycleState() != LifeCycle.State.RUNNING) {
      return false;
    }
    try {
      RaftLog log = replica.getRaftLog();
      long next = log.getNextIndex();
      long room = backlogMax - (next - 1 - log.getFlushIndex());
      if (append instanceof AppendEntriesRequestProto request) {
        return info.isFollower()
            && info.getCurrentTerm() == request.getLeaderTerm()
            && info.getLeaderId() != null
            && request.getEntriesCount() < room
            && (request.getEntriesCount() == 0 || request.getEntries(0).getIndex() == next)
            && !conflicts(log, request);
      }
      // A leader that has been removed sleeps with its lock held.
      return info.isLeaderReady()
          && room > 0
          && replica.getRaftConf().getPeer(replica.getId()) != null;
    } catch (IllegalStateException closed) {
      return false;
    }
  }

  /** The node may have to read the log to decide whether the conflicting entries can go. */
  private static boolean conflicts(RaftLog log, AppendEntriesRequestProto request) {
    TermIndex own =
        request.hasPreviousLog() ? log.getTermIndex(request.getPreviousLog().getIndex()) : null;
    return own != null && own.getTerm() != request.getPreviousLog().getTerm();
  }
}
