package io.rvi.raft.ratis;

import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.protocol.RaftServerAsynchronousProtocol;
import org.apache.ratis.thirdparty.com.google.common.util.concurrent.ForwardingExecutorService;
import org.jspecify.annotations.Nullable;

/**
 * Makes a replica acknowledge, commit and apply on the thread that has made that possible: the
 * log's writer after a write, and the network thread after an acknowledgement. Ratis wakes another
 * thread for each of these steps. The steps are still Ratis's code under Ratis's locks, and any
 * step that could wait for the disk is left to Ratis's thread. Thread-safe.
 */
public final class Handoffs {
  private static final Members RATIS = Members.get();

  /** Whether this thread is within {@link #deliver}. */
  private static final ThreadLocal<Boolean> DELIVERING = ThreadLocal.withInitial(() -> false);

  private final RaftServer.Division replica;
  private final RoutineAppends routine;
  private final Applier applier;

  /** Whether each commit appends an entry. */
  private final boolean logsCommits;

  /** Set before the replica starts. */
  private volatile @Nullable WriterQueue writer;

  private Handoffs(RaftServer.Division replica) {
    RaftProperties properties = replica.getRaftServer().getProperties();
    this.replica = replica;
    this.routine = new RoutineAppends(properties);
    this.applier = Applier.install(replica);
    this.logsCommits = RaftServerConfigKeys.Log.logMetadataEnabled(properties);
  }

  /** Must be called while the replica's state machine initializes. */
  static Handoffs install(RaftServer.Division replica) {
    Handoffs handoffs = new Handoffs(replica);
    RATIS.serverPool.set(replica, handoffs.new Pool(RATIS.serverPool.get(replica)));
    return handoffs;
  }

  void attach(WriterQueue queue, LogEntries entries) {
    writer = queue;
    applier.attach(queue, entries);
  }

  /**
   * Passes a leader's request to a replica. If nothing has to be written, the reply is complete
   * when this method returns.
   */
  public static CompletableFuture<AppendEntriesReplyProto> deliver(
      RaftServer.Division replica, AppendEntriesRequestProto request) throws IOException {
    DELIVERING.set(true);
    try {
      return ((RaftServerAsynchronousProtocol) replica).appendEntriesAsync(request);
    } finally {
      DELIVERING.set(false);
    }
  }

  /**
   * Commits what a follower's new match index allows. Does not wait for the disk, provided that the
   * caller rules out a vote in progress. Returns false if Ratis's own thread must be told instead.
   */
  public static boolean acknowledged(
      RaftServer.Division replica, LeaderState leader, FollowerInfo follower) {
    return RATIS.serverPool.get(replica) instanceof Pool pool
        && !leader.isFollowerBootstrapping(follower)
        && Boolean.FALSE.equals(RATIS.isTransferring.call(replica))
        && (follower.getMatchIndex() <= replica.getRaftLog().getLastCommittedIndex()
            || pool.handoffs().commit());
  }

  /** Called by the log's writer when the flush index has changed. */
  void flushed() {
    if (replica.getInfo().isLeader()) {
      Objects.requireNonNull(writer)
          .defer(
              () -> {
                if (!commit()) {
                  RATIS.updateCommit.call(replica);
                }
              });
    }
  }

  /** Applies Ratis's commit rule. Returns false if Ratis's own thread must do that. */
  private boolean commit() {
    // The first check keeps the caller from waiting for a lock holder that waits for the disk.
    if (!isRoutine()) {
      return false;
    }
    synchronized (replica) {
      Optional<?> leader = (Optional<?>) RATIS.leaderState.call(RATIS.role.get(replica));
      if (leader == null || leader.isEmpty() || !isRoutine()) {
        return false;
      }
      applier.applyAfter(() -> RATIS.commit.call(leader.get()));
      return true;
    }
  }

  /** Committing a voter change appends an entry, or sleeps and closes the replica. */
  private boolean isRoutine() {
    return !logsCommits
        && routine.isReadyLeader(replica)
        && replica.getRaftConf().getLogEntryIndex() <= replica.getRaftLog().getLastCommittedIndex();
  }

  /**
   * Ratis's pool for a replica. A follower's replies skip it. Its other tasks need it, because they
   * block, for example on the request that transfers leadership.
   */
  private final class Pool extends ForwardingExecutorService {
    private final ExecutorService pool;

    /** Chained appends use the pool for the append itself. */
    private final boolean chains =
        RaftServerConfigKeys.Log.appendEntriesComposeEnabled(
            replica.getRaftServer().getProperties());

    Pool(ExecutorService pool) {
      this.pool = pool;
    }

    Handoffs handoffs() {
      return Handoffs.this;
    }

    @Override
    protected ExecutorService delegate() {
      return pool;
    }

    @Override
    public void execute(Runnable task) {
      WriterQueue queue = writer;
      if (!chains && queue != null && queue.isWriterThread()) {
        queue.defer(task);
      } else if (!chains && DELIVERING.get()) {
        task.run();
      } else {
        pool.execute(task);
      }
    }
  }
}
