package io.rvi.isr.coordination;

import io.rvi.api.NodeId;
import io.rvi.isr.protocol.OffsetAndEpoch;
import io.rvi.isr.protocol.PartitionState;
import io.rvi.isr.protocol.TopicPartition;
import io.rvi.isr.protocol.VersionedState;
import io.rvi.isr.protocol.WriteOutcome;
import io.rvi.isr.protocol.controller.TopicAssignment;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's interface to ZooKeeper: its session, registration and candidacy for controller, its view
 * of the cluster's state, and its writes to that state. The package documentation has the rules.
 *
 * <p>Created and used on the node's event loop, except for {@link #close}, {@link #abandon} and
 * {@link #reportCommitted}, which block and must be called on another thread.
 */
public final class Coordination {
  private static final Logger LOG = LoggerFactory.getLogger(Coordination.class);

  /**
   * The interval between attempts to register a node id that is in use. A killed node's id becomes
   * free once its session ends.
   */
  private static final int ID_RETRY_MS = 50;

  private final CoordinationSpec spec;
  private final ScheduledExecutorService loop;
  private final CoordinationListener listener;
  private final Paths paths;
  private final LoopExecutor loopExecutor;
  private final Retries retries;
  private final ZooKeeperConnection connection;
  private final ZNodeMirror mirror;
  private final Registration registration;
  private final ControllerElection controllerElection;
  private final StateWrites writes;
  private final ClusterBootstrap bootstrap;
  private final CompletableFuture<UUID> started = new CompletableFuture<>();

  private volatile @Nullable Session session;
  private @Nullable UUID clusterId;
  private final SuspensionTimer suspensionTimer;
  private String obstacle;
  private boolean registered;
  private boolean synced;

  /** Whether the znodes may belong to another cluster, or to another node with this id. */
  private volatile boolean refused;

  /**
   * Creates the instance without connecting; {@link #start} connects.
   *
   * @param spec the node, its cluster and its timeouts
   * @param loop the node's event loop
   * @param listener receives all events, on the loop
   */
  public Coordination(
      CoordinationSpec spec, ScheduledExecutorService loop, CoordinationListener listener) {
    this.spec = spec;
    this.loop = loop;
    this.listener = listener;
    this.paths = new Paths(spec.cluster());
    this.loopExecutor = new LoopExecutor(loop);
    this.suspensionTimer = new SuspensionTimer(loop, loopExecutor, listener::suspended);
    this.obstacle =
        "ZooKeeper at "
            + spec.connectString()
            + " does not respond: start it, or correct its address";
    this.retries =
        new Retries(spec.connectString(), this::afterPause, refusal -> obstacle = refusal);
    int timeoutMs = Math.toIntExact(spec.sessionTimeout().toMillis());
    this.connection =
        new ZooKeeperConnection(
            spec.connectString(), timeoutMs, loopExecutor, new ConnectionEvents());
    this.mirror = new ZNodeMirror(paths.root(), loopExecutor, retries, new MirrorEvents());
    this.registration =
        new Registration(
            paths,
            spec.node(),
            spec.storageId().toString(),
            loopExecutor,
            retries,
            new RegistrationEvents());
    this.controllerElection =
        new ControllerElection(
            paths, spec.node(), mirror, registration::isDead, loopExecutor, retries, listener);
    this.writes = new StateWrites(paths, loopExecutor, retries);
    this.bootstrap =
        new ClusterBootstrap(
            paths,
            spec.connectString(),
            spec.clusterId(),
            loopExecutor,
            retries,
            new BootstrapEvents());
  }

  /**
   * Connects and registers.
   *
   * @return a future for the cluster's id. It completes on the loop once this node is registered
   *     and the listener has received the whole state. Otherwise it fails with a {@link
   *     StartException} within the start timeout.
   */
  public CompletableFuture<UUID> start() {
    ScheduledFuture<?> unused =
        after(TimeUnit.MILLISECONDS.convert(spec.startTimeout()), this::startTimedOut);
    connection.start();
    return started;
  }

  /**
   * Changes a partition's in-sync set on behalf of its leader.
   *
   * @param desired the state to store
   * @param expectedVersion the version to replace, 0 or more
   * @param outcome called once on the loop, during this call or later; the write waits for a
   *     connection
   */
  public void changeInSyncSet(
      TopicPartition partition,
      PartitionState desired,
      int expectedVersion,
      Consumer<WriteOutcome> outcome) {
    writes.asLeader(partition, desired, expectedVersion, outcome);
  }

  /**
   * Changes a partition's state on behalf of the controller. The write fails if another node has
   * become the controller.
   *
   * @param desired the state to store
   * @param expectedVersion the version to replace, 0 or more
   * @param outcome as in {@link #changeInSyncSet}
   */
  public void changeState(
      long controllerEpoch,
      TopicPartition partition,
      PartitionState desired,
      int expectedVersion,
      Consumer<WriteOutcome> outcome) {
    writes.asController(
        controllerEpoch, partition, desired, expectedVersion, fenced(controllerEpoch, outcome));
  }

  /**
   * Atomically creates a topic and its partitions on behalf of the controller.
   *
   * @param states the initial state of each partition
   * @param outcome as in {@link #changeInSyncSet}; rejected if a topic with this name exists
   */
  public void createTopic(
      long controllerEpoch,
      TopicAssignment topic,
      List<PartitionState> states,
      Consumer<WriteOutcome> outcome) {
    writes.create(controllerEpoch, topic, states, fenced(controllerEpoch, outcome));
  }

  /**
   * Reads a partition's state, once the session's server has caught up with its leader. The result
   * can still be stale, because a deposed ZooKeeper leader answers a sync without asking a quorum.
   * Only a write or {@link #confirmState} proves that a state is current.
   *
   * @param current called on the loop; the read waits for a connection. A caller that retries must
   *     pass an equal callback each time, so that its waiting reads are merged into one.
   */
  public void readState(TopicPartition partition, Consumer<VersionedState> current) {
    writes.read(partition, current);
  }

  /**
   * Checks whether a version of a partition's state is still current. The check is ordered with all
   * writes.
   *
   * @param version the state's version, 0 or more
   * @param outcome called once: committed if the version was current at some point after this call,
   *     and rejected if it was not
   */
  public void confirmState(TopicPartition partition, int version, Consumer<WriteOutcome> outcome) {
    writes.confirm(partition, version, outcome);
  }

  /**
   * Replaces a node's report, which states where the committed records of each of its logs end.
   * This method opens a separate session, so it also works after {@link #close}. It blocks, and
   * must not be called on the loop.
   */
  public void reportCommitted(NodeId node, Map<String, OffsetAndEpoch> ends)
      throws IOException, InterruptedException {
    if (!refused) {
      CommitReports.write(spec, paths.committed() + node.value(), ends);
    }
  }

  /** Resigns if this node is the controller, and takes part in the next election. */
  public void standAgain() {
    controllerElection.standAgain();
  }

  /**
   * Runs a task once the listener has received every change that ZooKeeper's leader knew of at this
   * call. As in {@link #readState}, a deposed leader can miss later ones.
   *
   * @param cutOff the task to run instead if the connection is broken, or a request fails in the
   *     meantime
   */
  public void whenInStep(Runnable inStep, Runnable cutOff) {
    if (synced) {
      mirror.whenInStep(inStep, cutOff);
    } else {
      cutOff.run();
    }
  }

  /**
   * Closes the session, and blocks for a few seconds at most. If ZooKeeper is reachable, the
   * registration is gone when this returns. The listener receives no further events.
   */
  public void close() {
    loopExecutor.close();
    endStart();
    connection.close();
  }

  /** Leaves the session to expire, as a killed process would. The listener is not called again. */
  public void abandon() {
    loopExecutor.close();
    endStart();
    connection.abandon();
  }

  /**
   * Fails the future that {@code start} returned if it is still pending. Once this instance has
   * stopped, no event could complete that future.
   */
  private void endStart() {
    started.completeExceptionally(
        new StartException(
            StartException.Kind.MACHINE,
            "node " + spec.node() + " left its cluster before it had joined; its log says why",
            null));
  }

  /** The latest session, or null before the first. For tests. */
  @Nullable Session session() {
    return session;
  }

  private Consumer<WriteOutcome> fenced(long controllerEpoch, Consumer<WriteOutcome> outcome) {
    return result -> {
      outcome.accept(result);
      if (result instanceof WriteOutcome.ControllerMoved) {
        controllerElection.fenced(controllerEpoch);
      }
    };
  }

  /** Schedules a task on the loop. It is dropped if this instance has been closed by then. */
  private ScheduledFuture<?> after(long delayMs, Runnable work) {
    return loop.schedule(() -> loopExecutor.run(work), delayMs, TimeUnit.MILLISECONDS);
  }

  private void afterPause(Runnable work) {
    ScheduledFuture<?> unused = after(Retries.PAUSE_MS, work);
  }

  private void startTimedOut() {
    if (!started.isDone()) {
      fail(new StartException(StartException.Kind.SERVICE, obstacle, null));
    }
  }

  private void fail(StartException reason) {
    refused = true;
    if (!started.completeExceptionally(reason) && !started.isCompletedExceptionally()) {
      listener.refused(Objects.requireNonNullElse(reason.getMessage(), "refused"));
    }
  }

  private void begin(Session connected) {
    synced = false;
    mirror.connected(connected);
    controllerElection.connected(connected);
    registration.connected(connected);
    writes.connected(connected);
  }

  private void mayHaveStarted() {
    UUID id = clusterId;
    if (registered && synced && id != null) {
      started.complete(id);
      controllerElection.look();
    }
  }

  private void tellNodes() {
    listener.liveNodes(
        mirror.under(paths.nodes() + "/").stream().map(StateText::liveNode).toList());
  }

  private final class ConnectionEvents implements ZooKeeperConnection.Listener {
    @Override
    public void connected(Session connected) {
      suspensionTimer.disarm();
      retries.connected();
      long askedMs = spec.sessionTimeout().toMillis();
      if (connected.timeoutMs() > askedMs) {
        fail(connected.tooLong(spec));
        return;
      }
      if (connected.timeoutMs() < askedMs) {
        LOG.warn(
            "ZooKeeper at {} granted a session timeout of {} ms, not the requested {} ms",
            spec.connectString(),
            connected.timeoutMs(),
            askedMs);
      }
      Session before = session;
      boolean resumed = before != null && before.id() == connected.id();
      session = connected;
      if (clusterId == null) {
        bootstrap.begin(connected);
      } else {
        begin(connected);
      }
      if (resumed) {
        listener.resumed();
      }
    }

    @Override
    public void suspended() {
      mirror.disconnected();
      registration.disconnected();
      writes.disconnected();
      Session by = session;
      if (by != null) {
        suspensionTimer.arm(by.timeoutMs());
      }
    }

    @Override
    public void lost() {
      suspensionTimer.disarm();
      mirror.disconnected();
      registration.disconnected();
      writes.disconnected();
      registered = false;
      controllerElection.lost();
      listener.lost();
    }
  }

  private final class BootstrapEvents implements ClusterBootstrap.Listener {
    @Override
    public void bootstrapped(UUID found) {
      clusterId = found;
      Session by = session;
      if (by != null) {
        begin(by);
      }
    }

    @Override
    public void foreign(StartException reason) {
      fail(reason);
    }
  }

  private final class MirrorEvents implements ZNodeMirror.Listener {
    @Override
    public void changed(String path, @Nullable ZNode before, @Nullable ZNode after) {
      if (path.equals(paths.controller())) {
        listener.controller(ControllerElection.nodeOf(after));
      } else if (path.startsWith(paths.nodes() + "/")) {
        if (synced) {
          tellNodes();
        }
      } else if (path.startsWith(paths.committed())) {
        NodeId node = new NodeId(Integer.parseInt(path.substring(paths.committed().length())));
        listener.committed(node, after == null ? Map.of() : CommitReports.read(after));
      } else if (after != null && paths.isTopic(path)) {
        listener.topic(StateText.topic(paths.topicOf(path), after));
      } else if (paths.isTopic(path)) {
        listener.topicVanished(paths.topicOf(path));
      } else if (after != null && paths.isPartition(path)) {
        listener.partition(paths.partitionOf(path), StateText.state(after));
      }
      if (synced && path.equals(paths.node(spec.node()))) {
        registration.changed(after);
      }
      if (synced && registered && path.startsWith(paths.controller())) {
        controllerElection.look();
      }
    }

    @Override
    public void synced() {
      UUID id = clusterId;
      if (id == null || !bootstrap.isStill(id, mirror.get(paths.clusterId()))) {
        return;
      }
      synced = true;
      tellNodes();
      listener.synced();
      registration.changed(mirror.get(paths.node(spec.node())));
      mayHaveStarted();
    }
  }

  private final class RegistrationEvents implements Registration.Listener {
    @Override
    public void registered(long incarnation) {
      registered = true;
      listener.registered(incarnation);
      mayHaveStarted();
    }

    @Override
    public void conflict(String message) {
      obstacle = message;
      if (started.isDone()) {
        fail(new StartException(StartException.Kind.CONFIGURATION, message, null));
      } else {
        ScheduledFuture<?> unused = after(ID_RETRY_MS, () -> registration.changed(null));
      }
    }
  }
}
