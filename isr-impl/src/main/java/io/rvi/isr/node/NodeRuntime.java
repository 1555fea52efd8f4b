package io.rvi.isr.node;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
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
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One run of an {@link IsrNode}: opens its storage, joins the cluster, serves, and stops. {@code
 * STARTING -> RUNNING -> STOPPED}, and {@code FAILED} from the moment a replica halts or the disk
 * hangs until the node is closed.
 */
final class NodeRuntime {
  private static final Logger LOG = LoggerFactory.getLogger(IsrNode.class);

  /** Two for fsyncs of different logs at a time, one for side files. */
  private static final int DISK_THREADS = 3;

  /** How long closing the logs may take; a disk may never answer. */
  static final long STOP_MS_MAX = 10_000;

  /** How long a stop waits for a disk that is known to hang, in case it has just come back. */
  private static final long HUNG_STOP_MS_MAX = 1_000;

  /**
   * How long opening the logs may take: a killed node's newest segments are read, on a slow disk.
   */
  private static final long OPEN_MS_MAX = 300_000;

  private final NodeSpec spec;
  private final NodeSettings settings;
  private final ClusterView view = new ClusterView();
  private final AtomicBoolean stopped = new AtomicBoolean();
  private final RequestDesk desk;
  private final Transport transport;
  private final EventLoop loop;
  private final ThreadPoolExecutor pool;
  private final WatchedDisk disk;
  private final DiskWatch watch;
  private final Runnable stalled;
  private final CompletableFuture<Boolean> released = new CompletableFuture<>();
  private volatile @Nullable NodeStorage storage;
  private volatile @Nullable Membership membership;
  private @Nullable ScheduledFuture<?> ticks;
  private volatile NodeStatus status = new NodeStatus(NodeStatus.State.RUNNING, "");

  /** {@code stalled} runs after a hung disk, and nothing else, has taken this out of service. */
  NodeRuntime(NodeSpec spec, NodeSettings settings, Disk beneath, Runnable stalled) {
    this.stalled = stalled;
    this.spec = spec;
    this.settings = settings;
    this.desk = new RequestDesk(settings.recordBytesMax(), view);
    this.transport = Transport.start("isr-" + spec.id(), 1, Transport.FRAME_BYTES_MAX);
    this.loop = transport.eventLoop();
    this.pool =
        new ThreadPoolExecutor(
            DISK_THREADS,
            DISK_THREADS,
            0,
            TimeUnit.MILLISECONDS,
            new LinkedBlockingQueue<>(),
            work -> thread("disk", work));
    this.disk = new WatchedDisk(beneath);
    this.watch =
        new DiskWatch(
            spec.id(), disk, settings.stallMax(), settings.replica().flush(), this::diskHangs);
  }

  Thread thread(String name, Runnable work) {
    Thread thread = new Thread(work, "isr-" + spec.id() + "-" + name);
    thread.setDaemon(true);
    return thread;
  }

  /** Returns when the node serves. After a failure the caller must {@link #halt} it. */
  void begin(String zooKeeper, String bootToken) throws StartException {
    try {
      // The port first: it is cheap to find taken, and peers may dial as soon as we are known.
      transport.listen(spec.listen(), spec.cluster(), spec.id().value(), desk);
      NodeStorage opened =
          onLoop(
              OPEN_MS_MAX,
              () -> {
                // Assigned on the loop, so that its lock is also released after a timeout.
                storage = NodeStorage.open(disk, spec, settings, bootToken, loop, pool);
                return storage();
              });
      Membership joining =
          onLoop(
              STOP_MS_MAX,
              () -> new Membership(spec, settings, coordinationSpec(zooKeeper, opened), this));
      membership = joining;
      UUID clusterId = joining.join();
      onLoop(
          STOP_MS_MAX,
          () -> {
            opened.bind(clusterId);
            return clusterId;
          });
      ticks =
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

  /** A periodic task that fails once never runs again: no append would expire any more. */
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
        opened.cleanStop(),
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

  /** Runs work on the loop, and waits for it: for start and stop only. */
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

  /** A replica halted, or the node may not take part any more: it leaves the cluster. */
  void failed(String reason) {
    if (noteFailed(reason)) {
      LOG.error("node {} is out of service: {}", spec.id(), reason);
      Membership leaving = membership;
      if (leaving != null) {
        // It waits, so never on the loop; and whoever is on the disk's threads may never return.
        thread("leave", leaving::end).start();
      }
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
   * The disk does not answer: the node leaves the cluster. On the watch's thread, and without the
   * loop and the disk's threads, which may be blocked for ever.
   *
   * <p>What returns from the disk later fails as a write does (R16). What the turn that it was in,
   * and those planned before, still say may be said at any time, also under another leader: an
   * append is acknowledged, and a read confirmed, by all that may lead next, before either is an
   * effect; and a fetch is answered in its epoch (R1, R3).
   */
  private void diskHangs(String reason) {
    // In this order, or an operation refused by the failed disk could pass for the cause.
    boolean first = noteFailed(reason);
    disk.fail(reason);
    transport.beginClose();
    Membership leaving = membership;
    if (leaving != null) {
      leaving.end();
    }
    if (first) {
      stalled.run();
      // Last, as the log of this process may lie on that disk.
      LOG.error("node {} is out of service until its disk responds: {}", spec.id(), reason);
    }
  }

  Transport transport() {
    return transport;
  }

  EventLoop loop() {
    return loop;
  }

  ClusterView view() {
    return view;
  }

  RequestDesk desk() {
    return desk;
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

  /** Completes after a stop, once every disk operation has returned and the directory is free. */
  CompletableFuture<Boolean> released() {
    return released;
  }

  @Nullable String writeError() {
    return disk.writeError();
  }

  /** Makes a {@link #begin} that is waiting for ZooKeeper fail at once. */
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
            desk.stop();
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

  /** Frees what is left: threads, sockets, files and the directory's lock. */
  private void release() {
    if (ticks != null) {
      ticks.cancel(false);
    }
    transport.beginClose();
    // Not interrupted: that would close the file that a thread is busy with, which waits for it.
    pool.getQueue().clear();
    pool.shutdown();
    Thread last = thread("release", this::letGo);
    last.start();
    long msMax = disk.isFailed() ? HUNG_STOP_MS_MAX : STOP_MS_MAX;
    if (!hasEnded(last, msMax)) {
      LOG.warn("node {} keeps {} locked until its disk responds", spec.id(), spec.dataDir());
    }
    synchronized (this) {
      status = new NodeStatus(NodeStatus.State.STOPPED, "");
    }
  }

  /**
   * Lets go of the files when nobody works on them any more. Who opens the directory next must not
   * meet a write of this node that hung and lands late; hence its lock is held until then.
   */
  private void letGo() {
    transport.awaitEnd();
    try {
      while (!pool.awaitTermination(STOP_MS_MAX, TimeUnit.MILLISECONDS)) {
        LOG.debug("node {} waits for its disk", spec.id());
      }
    } catch (InterruptedException e) {
      throw new IllegalStateException("nobody knows this thread", e);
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

  static boolean hasEnded(Thread thread, long msMax) {
    try {
      thread.join(msMax);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return !thread.isAlive();
  }
}
