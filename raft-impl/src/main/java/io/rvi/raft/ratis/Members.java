package io.rvi.raft.ratis;

import java.io.File;
import java.util.List;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.LogEntryHeader;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLog;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogCache;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogOutputStream;
import org.apache.ratis.server.storage.RaftStorageImpl;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.thirdparty.com.google.common.cache.Cache;
import org.apache.ratis.util.AwaitToRun;
import org.apache.ratis.util.BiWeakValueCache;
import org.apache.ratis.util.MemoizedSupplier;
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
  private final Class<?> channel = hidden("server.raftlog.segmented.BufferedWriteChannel");
  final PrivateField<Object> logWorker =
      new PrivateField<>(SegmentedRaftLog.class, "fileLogWorker", Object.class);
  final PrivateField<Object> segmentStream = new PrivateField<>(worker, "out", Object.class);
  final PrivateField<Object> segmentChannel =
      new PrivateField<>(SegmentedRaftLogOutputStream.class, "out", Object.class);
  final PrivateField<Boolean> forced = new PrivateField<>(channel, "forced", boolean.class);
  final PrivateField<?> pendingFlush =
      new PrivateField<>(channel, "flushFuture", AtomicReference.class);
  final PrivateMethod<Void> flushBuffer = new PrivateMethod<>(channel, "flushBuffer", void.class);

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
  final PrivateField<ReentrantReadWriteLock> logLock =
      new PrivateField<>(RaftLogBase.class, "lock", ReentrantReadWriteLock.class);
  final PrivateField<AwaitToRun> eviction =
      new PrivateField<>(SegmentedRaftLog.class, "cacheEviction", AwaitToRun.class);
  final PrivateField<SegmentedRaftLogCache> logCache =
      new PrivateField<>(SegmentedRaftLog.class, "cache", SegmentedRaftLogCache.class);
  final PrivateField<LogSegment> openSegment =
      new PrivateField<>(SegmentedRaftLogCache.class, "openSegment", LogSegment.class);
  final PrivateField<Object> closedSegments =
      new PrivateField<>(SegmentedRaftLogCache.class, "closedSegments", Object.class);
  final PrivateField<? super List<LogSegment>> segmentList =
      new PrivateField<>(list, "segments", List.class);
  final PrivateMethod<LogSegment> findSegment =
      new PrivateMethod<>(SegmentedRaftLogCache.class, "getSegment", LogSegment.class, long.class);

  // One segment
  final PrivateField<Long> startIndex =
      new PrivateField<>(LogSegment.class, "startIndex", long.class);
  final PrivateField<Long> endIndex = new PrivateField<>(LogSegment.class, "endIndex", long.class);
  final PrivateField<Long> fileBytes =
      new PrivateField<>(LogSegment.class, "totalFileSize", long.class);
  final PrivateMethod<File> file = new PrivateMethod<>(LogSegment.class, "getFile", File.class);
  final PrivateMethod<Boolean> hasCache =
      new PrivateMethod<>(LogSegment.class, "hasCache", boolean.class);
  final PrivateMethod<LogEntryProto> cachedEntry =
      new PrivateMethod<>(
          LogSegment.class, "getEntryFromCache", LogEntryProto.class, TermIndex.class);
  final PrivateMethod<Void> evict = new PrivateMethod<>(LogSegment.class, "evictCache", void.class);
  final PrivateMethod<Object> findRecord =
      new PrivateMethod<>(LogSegment.class, "getLogRecord", Object.class, long.class);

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
