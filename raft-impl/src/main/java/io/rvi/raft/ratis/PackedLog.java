package io.rvi.raft.ratis;

import java.io.IOException;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.util.MemoizedSupplier;

/**
 * Gives a replica a log that {@link PackedRecords packs} the index of each closed segment.
 *
 * <p>Packing must begin before the log is loaded, or a restart would need several times the heap of
 * the running node. Ratis builds and loads a log in one step, {@code ServerState.initRaftLog}, so
 * this class repeats that step.
 */
public final class PackedLog {
  private static final Members RATIS = Members.get();

  private PackedLog() {}

  /** Must be called while the replica's state machine initializes. */
  public static void install(RaftServer.Division replica, RaftStorage storage) {
    TermIndexes.stopInterning();
    Object state = RATIS.replicaState.get(replica);
    RATIS.logSupplier.set(state, MemoizedSupplier.valueOf(() -> open(replica, state, storage)));
  }

  private static RaftLog open(RaftServer.Division replica, Object state, RaftStorage storage) {
    SegmentedRaftLog log =
        SegmentedRaftLog.newBuilder()
            .setMemberId(replica.getMemberId())
            .setServer(replica)
            .setNotifyTruncatedLogEntry(entry -> RATIS.notifyTruncated.call(replica, entry))
            .setGetTransactionContext((entry, create) -> RATIS.context.call(replica, entry, create))
            .setSubmitUpdateCommitEvent(() -> RATIS.updateCommit.call(replica))
            .setStorage(storage)
            .setSnapshotIndexSupplier(() -> snapshotIndex(replica))
            .setProperties(replica.getRaftServer().getProperties())
            .build();
    RATIS.segmentList.set(RATIS.closedSegments.get(RATIS.logCache.get(log)), new ClosedSegments());
    try {
      log.open(log.getSnapshotIndex(), entry -> RATIS.adoptVoters.call(state, entry));
    } catch (IOException e) {
      throw new IllegalStateException(replica.getMemberId() + ": can't open the log", e);
    }
    return log;
  }

  private static long snapshotIndex(RaftServer.Division replica) {
    SnapshotInfo latest = replica.getStateMachine().getLatestSnapshot();
    return latest == null ? RaftLog.INVALID_LOG_INDEX : latest.getIndex();
  }

  /**
   * Ratis adds a segment when it has loaded it, rolled it, or truncated it while it was open. It
   * then holds the lock that a truncation needs.
   */
  private static final class ClosedSegments extends CopyOnWriteArrayList<LogSegment> {
    private static final long serialVersionUID = 1;

    @Override
    public boolean add(LogSegment segment) {
      PackedRecords.pack(segment);
      return super.add(segment);
    }
  }
}
