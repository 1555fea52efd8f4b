package io.rvi.raft.ratis;

import io.rvi.raft.storage.SegmentFile;
import io.rvi.raft.storage.UnsyncedSegments;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.util.MemoizedSupplier;
import org.apache.ratis.util.SizeInBytes;
import org.jspecify.annotations.Nullable;

/**
 * Builds a replica's log from Ratis's own, which still matches, rolls, truncates and purges. Each
 * segment gets a {@linkplain PackedRecords packed index}, a {@linkplain LogEntries bounded cache}
 * and a {@link SegmentWriter}.
 *
 * <p>That must begin before the log is loaded, or a restart would need several times the heap of
 * the running node. Ratis builds and loads a log in one step, {@code ServerState.initRaftLog}, so
 * this class repeats that step.
 */
public final class ReplicaLog implements WriterQueue.Listener {
  /** The property that keeps the fsync which Ratis's {@code unsafe-flush} queues for each write. */
  public static final String BACKGROUND_FSYNC_KEY = "log.background.fsync";

  private static final Members RATIS = Members.get();

  /** Exceeds the largest entry that any setting allows. */
  private static final SizeInBytes READABLE_ENTRY = SizeInBytes.valueOf("32MB");

  private final RaftServer.Division replica;
  private final SegmentedRaftLog log;
  private final Object writer;
  private final WriterQueue queue;
  private final LogEntries entries;
  private final Path home;
  private final SegmentSyncs syncs;

  /** Null if Ratis's own stream writes the segments. */
  private final SegmentWriter.@Nullable Policy policy;

  /** The file that each queued task will create, if it creates one. */
  private final Map<Object, SegmentFile> startedFiles = new ConcurrentHashMap<>();

  /** Ratis changes no file once a task has failed. Accessed only on the writer's thread. */
  private boolean hasFailed;

  private ReplicaLog(
      RaftServer.Division replica, RaftStorage storage, boolean backgroundFsync, Runnable flushed) {
    RaftProperties properties = new RaftProperties(replica.getRaftServer().getProperties());
    boolean fsync = !RaftServerConfigKeys.Log.unsafeFlushEnabled(properties);
    this.replica = replica;
    this.home = storage.getStorageDir().getRoot().toPath();
    this.syncs = new SegmentSyncs(new UnsyncedSegments(home));
    this.policy = fsync || !backgroundFsync ? takeOverWriting(properties, fsync) : null;
    this.log =
        SegmentedRaftLog.newBuilder()
            .setMemberId(replica.getMemberId())
            .setServer(replica)
            .setNotifyTruncatedLogEntry(entry -> RATIS.notifyTruncated.call(replica, entry))
            .setGetTransactionContext((entry, create) -> RATIS.context.call(replica, entry, create))
            .setSubmitUpdateCommitEvent(flushed)
            .setStorage(storage)
            .setSnapshotIndexSupplier(() -> snapshotIndex(replica))
            .setProperties(properties)
            .build();
    this.writer = RATIS.logWorker.get(log);
    this.entries = new LogEntries(log, EntryCache.of(replica.getRaftServer()));
    this.queue = new WriterQueue(writer, properties, this);
  }

  /**
   * Sets up a partition's log, with {@link Handoffs}. Must be called while the replica's state
   * machine initializes.
   */
  public static void installForPartition(RaftServer.Division replica, RaftStorage storage) {
    Handoffs handoffs = Handoffs.install(replica);
    boolean backgroundFsync =
        replica.getRaftServer().getProperties().getBoolean(BACKGROUND_FSYNC_KEY, false);
    install(
        replica,
        () -> {
          ReplicaLog built = new ReplicaLog(replica, storage, backgroundFsync, handoffs::flushed);
          handoffs.attach(built.queue, built.entries);
          return built;
        });
  }

  /**
   * Sets up the catalog's log, which is synced after each write even if nothing waits for that.
   * Must be called while the replica's state machine initializes.
   */
  public static void installForCatalog(RaftServer.Division replica, RaftStorage storage) {
    install(
        replica,
        () -> new ReplicaLog(replica, storage, true, () -> RATIS.updateCommit.call(replica)));
  }

  private static void install(RaftServer.Division replica, Supplier<ReplicaLog> build) {
    TermIndexes.stopInterning();
    DiscardedEntries.keepFewReplies(replica);
    Object state = RATIS.replicaState.get(replica);
    RATIS.logSupplier.set(state, MemoizedSupplier.valueOf(() -> build.get().open(state)));
  }

  /** Makes Ratis call the flush of the {@link SegmentWriter}, which decides about fsyncs. */
  private static SegmentWriter.Policy takeOverWriting(RaftProperties properties, boolean fsync) {
    SegmentWriter.Policy policy =
        new SegmentWriter.Policy(
            fsync,
            RaftServerConfigKeys.Log.segmentSizeMax(properties).getSize(),
            RaftServerConfigKeys.Log.preallocatedSize(properties).getSize());
    RaftServerConfigKeys.Log.setUnsafeFlushEnabled(properties, false);
    return policy;
  }

  private static long snapshotIndex(RaftServer.Division replica) {
    SnapshotInfo latest = replica.getStateMachine().getLatestSnapshot();
    return latest == null ? RaftLog.INVALID_LOG_INDEX : latest.getIndex();
  }

  private RaftLog open(Object state) {
    // The thread would evict whole segments, and can deadlock with the close of the log.
    RATIS.eviction.get(log).close();
    RATIS.writerQueue.set(writer, queue);
    // Ratis would read only entries that this node's present settings allow.
    RATIS.entryBytesMax.set(RATIS.logCache.get(log), READABLE_ENTRY);
    RATIS.segmentList.set(RATIS.closedSegments.get(RATIS.logCache.get(log)), new ClosedSegments());
    try {
      log.open(log.getSnapshotIndex(), entry -> RATIS.adoptVoters.call(state, entry));
      Segment inProgress = Segment.inProgress(log);
      if (inProgress != null) {
        entries.adopt(inProgress);
        replaceStream(SegmentFile.inProgress(home, inProgress.firstIndex()));
      }
    } catch (IOException e) {
      throw new IllegalStateException(replica.getMemberId() + ": can't open the log", e);
    }
    return log;
  }

  @Override
  public void queuing(Object task) {
    Segment begun = RATIS.startTask.isInstance(task) ? Segment.inProgress(log) : null;
    if (begun != null) {
      entries.adopt(begun);
      startedFiles.put(task, SegmentFile.inProgress(home, begun.firstIndex()));
    }
  }

  @Override
  public boolean takesOver(Object task) {
    if (RATIS.rollTask.isInstance(task)
        && RATIS.segmentStream.getOrNull(writer) instanceof SegmentWriter full) {
      full.markFull();
    }
    SegmentFile file = RATIS.startTask.isInstance(task) ? startedFiles.get(task) : null;
    boolean isStarted = file != null && start(file);
    if (isStarted) {
      startedFiles.remove(task);
    }
    return isStarted;
  }

  /**
   * Begins a segment without Ratis's fsync of the header, which would wait for the sync of the
   * segment before. Returns false to leave the task to Ratis, which then reports what is wrong.
   */
  private boolean start(SegmentFile file) {
    if (policy == null || hasFailed || Files.exists(file.path(), LinkOption.NOFOLLOW_LINKS)) {
      return false;
    }
    try {
      // If only the new name survived a power loss, the log would have two open segments.
      syncNames();
      file.create();
      syncNames();
      RATIS.segmentStream.set(writer, newStream(file, policy));
      return true;
    } catch (IOException e) {
      var unused = file.path().toFile().delete();
      return false;
    }
  }

  /** The fsync of a file does not make its name durable. */
  private void syncNames() {
    if (policy != null && policy.fsync()) {
      syncs.syncNames();
    }
  }

  /** Ratis caches an entry after it has queued it, and so possibly after its write. */
  @Override
  public void idle() {
    entries.written(queue::isTruncating);
  }

  @Override
  public void ran(Object task) {
    hasFailed |=
        RATIS.taskResult.call(task) instanceof CompletableFuture<?> result
            && result.isCompletedExceptionally();
    SegmentFile begunByRatis = RATIS.startTask.isInstance(task) ? startedFiles.remove(task) : null;
    if (begunByRatis != null && !hasFailed && RATIS.segmentStream.getOrNull(writer) != null) {
      try {
        syncNames();
        replaceStream(begunByRatis);
      } catch (IOException e) {
        throw new UncheckedIOException(e); // Ratis then closes the replica.
      }
    }
    entries.written(queue::isTruncating);
  }

  /** Replaces the stream with which Ratis has opened the log. */
  private void replaceStream(SegmentFile file) throws IOException {
    if (policy != null) {
      RATIS.segmentStream.get(writer).close();
      RATIS.segmentStream.set(writer, newStream(file, policy));
    }
  }

  private SegmentWriter newStream(SegmentFile file, SegmentWriter.Policy policy)
      throws IOException {
    return new SegmentWriter(file, RATIS.writeBuffer.get(writer), policy, syncs);
  }

  /**
   * Ratis adds a segment when it has loaded it, rolled it, or truncated it while it was open. It
   * then holds the log's lock.
   */
  private final class ClosedSegments extends CopyOnWriteArrayList<LogSegment> {
    private static final long serialVersionUID = 1;

    @Override
    public boolean add(LogSegment hidden) {
      Segment segment = new Segment(hidden);
      entries.adopt(segment);
      segment.pack(); // Frees the slots that an open segment keeps for further entries.
      return super.add(hidden);
    }
  }
}
