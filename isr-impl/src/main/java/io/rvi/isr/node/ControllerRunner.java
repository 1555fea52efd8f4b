package io.rvi.isr.node;

import io.netty.channel.EventLoop;
import io.rvi.api.NodeId;
import io.rvi.isr.coordination.Coordination;
import io.rvi.isr.protocol.Metadata;
import io.rvi.isr.protocol.TopicPartition;
import io.rvi.isr.protocol.VersionedState;
import io.rvi.isr.protocol.WriteOutcome;
import io.rvi.isr.protocol.controller.ControllerConfig;
import io.rvi.isr.protocol.controller.ControllerCore;
import io.rvi.isr.protocol.controller.ControllerEffect;
import io.rvi.isr.protocol.controller.ControllerEvent;
import io.rvi.isr.wire.ReplicaMessage;
import io.rvi.isr.wire.SessionMessage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs this node's {@link ControllerCore}, which is active while the node is the controller. */
final class ControllerRunner {
  private static final Logger LOG = LoggerFactory.getLogger(ControllerRunner.class);

  /** Limit on pending admin requests. Further requests are refused with {@code NOT_CONTROLLER}. */
  private static final int REQUESTS_MAX = 10_000;

  private final NodeId self;
  private final Dependencies dependencies;
  private final Consumer<String> failed;
  private final ControllerConfig config;
  private final ControllerCore core;
  private final ArrayDeque<ControllerEvent> queue = new ArrayDeque<>();
  private final Map<Long, Consumer<ControllerEffect.AnswerAdmin>> requests = new HashMap<>();
  private final Runnable turn = this::turn;
  private long lastRequestId;
  private boolean turnPlanned;

  /** The controller epoch, or 0 while this node is not the controller. */
  private long epoch;

  private boolean connected = true;

  /** The parts of the node that the controller uses. */
  record Dependencies(
      EventLoop loop,
      Clock clock,
      Coordination coordination,
      CachedCluster view,
      Peers peers,
      Replicas replicas) {}

  /** Receives a partition's state. It is a record so that reads that wait are equal, and merge. */
  private record StateReader(ControllerRunner runner, TopicPartition partition)
      implements Consumer<VersionedState> {
    @Override
    public void accept(VersionedState state) {
      runner.submit(new ControllerEvent.StateRead(partition, state));
    }
  }

  /**
   * Creates an inactive controller.
   *
   * @param failed a callback for an exception during a turn (one pass over the queued events). The
   *     turn's writes and messages may be lost, so another node must take over as controller.
   */
  ControllerRunner(
      NodeId self,
      Set<NodeId> nodes,
      ControllerConfig config,
      Dependencies dependencies,
      Consumer<String> failed) {
    this.self = self;
    this.failed = failed;
    this.dependencies = dependencies;
    this.config = config;
    this.core = new ControllerCore(config, nodes);
  }

  void won(long controllerEpoch) {
    epoch = controllerEpoch;
    submit(new ControllerEvent.Won(controllerEpoch));
  }

  void resigned() {
    epoch = 0;
    submit(new ControllerEvent.Lost());
  }

  /**
   * Records whether this node is connected to ZooKeeper. The controller skips its ticks while
   * disconnected, because each tick would queue more ZooKeeper reads.
   */
  void session(boolean isConnected) {
    connected = isConnected;
  }

  boolean isActive() {
    return epoch > 0;
  }

  void liveNodesChanged() {
    if (isActive()) {
      submit(new ControllerEvent.RegistrationsRead(dependencies.view().live()));
    }
  }

  /**
   * Gives the controller the full cluster state. After a reconnect, that state reveals the outcome
   * of any write whose response was lost.
   */
  void clusterRead() {
    if (isActive()) {
      submit(
          new ControllerEvent.ClusterRead(
              dependencies.view().live(),
              dependencies.view().topics(),
              dependencies.view().states()));
    }
  }

  void stateChanged(TopicPartition partition, VersionedState state) {
    if (isActive()) {
      submit(new ControllerEvent.StateRead(partition, state));
    }
  }

  void tick() {
    if (isActive() && connected) {
      submit(new ControllerEvent.Tick());
    }
  }

  void createTopic(
      String topic, int partitions, int replicas, Consumer<ControllerEffect.AnswerAdmin> answer) {
    long id = expect(answer);
    submit(new ControllerEvent.CreateTopic(id, topic, UUID.randomUUID(), partitions, replicas));
  }

  void reassign(
      TopicPartition partition,
      long reassignmentId,
      List<NodeId> target,
      Consumer<ControllerEffect.AnswerAdmin> answer) {
    submit(new ControllerEvent.Reassign(expect(answer), partition, reassignmentId, target));
  }

  void transferLeadership(
      TopicPartition partition, NodeId leader, Consumer<ControllerEffect.AnswerAdmin> answer) {
    submit(new ControllerEvent.TransferLeadership(expect(answer), partition, leader));
  }

  void leave(NodeId node, long incarnation, Consumer<ControllerEffect.AnswerAdmin> answer) {
    submit(new ControllerEvent.ShutdownRequested(expect(answer), node, incarnation));
  }

  boolean hasRoom() {
    return requests.size() < REQUESTS_MAX;
  }

  private long expect(Consumer<ControllerEffect.AnswerAdmin> answer) {
    long id = ++lastRequestId;
    requests.put(id, answer);
    return id;
  }

  private void submit(ControllerEvent event) {
    queue.add(event);
    if (!turnPlanned) {
      turnPlanned = true;
      dependencies.loop().execute(turn);
    }
  }

  private void turn() {
    turnPlanned = false;
    try {
      handleQueued();
    } catch (RuntimeException | Error e) {
      LOG.error("the controller on node {} stops after an internal error", self, e);
      epoch = 0;
      queue.clear();
      dependencies.view().controller(null); // Stop redirecting clients to this node.
      failed.accept("internal error: " + e);
    }
  }

  private void handleQueued() {
    List<ControllerEffect> effects = new ArrayList<>();
    long nowMs = dependencies.clock().monotonicMs();
    for (ControllerEvent event = queue.poll(); event != null; event = queue.poll()) {
      core.handle(event, nowMs, effects);
    }
    effects.forEach(this::perform);
  }

  private void perform(ControllerEffect effect) {
    if (effect instanceof ControllerEffect.ReadAll) {
      clusterRead();
    } else if (effect instanceof ControllerEffect.ReadState read) {
      dependencies
          .coordination()
          .readState(read.partition(), new StateReader(this, read.partition()));
    } else if (effect instanceof ControllerEffect.SendMetadata send) {
      send(send.node(), send.metadata());
    } else if (effect instanceof ControllerEffect.AnswerAdmin answer) {
      Consumer<ControllerEffect.AnswerAdmin> request = requests.remove(answer.requestId());
      if (request != null) {
        request.accept(answer);
      }
    } else if (effect instanceof ControllerEffect.Resign) {
      dependencies.coordination().standAgain();
    } else if (effect instanceof ControllerEffect.UncleanElection unclean) {
      LOG.error(
          "{}: unclean election after epoch {}, because none of the in-sync {} or eligible {}"
              + " replicas is running with its data intact. The most complete running replica will"
              + " lead; acknowledged records past its log end may be lost",
          unclean.partition(),
          unclean.before().leaderEpoch(),
          unclean.before().isr(),
          unclean.before().elr());
    } else {
      write(effect);
    }
  }

  private void write(ControllerEffect effect) {
    Coordination coordination = dependencies.coordination();
    if (effect instanceof ControllerEffect.WriteState write) {
      coordination.changeState(
          epoch,
          write.partition(),
          write.state(),
          write.expectedVersion(),
          outcome -> written(write.writeId(), outcome));
    } else if (effect instanceof ControllerEffect.WriteTopic write) {
      coordination.createTopic(
          epoch, write.assignment(), write.states(), outcome -> written(write.writeId(), outcome));
    } else {
      throw new IllegalStateException("no such effect: " + effect);
    }
  }

  private void written(long writeId, WriteOutcome outcome) {
    submit(new ControllerEvent.WriteAnswered(writeId, outcome));
  }

  private void send(NodeId node, Metadata metadata) {
    Runnable noticed =
        () ->
            submit(
                new ControllerEvent.MetadataAcknowledged(
                    node,
                    metadata.incarnation(),
                    metadata.partition(),
                    metadata.current().version()));
    if (node.equals(self)) {
      // Use a separate task, so that an exception in a replica does not stop the controller.
      // If this node is not ready for the metadata, it sends no ack and the controller resends.
      dependencies
          .loop()
          .execute(
              () -> {
                boolean unused = dependencies.replicas().metadata(metadata, noticed);
              });
      return;
    }
    dependencies
        .peers()
        .request(
            node,
            new ReplicaMessage.StateRequest(List.of(metadata)),
            // ControllerCore resends the metadata on its own timer. This timeout is longer than the
            // resend interval, so that a late reply still counts as an acknowledgement.
            10 * config.metadataRetryMs(),
            (reply, payload) -> {
              if (reply instanceof SessionMessage.Done) {
                noticed.run();
              }
            },
            () -> {});
  }
}
