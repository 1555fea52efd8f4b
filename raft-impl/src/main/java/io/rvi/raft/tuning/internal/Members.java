package io.rvi.raft.tuning.internal;

import java.io.File;
import java.util.List;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.apache.ratis.grpc.client.GrpcClientProtocolClient;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.leader.LogAppenderBase;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLog;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogCache;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogOutputStream;
import org.apache.ratis.server.storage.RaftStorageImpl;
import org.apache.ratis.thirdparty.com.google.common.cache.Cache;
import org.apache.ratis.thirdparty.io.grpc.stub.AbstractStub;
import org.apache.ratis.util.AwaitToRun;
import org.apache.ratis.util.DataQueue;
import org.apache.ratis.util.TimeDuration;
import org.jspecify.annotations.Nullable;

/**
 * Every private member of Ratis that the backend uses. The constructor looks them all up, so one
 * that is missing is found at startup. {@code ArchitectureTest} allows no lookup elsewhere.
 */
public final class Members {
  private static volatile @Nullable Members loaded;

  // The log writer
  public final PrivateField<Object> logWorker;
  public final PrivateField<Object> segmentStream;
  public final PrivateField<Object> segmentChannel;
  public final PrivateField<Boolean> forced;
  public final PrivateField<?> pendingFlush;
  public final PrivateMethod<Void> flushBuffer;

  // gRPC
  public final PrivateField<ExecutorService> replyPool;
  public final PrivateField<?> peerStub;
  public final PrivateMethod<Void> resetBackoff;
  public final PrivateField<?> appendStreams;
  public final PrivateField<?> unsentEntries;
  public final PrivateField<?> clientStub;

  // Elections
  public final PrivateField<TimeDuration> timeoutMin;
  public final PrivateField<TimeDuration> timeoutMax;
  public final PrivateField<Object> voteHolder;
  public final PrivateField<?> voteWriter;

  // What a replica holds of its entries, apart from the log
  final PrivateMethod<Void> notifyTruncated;
  final PrivateField<Object> transactions;
  final PrivateField<? super ConcurrentMap<?, ?>> contexts;
  final PrivateField<? super Cache<?, ?>> replies;

  // The log's list of segments
  final PrivateField<ReentrantReadWriteLock> logLock;
  final PrivateField<AwaitToRun> eviction;
  final PrivateField<SegmentedRaftLogCache> logCache;
  final PrivateField<Object> closedSegments;
  final PrivateField<? super List<LogSegment>> segmentList;
  final PrivateMethod<LogSegment> findSegment;

  // One segment
  final PrivateField<Long> startIndex;
  final PrivateField<Long> endIndex;
  final PrivateField<Long> fileBytes;
  final PrivateMethod<File> file;
  final PrivateMethod<Boolean> hasCache;
  final PrivateMethod<LogEntryProto> cachedEntry;
  final PrivateMethod<Void> evict;
  final PrivateMethod<Object> findRecord;
  final PrivateField<Long> recordPosition;

  private Members() throws ReflectiveOperationException {
    Class<?> worker = hidden("server.raftlog.segmented.SegmentedRaftLogWorker");
    Class<?> channel = hidden("server.raftlog.segmented.BufferedWriteChannel");
    logWorker = new PrivateField<>(SegmentedRaftLog.class, "fileLogWorker", Object.class);
    segmentStream = new PrivateField<>(worker, "out", Object.class);
    segmentChannel = new PrivateField<>(SegmentedRaftLogOutputStream.class, "out", Object.class);
    forced = new PrivateField<>(channel, "forced", boolean.class);
    pendingFlush = new PrivateField<>(channel, "flushFuture", AtomicReference.class);
    flushBuffer = new PrivateMethod<>(channel, "flushBuffer", void.class);

    Class<?> peer = hidden("grpc.server.GrpcServerProtocolClient");
    replyPool = new PrivateField<>(GrpcServicesImpl.class, "executor", ExecutorService.class);
    peerStub = new PrivateField<>(peer, "asyncStub", AbstractStub.class);
    resetBackoff = new PrivateMethod<>(peer, "resetConnectBackoff", void.class);
    appendStreams =
        new PrivateField<>(GrpcLogAppender.class, "appendLogRequestObserver", Object.class);
    unsentEntries = new PrivateField<>(LogAppenderBase.class, "buffer", DataQueue.class);
    clientStub =
        new PrivateField<>(GrpcClientProtocolClient.class, "asyncStub", AbstractStub.class);

    Class<?> timers = hidden("server.impl.DivisionPropertiesImpl");
    Class<?> holder = hidden("server.storage.RaftStorageImpl$MetaFile");
    timeoutMin = new PrivateField<>(timers, "rpcTimeoutMin", TimeDuration.class);
    timeoutMax = new PrivateField<>(timers, "rpcTimeoutMax", TimeDuration.class);
    voteHolder = new PrivateField<>(RaftStorageImpl.class, "metaFile", Object.class);
    voteWriter = new PrivateField<>(holder, "ref", AtomicReference.class);

    Class<?> replica = hidden("server.impl.RaftServerImpl");
    notifyTruncated =
        new PrivateMethod<>(replica, "notifyTruncatedLogEntry", void.class, LogEntryProto.class);
    transactions = new PrivateField<>(replica, "transactionManager", Object.class);
    contexts =
        new PrivateField<>(
            hidden("server.impl.TransactionManager"), "contexts", ConcurrentMap.class);
    replies = new PrivateField<>(hidden("server.impl.RetryCacheImpl"), "cache", Cache.class);

    Class<?> list = hidden("server.raftlog.segmented.SegmentedRaftLogCache$LogSegmentList");
    logLock = new PrivateField<>(RaftLogBase.class, "lock", ReentrantReadWriteLock.class);
    eviction = new PrivateField<>(SegmentedRaftLog.class, "cacheEviction", AwaitToRun.class);
    logCache = new PrivateField<>(SegmentedRaftLog.class, "cache", SegmentedRaftLogCache.class);
    closedSegments =
        new PrivateField<>(SegmentedRaftLogCache.class, "closedSegments", Object.class);
    segmentList = new PrivateField<>(list, "segments", List.class);
    findSegment =
        new PrivateMethod<>(
            SegmentedRaftLogCache.class, "getSegment", LogSegment.class, long.class);

    Class<?> record = hidden("server.raftlog.segmented.LogSegment$LogRecord");
    startIndex = new PrivateField<>(LogSegment.class, "startIndex", long.class);
    endIndex = new PrivateField<>(LogSegment.class, "endIndex", long.class);
    fileBytes = new PrivateField<>(LogSegment.class, "totalFileSize", long.class);
    file = new PrivateMethod<>(LogSegment.class, "getFile", File.class);
    hasCache = new PrivateMethod<>(LogSegment.class, "hasCache", boolean.class);
    cachedEntry =
        new PrivateMethod<>(
            LogSegment.class, "getEntryFromCache", LogEntryProto.class, TermIndex.class);
    evict = new PrivateMethod<>(LogSegment.class, "evictCache", void.class);
    findRecord = new PrivateMethod<>(LogSegment.class, "getLogRecord", Object.class, long.class);
    recordPosition = new PrivateField<>(record, "offset", long.class);
  }

  /** Finds a class without initializing it, because that could change JVM-wide state. */
  private static Class<?> hidden(String name) throws ClassNotFoundException {
    return Class.forName("org.apache.ratis." + name, false, Members.class.getClassLoader());
  }

  /** Looks up every member, unless that has been done. */
  public static Members load() throws ReflectiveOperationException {
    Members members = loaded;
    if (members == null) {
      members = new Members();
      loaded = members;
    }
    return members;
  }

  /** Returns the members. This cannot fail once a node or a client has started. */
  public static Members get() {
    try {
      return load();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("Ratis has been changed", e);
    }
  }
}
