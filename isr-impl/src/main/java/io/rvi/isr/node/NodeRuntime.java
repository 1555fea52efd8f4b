package io.rvi.isr.node;

import io.netty.channel.EventLoop;
import io.rvi.isr.coordination.CoordinationSpec;
import io.rvi.isr.log.Disk;
import io.rvi.isr.log.LogFailure;
import io.rvi.isr.log.WatchedDisk;
import io.rvi.isr.wire.Transport;
import io.rvi.spi.NodeSpec;
import io.rvi.spi.NodeStatus;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One run of an {@link IsrNode}: opens its storage, joins the cluster, serves, and stops. Its
 * status goes from {@code RUNNING} to {@code STOPPED}. If a replica halts or the disk hangs, the
 * status is {@code FAILED} until this runtime is stopped.
 */
final class NodeRuntime {
  private static final Logger LOG = LoggerFactory.getLogger(IsrNode.class);

  /**
   * The number of disk threads. Three threads allow two concurrent fsyncs of different logs, plus
   * one write of a log's metadata files.
   */
  private static final int DISK_THREADS = 3;

  /** Timeout for closing the logs and similar blocking steps, since a disk may never respond. */
  static final long STOP_MS_MAX = 10_000;

  /** How long a stop waits for a disk that is known to hang, in case it has just recovered. */
  private static final long HUNG_STOP_MS_MAX = 1_000;

  /** Timeout for opening the logs, long enough to scan segments on a slow disk after a crash. */
  private static final long OPEN_MS_MAX = 300_000;

  private final NodeSpec spec;
  private final NodeSettings settings;
  private final CachedCluster view = new CachedCluster();
  private final AtomicBoolean stopped = new AtomicBoolean();
  private final RequestDispatcher dispatcher;
  private final Transport transport;
  private final EventLoop loop;
  private final ThreadPoolExecutor pool;
  private final WatchedDisk disk;
  private final DiskWatch watch;
  private final Runnable replace;
  private final CommitReporter reporter;
  private final CompletableFuture<Boolean> released = new CompletableFuture<>();
  private volatile @Nullable NodeStorage storage;
  private volatile @Nullable Membership membership;
  private volatile NodeStatus status = new NodeStatus(NodeStatus.State.RUNNING, "");

  /**
   * Creates a runtime. It calls {@code replace} when the disk hangs or ZooKeeper has been restored
   * to an earlier state, unless the runtime has already failed or stopped.
   */
  NodeRuntime(
      NodeSpec spec,
      NodeSettings settings,
      Disk beneath,
      CommitReporter reporter,
      Runnable replace) {
    this.reporter = reporter;
    this.replace = replace;
    this.spec = spec;
    this.settings = settings;
    this.dispatcher = new RequestDispatcher(settings.recordBytesMax(), view);
    this.transport = Transport.start("isr-" + spec.id(), 1, Transport.FRAME_BYTES_MAX);
    this.loop = transport.eventLoop();
    this.pool = NodeThreads.diskPool(spec.id(), DISK_THREADS);
    this.disk = new WatchedDisk(beneath);
    this.watch =
        new DiskWatch(
            spec.id(), disk, settings.stallMax(), settings.replica().flush(), this::diskHangs);
  }

  Thread thread(String name, Runnable work) {
    return NodeThreads.daemon(spec.id(), name, work);
  }

  /**
   * Starts the runtime and returns once the node serves requests. If this method throws, the caller
   * must call {@link #halt}.
   */
  void begin(String zooKeeper, String bootToken) throws StartException {
    try {
      // Bind first: a port conflict is cheap to detect, and peers may connect once we register.
      transport.listen(spec.listen(), spec.cluster(), spec.id().value(), dispatcher);
      NodeStorage opened =
          onLoop(
              OPEN_MS_MAX,
              () -> {
                // Set the field here, so that halt() releases the storage even after a timeout.
                storage = NodeStorage.open(disk, spec, settings, bootToken, loop, pool);
                return storage();
              });
      Membership joining =
          onLoop(
              STOP_MS_MAX,
              () ->
                  new Membership(
                      spec, settings, coordinationSpec(zooKeeper, opened), reporter, this));
      membership = joining;
      UUID clusterId = joining.join();
      onLoop(
          STOP_MS_MAX,
          () -> {
            opened.bind(clusterId);
            return clusterId;
          });
      // The ticks stop when the loop does. They are never cancelled, because cancelling them could
      // throw after the loop has stopped.
      var unusedTicks =
          loop.scheduleAtFixedRate(
              () -> tick(joining),
              settings.replica().tickMs(),
              settings.replica().tickMs(),
              TimeUnit.MILLISECONDS);

    } catch (LogFailure e) {
      throw startFailure(e);
    } catch (IOException e) {
      throw new StartException(
          StartException.Kind.MACHINE,
          "node " + spec.id() + " " + e.getMessage() + "; free the port or choose another",
          e);
    }
  }

  void watchDisk() {
    watch.start();
  }

  /**
   * Runs one tick and catches any exception. An uncaught exception would cancel the periodic task,
   * and no timeout would fire again.
   */
  private void tick(Membership joined) {
    try {
      joined.tick();
    } catch (RuntimeException | Error e) {
      if (status.state() == NodeStatus.State.RUNNING) {
        LOG.error("node {} stops after an internal error", spec.id(), e);
      }
      failed("internal error: " + e);
    }
  }

  private CoordinationSpec coordinationSpec(String zooKeeper, NodeStorage opened)
      throws LogFailure {
    return new CoordinationSpec(
        zooKeeper,
        spec.cluster(),
        opened.clusterId(),
        spec.id(),
        opened.storageId(),
        settings.sessionTimeout(),
        settings.startTimeout());
  }

  private static StartException startFailure(LogFailure failure) {
    StartException.Kind kind =
        failure.kind() == LogFailure.Kind.DISK
            ? StartException.Kind.MACHINE
            : StartException.Kind.STORAGE;
    return new StartException(kind, String.valueOf(failure.getMessage()), failure);
  }

  /** Runs work on the event loop and blocks for its result. Only for starting and stopping. */
  private <T> T onLoop(long msMax, Callable<T> work) throws LogFailure {
    try {
      return loop.submit(work).get(msMax, TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof LogFailure failure) {
        throw failure;
      }
      throw new CompletionException(e.getCause());
    } catch (TimeoutException e) {
      throw new LogFailure(
          LogFailure.Kind.DISK, "the disk under " + spec.dataDir() + " does not respond", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CompletionException(e);
    }
  }

  /** Marks the node as failed, for example after a replica halts, and leaves the cluster. */
  void failed(String reason) {
    if (noteFailed(reason)) {
      LOG.error("node {} is out of service: {}", spec.id(), reason);
      Membership leaving = membership;
      if (leaving != null) {
        leaving.reportCommitted();
        // Leave the cluster on a new thread. The call blocks, so it cannot run on the event loop.
        // It cannot use the disk threads either, because they may be stuck.
        thread("leave", leaving::end).start();
      }
    }
  }

  /**
   * Requests the replacement of this runtime, because its knowledge of the cluster is no longer
   * valid.
   */
  void startOver(String reason) {
    if (noteFailed(reason)) {
      LOG.error("node {} restarts: {}", spec.id(), reason);
      replace.run();
    }
  }

  private synchronized boolean noteFailed(String reason) {
    if (status.state() != NodeStatus.State.RUNNING) {
      return false;
    }
    status = new NodeStatus(NodeStatus.State.FAILED, reason);
    return true;
  }

  /**
   * Leaves the cluster because the disk hangs. Runs on the watch's thread and must not wait for the
   * event loop or the disk threads, which may be blocked indefinitely.
   *
   * <p>A disk operation that returns later is treated as a failed write (R16). The blocked event
   * loop task and any tasks already scheduled may still send responses. Those responses are safe
   * even if a new leader has been elected: an append or linearizable read is answered only after
   * every electable replica has acknowledged or confirmed it, and a fetch response is valid only in
   * its own epoch (R1, R3).
   */
  private void diskHangs(String reason) {
    // Record the reason first, so that errors from the failed disk cannot take its place.
    boolean first = noteFailed(reason);
    disk.fail(reason);
    transport.beginClose();
    Membership leaving = membership;
    if (leaving != null) {
      leaving.reportCommitted();
      leaving.end();
    }
    if (first) {
      replace.run();
      // Log last, because the process's log file may be on the hung disk.
      LOG.error("node {} is out of service until its disk responds: {}", spec.id(), reason);
    }
  }

  Transport transport() {
    return transport;
  }

  EventLoop loop() {
    return loop;
  }

  CachedCluster view() {
    return view;
  }

  RequestDispatcher dispatcher() {
    return dispatcher;
  }

  NodeStorage storage() {
    NodeStorage opened = storage;
    if (opened == null) {
      throw new IllegalStateException("the storage is not open");
    }
    return opened;
  }

  NodeStatus status() {
    NodeStatus now = status;
    Membership joined = membership;
    return joined == null || now.state() != NodeStatus.State.RUNNING
        ? now
        : new NodeStatus(now.state(), joined.problems());
  }

  /**
   * Returns a future that completes after a stop, once every disk operation has returned and the
   * data directory is unlocked.
   */
  CompletableFuture<Boolean> released() {
    return released;
  }

  @Nullable String writeError() {
    return disk.writeError();
  }

  /** If a call to {@link #begin} is waiting for ZooKeeper, makes that call fail immediately. */
  void cancelJoin() {
    Membership joining = membership;
    if (joining != null) {
      joining.end();
    }
  }

  void close() {
    if (!stopped.compareAndSet(false, true)) {
      return;
    }
    watch.close(STOP_MS_MAX);
    boolean failed = status.state() == NodeStatus.State.FAILED;
    try {
      Membership leaving = membership;
      if (leaving != null) {
        if (!failed) {
          leaving.handOver();
        }
        leaving.end();
        if (!disk.isFailed()) {
          closeLogs(leaving);
        }
      }
    } finally {
      release();
    }
  }

  private void closeLogs(Membership leaving) {
    try {
      onLoop(
          STOP_MS_MAX,
          () -> {
            dispatcher.stop();
            leaving.replicas().close();
            storage().closeClean();
            return true;
          });
    } catch (LogFailure e) {
      LOG.error("node {} could not stop cleanly: {}", spec.id(), e.getMessage());
    }
  }

  void halt() {
    if (!stopped.compareAndSet(false, true)) {
      return;
    }
    watch.close(STOP_MS_MAX);
    try {
      transport.beginClose();
      Membership leaving = membership;
      if (leaving != null) {
        leaving.abandon();
      }
    } finally {
      release();
    }
  }

  /** Releases the threads, sockets, files and directory lock. */
  private void release() {
    transport.beginClose();
    // Do not interrupt the disk threads. An interrupt closes the file that the thread is using,
    // and closing the file blocks until the pending I/O completes.
    pool.getQueue().clear();
    pool.shutdown();
    Thread last = thread("release", this::releaseStorage);
    last.start();
    long msMax = disk.isFailed() ? HUNG_STOP_MS_MAX : STOP_MS_MAX;
    if (!NodeThreads.hasEnded(last, msMax)) {
      LOG.warn("node {} keeps {} locked until its disk responds", spec.id(), spec.dataDir());
    }
    synchronized (this) {
      status = new NodeStatus(NodeStatus.State.STOPPED, "");
    }
  }

  /**
   * Closes the files once no thread uses them. The directory stays locked until then, so that a
   * hung write of this node cannot complete after another node or runtime has opened the directory.
   */
  private void releaseStorage() {
    transport.awaitEnd();
    try {
      while (!pool.awaitTermination(STOP_MS_MAX, TimeUnit.MILLISECONDS)) {
        LOG.debug("node {} waits for its disk", spec.id());
      }
    } catch (InterruptedException e) {
      throw new IllegalStateException("the release thread was interrupted", e);
    }
    Membership left = membership;
    if (left != null) {
      left.replicas().abandon();
    }
    if (storage != null) {
      storage.abandon();
    }
    released.complete(true);
  }
}
