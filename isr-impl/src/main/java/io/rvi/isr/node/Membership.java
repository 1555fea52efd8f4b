package io.rvi.isr.node;

import io.netty.channel.EventLoop;
import io.rvi.api.NodeId;
import io.rvi.isr.coordination.Coordination;
import io.rvi.isr.coordination.CoordinationSpec;
import io.rvi.isr.protocol.Member;
import io.rvi.isr.protocol.OffsetAndEpoch;
import io.rvi.isr.protocol.TruncationStrategy;
import io.rvi.isr.protocol.controller.ControllerEffect;
import io.rvi.isr.wire.ReplicaMessage;
import io.rvi.isr.wire.SessionMessage;
import io.rvi.spi.NodeSpec;
import io.rvi.spi.StartException;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The components that a node runs between joining and leaving its cluster. */
final class Membership {
  private static final Logger LOG = LoggerFactory.getLogger(Membership.class);

  /** How long a graceful stop waits for leadership to move before it stops anyway. */
  private static final long HAND_OVER_MS_MAX = 3_000;

  private static final long HAND_OVER_RETRY_MS = 50;

  private final NodeSpec spec;
  private final EventLoop loop;
  private final CachedCluster view;
  private final Peers peers;
  private final Coordination coordination;
  private final Replicas replicas;
  private final ControllerRunner controllerRunner;
  private final ReplicaWatch watch;
  private final CommitReporter reporter;
  private final boolean mayLoseCommitted;

  /**
   * Creates the components. Must be called on the event loop, after the node's storage has been
   * opened.
   */
  Membership(
      NodeSpec spec,
      NodeSettings settings,
      CoordinationSpec coordinationSpec,
      CommitReporter reporter,
      NodeRuntime node) {
    this.reporter = reporter;
    this.mayLoseCommitted =
        settings.replica().uncleanElection()
            || settings.replica().truncation() != TruncationStrategy.LEADER_EPOCH;
    this.spec = spec;
    this.loop = node.loop();
    this.view = node.view();
    this.peers = new Peers(spec, node.transport(), loop, node.dispatcher());
    ClusterEventDispatcher events =
        new ClusterEventDispatcher(
            spec.id(), coordinationSpec.storageId(), view, node::failed, node::startOver);
    this.coordination = new Coordination(coordinationSpec, loop, events);
    this.replicas =
        new Replicas(
            node.storage(),
            spec.peers().keySet(),
            new ReplicaContext(
                loop, Clock.SYSTEM, peers, coordination, view, settings, node::failed));
    this.controllerRunner =
        new ControllerRunner(
            spec.id(),
            spec.peers().keySet(),
            settings.controller(),
            new ControllerRunner.Dependencies(
                loop, Clock.SYSTEM, coordination, view, peers, replicas),
            node::failed);
    this.watch = new ReplicaWatch(view, replicas, settings, this::reportCommitted);
    events.setRecipients(replicas, controllerRunner);
    AdminHandler admin =
        new AdminHandler(
            controllerRunner, view, spec.peers().keySet(), settings.replica().minInsyncReplicas());
    node.dispatcher().open(new RequestDispatcher.Handlers(replicas, admin, coordination));
  }

  Replicas replicas() {
    return replicas;
  }

  /**
   * Registers the node in ZooKeeper and blocks until the registration completes.
   *
   * @return the cluster id
   */
  UUID join() throws StartException {
    try {
      return coordination.start().join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof StartException reason) {
        throw reason;
      }
      throw e;
    }
  }

  void tick() {
    peers.dial();
    replicas.tick();
    controllerRunner.tick();
    watch.tick(Clock.SYSTEM.monotonicMs());
  }

  /**
   * Reports to ZooKeeper where the committed records of this node's logs end, as far as the node
   * knows (R26). If the settings allow committed records to be lost, this method erases every
   * node's report instead, so that no report outlives the records that it describes. Thread-safe.
   */
  synchronized void reportCommitted() {
    if (!replicas.isStarted()) {
      return; // A report now would be empty and would erase the previous one.
    }
    Map<String, OffsetAndEpoch> ends = mayLoseCommitted ? Map.of() : replicas.committed();
    Set<NodeId> nodes = mayLoseCommitted ? spec.peers().keySet() : Set.of(spec.id());
    reporter.submit(
        () -> {
          for (NodeId node : nodes) {
            if (!ends.equals(view.committedBy(node))) {
              coordination.reportCommitted(node, ends);
            }
          }
        });
  }

  String problems() {
    return watch.detail();
  }

  /**
   * Asks the controller to move leadership off this node, and waits a bounded time for the
   * transfer.
   */
  void handOver() {
    CompletableFuture<Boolean> done = new CompletableFuture<>();
    loop.execute(
        () -> {
          replicas.shutdownStarted();
          askToLeave(done);
        });
    try {
      done.get(HAND_OVER_MS_MAX, TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      LOG.warn("node {} stops although its leadership transfer timed out", spec.id());
      done.complete(false);
    } catch (ExecutionException e) {
      throw new CompletionException(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      done.complete(false);
    }
  }

  private void askToLeave(CompletableFuture<Boolean> done) {
    Member self = replicas.self();
    int controller = view.controllerId();
    if (done.isDone() || self == null) {
      done.complete(false);
    } else if (controllerRunner.isActive()) {
      controllerRunner.leave(spec.id(), self.incarnation(), answer -> left(answer, done));
    } else if (controller == 0 || controller == spec.id().value()) {
      askLater(done);
    } else {
      peers.request(
          new NodeId(controller),
          new ReplicaMessage.LeaveRequest(spec.id(), self.incarnation()),
          HAND_OVER_MS_MAX,
          (reply, payload) -> {
            if (reply instanceof SessionMessage.Done) {
              done.complete(true);
            } else {
              askLater(done);
            }
          },
          () -> askLater(done));
    }
  }

  private void left(ControllerEffect.AnswerAdmin answer, CompletableFuture<Boolean> done) {
    if (answer.result() == ControllerEffect.AdminResult.NOT_CONTROLLER) {
      askLater(done);
    } else {
      done.complete(true);
    }
  }

  private void askLater(CompletableFuture<Boolean> done) {
    if (!done.isDone()) {
      var unused = loop.schedule(() -> askToLeave(done), HAND_OVER_RETRY_MS, TimeUnit.MILLISECONDS);
    }
  }

  /** Closes the ZooKeeper session. Blocks, so it must not be called on the event loop. */
  void end() {
    coordination.close();
  }

  /**
   * Abandons the ZooKeeper session without closing it, so that it expires as it would if the
   * process were killed.
   */
  void abandon() {
    coordination.abandon();
  }
}
