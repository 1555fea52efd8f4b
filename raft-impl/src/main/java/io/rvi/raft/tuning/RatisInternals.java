package io.rvi.raft.tuning;

import io.rvi.spi.StartException;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.net.URL;
import java.util.Collections;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.grpc.client.GrpcClientProtocolClient;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.LogAppenderBase;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLog;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogOutputStream;
import org.apache.ratis.server.storage.RaftStorageImpl;
import org.apache.ratis.thirdparty.io.grpc.stub.AbstractStub;
import org.apache.ratis.util.DataQueue;
import org.apache.ratis.util.TimeDuration;
import org.jspecify.annotations.Nullable;

/**
 * The private members of Ratis that this package uses. Another release could keep their names but
 * change their meaning, so only the release that they were verified against is accepted.
 */
public final class RatisInternals {
  /** The only release of Ratis that the backend runs on. */
  public static final String VERSION = "3.3.0";

  private static final String LOG_PACKAGE = SegmentedRaftLog.class.getPackageName();

  private static volatile @Nullable RatisInternals loaded;

  final PrivateField<Object> logWorker;
  final PrivateField<Object> segmentStream;
  final PrivateField<Object> segmentChannel;
  final PrivateField<Boolean> forced;
  final PrivateField<?> pendingFlush;
  final Method flushBuffer;
  final PrivateField<ExecutorService> replyPool;
  final PrivateField<?> peerStub;
  final Method resetBackoff;
  final PrivateField<?> appendStreams;
  final PrivateField<?> unsentEntries;
  final PrivateField<?> clientStub;
  final PrivateField<TimeDuration> timeoutMin;
  final PrivateField<TimeDuration> timeoutMax;
  final PrivateField<Object> voteHolder;
  final PrivateField<?> voteWriter;

  private RatisInternals() throws ReflectiveOperationException {
    Class<?> worker = Class.forName(LOG_PACKAGE + ".SegmentedRaftLogWorker");
    Class<?> channel = Class.forName(LOG_PACKAGE + ".BufferedWriteChannel");
    Class<?> peer =
        Class.forName(GrpcServicesImpl.class.getPackageName() + ".GrpcServerProtocolClient");
    logWorker = new PrivateField<>(SegmentedRaftLog.class, "fileLogWorker", Object.class);
    segmentStream = new PrivateField<>(worker, "out", Object.class);
    segmentChannel = new PrivateField<>(SegmentedRaftLogOutputStream.class, "out", Object.class);
    forced = new PrivateField<>(channel, "forced", boolean.class);
    pendingFlush = new PrivateField<>(channel, "flushFuture", AtomicReference.class);
    flushBuffer = channel.getDeclaredMethod("flushBuffer");
    flushBuffer.setAccessible(true);
    replyPool = new PrivateField<>(GrpcServicesImpl.class, "executor", ExecutorService.class);
    peerStub = new PrivateField<>(peer, "asyncStub", AbstractStub.class);
    resetBackoff = peer.getDeclaredMethod("resetConnectBackoff");
    resetBackoff.setAccessible(true);
    appendStreams =
        new PrivateField<>(GrpcLogAppender.class, "appendLogRequestObserver", Object.class);
    unsentEntries = new PrivateField<>(LogAppenderBase.class, "buffer", DataQueue.class);
    clientStub =
        new PrivateField<>(GrpcClientProtocolClient.class, "asyncStub", AbstractStub.class);
    Class<?> timers =
        Class.forName(RaftServer.class.getPackageName() + ".impl.DivisionPropertiesImpl");
    timeoutMin = new PrivateField<>(timers, "rpcTimeoutMin", TimeDuration.class);
    timeoutMax = new PrivateField<>(timers, "rpcTimeoutMax", TimeDuration.class);
    voteHolder = new PrivateField<>(RaftStorageImpl.class, "metaFile", Object.class);
    Class<?> holder = Class.forName(RaftStorageImpl.class.getName() + "$MetaFile");
    voteWriter = new PrivateField<>(holder, "ref", AtomicReference.class);
  }

  /**
   * Checks and loads the Ratis on the class path.
   *
   * @throws StartException if it is another release, or lacks a member
   */
  public static void require() throws StartException {
    if (loaded != null) {
      return;
    }
    try {
      requireVersion();
      JvmWideState.loadGrpc();
      loaded = new RatisInternals();
    } catch (IOException | ReflectiveOperationException | LinkageError e) {
      throw refusal("has been changed (" + e + ")", e);
    }
  }

  static RatisInternals get() {
    try {
      require();
    } catch (StartException e) {
      throw new IllegalStateException(e.getMessage(), e);
    }
    return Objects.requireNonNull(loaded);
  }

  /**
   * Checks the version file in each Ratis jar. Shading usually keeps that file; if it does not,
   * only the members are checked.
   */
  private static void requireVersion() throws IOException, StartException {
    ClassLoader loader = RatisInternals.class.getClassLoader();
    for (URL file : Collections.list(loader.getResources("ratis-version.properties"))) {
      Properties properties = new Properties();
      try (InputStream in = file.openStream()) {
        properties.load(in);
      }
      String version = properties.getProperty("version");
      if (!VERSION.equals(version)) {
        throw refusal("is " + version + " according to " + file, null);
      }
    }
  }

  private static StartException refusal(String found, @Nullable Throwable cause) {
    return new StartException(
        StartException.Kind.CONFIGURATION,
        "the raft backend depends on the internals of Ratis "
            + VERSION
            + ", for example to keep flush=none free of fsyncs, but the Ratis on the class path "
            + found
            + "; use the unmodified org.apache.ratis artifacts of version "
            + VERSION,
        cause);
  }
}
