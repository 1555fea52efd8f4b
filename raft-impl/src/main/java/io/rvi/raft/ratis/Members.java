package io.rvi.raft.ratis;

import java.io.File;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.LogEntryHeader;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLog;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogCache;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogOutputStream;
import org.apache.ratis.server.storage.RaftStorageImpl;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.thirdparty.com.google.common.cache.Cache;
import org.apache.ratis.util.AwaitForSignal;
import org.apache.ratis.util.AwaitToRun;
import org.apache.ratis.util.BiWeakValueCache;
import org.apache.ratis.util.MemoizedSupplier;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;
import org.jspecify.annotations.Nullable;

/**
 * Every private member of Ratis that the backend uses. Creating the instance looks them all up, so
 * one that is missing is found at startup. {@code ArchitectureTest} allows no lookup elsewhere.
 */
final class Members {
  private static volatile @Nullable Members loaded;

  // The log writer
  private final Class<?> worker = hidden("server.raftlog.segmented.SegmentedRaftLogWorker");
  final Class<?> rollTask =
      hidden("server.raftlog.segmented.SegmentedRaftLogWorker$FinalizeLogSegment");
  final Class<?> startTask =
      hidden("server.raftlog.segmented.SegmentedRaftLogWorker$StartLogSegment");
  final Class<?> truncateTask =
      hidden("server.raftlog.segmented.SegmentedRaftLogWorker$TruncateLog");
  final PrivateField<Object> logWorker =
      new PrivateField<>(SegmentedRaftLog.class, "fileLogWorker", Object.class);
  final PrivateField<Object> writerQueue = new PrivateField<>(worker, "queue", Object.class);
  final PrivateField<SegmentedRaftLogOutputStream> segmentStream =
      new PrivateField<>(worker, "out", SegmentedRaftLogOutputStream.class);
  final PrivateField<ByteBuffer> writeBuffer =
      new PrivateField<>(worker, "writeBuffer", ByteBuffer.class);
  private final Class<?> task = hidden("server.raftlog.segmented.SegmentedRaftLog$Task");
  final PrivateMethod<Object> taskResult = new PrivateMethod<>(task, "getFuture", Object.class);
  final PrivateMethod<Integer> taskBytes =
      new PrivateMethod<>(task, "getSerializedSize", int.class);

  // Elections
  private final Class<?> timers = hidden("server.impl.DivisionPropertiesImpl");
  private final Class<?> holder = hidden("server.storage.RaftStorageImpl$MetaFile");
  final PrivateField<TimeDuration> timeoutMin =
      new PrivateField<>(timers, "rpcTimeoutMin", TimeDuration.class);
  final PrivateField<TimeDuration> timeoutMax =
      new PrivateField<>(timers, "rpcTimeoutMax", TimeDuration.class);
  final PrivateField<Object> voteHolder =
      new PrivateField<>(RaftStorageImpl.class, "metaFile", Object.class);
  final PrivateField<?> voteWriter = new PrivateField<>(holder, "ref", AtomicReference.class);

  // What a replica holds of its entries, apart from the log
  private final Class<?> replica = hidden("server.impl.RaftServerImpl");
  final PrivateMethod<Void> notifyTruncated =
      new PrivateMethod<>(replica, "notifyTruncatedLogEntry", void.class, LogEntryProto.class);
  final PrivateField<Object> transactions =
      new PrivateField<>(replica, "transactionManager", Object.class);
  final PrivateField<? super ConcurrentMap<?, ?>> contexts =
      new PrivateField<>(hidden("server.impl.TransactionManager"), "contexts", ConcurrentMap.class);
  final PrivateField<? super Cache<?, ?>> replies =
      new PrivateField<>(hidden("server.impl.RetryCacheImpl"), "cache", Cache.class);

  // The log's list of segments
  private final Class<?> list =
      hidden("server.raftlog.segmented.SegmentedRaftLogCache$LogSegmentList");
  final PrivateField<AwaitToRun> eviction =
      new PrivateField<>(SegmentedRaftLog.class, "cacheEviction", AwaitToRun.class);
  final PrivateField<SegmentedRaftLogCache> logCache =
      new PrivateField<>(SegmentedRaftLog.class, "cache", SegmentedRaftLogCache.class);
  final PrivateField<LogSegment> openSegment =
      new PrivateField<>(SegmentedRaftLogCache.class, "openSegment", LogSegment.class);
  final PrivateField<SizeInBytes> entryBytesMax =
      new PrivateField<>(SegmentedRaftLogCache.class, "maxOpSize", SizeInBytes.class);
  final PrivateField<Object> closedSegments =
      new PrivateField<>(SegmentedRaftLogCache.class, "closedSegments", Object.class);
  final PrivateField<? super List<LogSegment>> segmentList =
      new PrivateField<>(list, "segments", List.class);
  final PrivateMethod<LogSegment> findSegment =
      new PrivateMethod<>(SegmentedRaftLogCache.class, "getSegment", LogSegment.class, long.class);

  // One segment
  final PrivateField<Long> startIndex =
      new PrivateField<>(LogSegment.class, "startIndex", long.class);
  final PrivateMethod<File> file = new PrivateMethod<>(LogSegment.class, "getFile", File.class);
  final PrivateField<? super Map<TermIndex, LogEntryProto>> entryCache =
      new PrivateField<>(LogSegment.class, "entryCache", Map.class);

  // A segment's index
  private final Class<?> index = hidden("server.raftlog.segmented.LogSegment$Records");
  private final Class<?> record = hidden("server.raftlog.segmented.LogSegment$LogRecord");
  final PrivateField<Object> records =
      new PrivateField<>(LogSegment.class, "records", Object.class);
  final PrivateField<? super ConcurrentNavigableMap<?, ?>> recordMap =
      new PrivateField<>(index, "map", ConcurrentNavigableMap.class);
  final PrivateField<Long> recordPosition = new PrivateField<>(record, "offset", long.class);
  final PrivateField<LogEntryHeader> recordHeader =
      new PrivateField<>(record, "logEntryHeader", LogEntryHeader.class);
  final PrivateConstructor newRecord =
      new PrivateConstructor(record, long.class, LogEntryProto.class);
  final PrivateField<?> termIndexCache =
      new PrivateField<>(TermIndex.Impl.class, "CACHE", BiWeakValueCache.class);
  final PrivateField<? super ConcurrentMap<?, ?>> internedTerms =
      new PrivateField<>(BiWeakValueCache.class, "map", ConcurrentMap.class);

  // Building a replica's log
  private final Class<?> state = hidden("server.impl.ServerState");
  final PrivateField<Object> replicaState = new PrivateField<>(replica, "state", Object.class);
  final PrivateField<? super MemoizedSupplier<RaftLog>> logSupplier =
      new PrivateField<>(state, "log", MemoizedSupplier.class);
  final PrivateMethod<TransactionContext> context =
      new PrivateMethod<>(
          replica,
          "getTransactionContext",
          TransactionContext.class,
          LogEntryProto.class,
          Boolean.class);
  final PrivateMethod<Void> updateCommit =
      new PrivateMethod<>(replica, "submitUpdateCommitEvent", void.class);
  final PrivateMethod<Boolean> adoptVoters =
      new PrivateMethod<>(state, "setRaftConf", boolean.class, LogEntryProto.class);

  // Work that Ratis would hand to another thread
  private final Class<?> leader = hidden("server.impl.LeaderStateImpl");
  private final Class<?> applier = hidden("server.impl.StateMachineUpdater");
  final PrivateField<ExecutorService> serverPool =
      new PrivateField<>(replica, "serverExecutor", ExecutorService.class);
  final PrivateField<Object> role = new PrivateField<>(replica, "role", Object.class);
  final PrivateMethod<Object> leaderState =
      new PrivateMethod<>(hidden("server.impl.RoleInfo"), "getLeaderState", Object.class);
  final PrivateMethod<Void> commit = new PrivateMethod<>(leader, "updateCommit", void.class);
  final PrivateMethod<Boolean> isTransferring =
      new PrivateMethod<>(replica, "isSteppingDown", boolean.class);
  final PrivateField<Object> transfers =
      new PrivateField<>(replica, "transferLeadership", Object.class);
  final PrivateField<?> pendingTransfer =
      new PrivateField<>(
          hidden("server.impl.TransferLeadership"), "pending", AtomicReference.class);
  final PrivateMethod<Object> transferReply =
      new PrivateMethod<>(
          hidden("server.impl.TransferLeadership$PendingRequest"), "getReplyFuture", Object.class);
  final PrivateField<Object> updater =
      new PrivateField<>(state, "stateMachineUpdater", Object.class);
  final PrivateField<AwaitForSignal> commitSignal =
      new PrivateField<>(applier, "awaitForSignal", AwaitForSignal.class);
  final PrivateMethod<Object> apply =
      new PrivateMethod<>(applier, "applyLog", Object.class, CompletableFuture.class);

  private Members() throws ReflectiveOperationException {}

  /** Finds a class without initializing it, because that could change JVM-wide state. */
  private static Class<?> hidden(String name) throws ClassNotFoundException {
    return Class.forName("org.apache.ratis." + name, false, Members.class.getClassLoader());
  }

  /** Looks up every member, unless that has been done. */
  static Members load() throws ReflectiveOperationException {
    Members members = loaded;
    if (members == null) {
      members = new Members();
      loaded = members;
    }
    return members;
  }

  /** Returns the members. This cannot fail once a node or a client has started. */
  static Members get() {
    try {
      return load();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("Ratis has been changed", e);
    }
  }
}
