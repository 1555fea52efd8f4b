package io.rvi.isr.node;

import io.rvi.api.NodeId;
import io.rvi.isr.coordination.CoordinationListener;
import io.rvi.isr.log.LogFailure;
import io.rvi.isr.protocol.Member;
import io.rvi.isr.protocol.OffsetAndEpoch;
import io.rvi.isr.protocol.TopicPartition;
import io.rvi.isr.protocol.VersionedState;
import io.rvi.isr.protocol.controller.TopicAssignment;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Dispatches ZooKeeper events to the node's cluster view, replicas and controller. */
final class ClusterEventDispatcher implements CoordinationListener {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterEventDispatcher.class);

  private final NodeId self;
  private final UUID storageId;
  private final CachedCluster view;
  private final Consumer<String> failed;
  private final Consumer<String> startOver;
  private @Nullable Replicas replicas;
  private @Nullable ControllerRunner controllerRunner;

  ClusterEventDispatcher(
      NodeId self,
      UUID storageId,
      CachedCluster view,
      Consumer<String> failed,
      Consumer<String> startOver) {
    this.self = self;
    this.storageId = storageId;
    this.view = view;
    this.failed = failed;
    this.startOver = startOver;
  }

  /** Sets the recipients. Must be called before the first event arrives. */
  void setRecipients(Replicas hostedReplicas, ControllerRunner runner) {
    replicas = hostedReplicas;
    controllerRunner = runner;
  }

  @Override
  public void registered(long incarnation) {
    LOG.info("node {} is registered, incarnation {}", self, incarnation);
    if (replicas == null) {
      return;
    }
    try {
      replicas.registered(new Member(self, storageId, incarnation));
      session(true);
      view.states().forEach(replicas::stateSeen);
    } catch (LogFailure e) {
      failed.accept(String.valueOf(e.getMessage()));
    }
  }

  @Override
  public void suspended() {
    session(false);
  }

  @Override
  public void resumed() {
    session(true);
  }

  @Override
  public void lost() {
    LOG.warn("node {} lost its session with ZooKeeper, and registers again when it can", self);
    session(false);
  }

  private void session(boolean connected) {
    if (replicas != null) {
      replicas.session(connected);
    }
    if (controllerRunner != null) {
      controllerRunner.session(connected);
    }
  }

  @Override
  public void liveNodes(List<Member> nodes) {
    view.live(nodes);
    if (controllerRunner != null) {
      controllerRunner.liveNodesChanged();
    }
  }

  @Override
  public void controller(@Nullable NodeId node) {
    view.controller(node);
  }

  @Override
  public void topic(TopicAssignment topic) {
    view.topic(topic);
  }

  @Override
  public void topicVanished(String topic) {
    startOver.accept("ZooKeeper no longer has topic " + topic + ", as after a restore");
  }

  @Override
  public void partition(TopicPartition partition, VersionedState state) {
    VersionedState known = view.state(partition);
    if (known != null && isEarlier(state, known)) {
      // Restart the node, because the protocol assumes that versions only grow. The restart marks
      // the logs as possibly incomplete, so the replicas' logs are compared before any replica
      // becomes the leader.
      startOver.accept(
          "ZooKeeper's state of " + partition + " went back in time, as after a restore");
      return;
    }
    view.state(partition, state);
    if (replicas != null) {
      replicas.stateSeen(partition, state);
    }
    if (controllerRunner != null) {
      controllerRunner.stateChanged(partition, state);
    }
  }

  @Override
  public void committed(NodeId node, Map<String, OffsetAndEpoch> ends) {
    view.committed(node, ends);
    if (replicas != null) {
      replicas.commitsReported();
    }
  }

  private static boolean isEarlier(VersionedState read, VersionedState known) {
    return read.state().topicId().equals(known.state().topicId())
        && (read.version() < known.version()
            || read.state().leaderEpoch() < known.state().leaderEpoch());
  }

  @Override
  public void synced() {
    if (replicas != null) {
      replicas.synced();
    }
    if (controllerRunner != null) {
      controllerRunner.clusterRead();
    }
  }

  @Override
  public void won(long controllerEpoch) {
    LOG.info("node {} is controller, epoch {}", self, controllerEpoch);
    if (controllerRunner != null) {
      controllerRunner.won(controllerEpoch);
    }
  }

  @Override
  public void resigned(long controllerEpoch) {
    if (controllerRunner != null) {
      controllerRunner.resigned();
    }
  }

  @Override
  public void refused(String message) {
    failed.accept(message);
  }
}
