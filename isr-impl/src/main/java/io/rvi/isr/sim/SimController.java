package io.rvi.isr.sim;

import io.rvi.api.NodeId;
import io.rvi.isr.protocol.Member;
import io.rvi.isr.protocol.Metadata;
import io.rvi.isr.protocol.TopicPartition;
import io.rvi.isr.protocol.VersionedState;
import io.rvi.isr.protocol.controller.ControllerCore;
import io.rvi.isr.protocol.controller.ControllerEffect;
import io.rvi.isr.protocol.controller.ControllerEvent;
import io.rvi.isr.protocol.controller.TopicAssignment;
import io.rvi.isr.protocol.replica.ReplicaEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Tracks the active controller, and executes the effects of each node that believes it is the
 * active controller. A deposed controller keeps that belief for a short time.
 */
final class SimController {
  private static final long DETECTION_MAX_MS = 20;
  private static final long COALESCED_MAX_MS = 300;
  private static final long LEAVE_RETRY_MS = 5;

  private final SimCluster cluster;
  private final World world;
  private boolean planned;
  // The nodes that have asked a controller to let them stop, by request id.
  private final Map<Long, Leaver> leavers = new HashMap<>();

  private record Leaver(SimNode node, int life, Consumer<Boolean> answer) {}

  SimController(SimCluster cluster, World world) {
    this.cluster = cluster;
    this.world = world;
  }

  /** Starts a new election if the node whose session has ended was the controller. */
  void lose(SimNode node) {
    if (node.id().equals(cluster.zooKeeper().controller())) {
      cluster.zooKeeper().vacate();
      fill();
    }
  }

  /** Schedules the election of a running node as the controller. */
  void fill() {
    if (planned) {
      return;
    }
    planned = true;
    world.after(
        world.random().between(1, DETECTION_MAX_MS),
        () -> {
          planned = false;
          elect();
        });
  }

  private void elect() {
    List<SimNode> candidates = cluster.nodes().stream().filter(this::canStand).toList();
    if (candidates.isEmpty()) {
      fill();
      return;
    }
    SimNode winner = candidates.get(world.random().below(candidates.size()));
    NodeId before = cluster.zooKeeper().controller();
    long epoch = cluster.zooKeeper().elect(winner.id());
    winner.becomeController(epoch);
    receive(winner, new ControllerEvent.Won(epoch));
    if (before != null && !before.equals(winner.id())) {
      // Tell the previous controller that it has been deposed, but only after a delay.
      SimNode deposed = cluster.node(before);
      int life = deposed.life();
      long term = deposed.controllerEpoch();
      world.after(
          world.random().between(5, 60),
          () -> {
            if (deposed.life() == life && deposed.controllerEpoch() == term) {
              receive(deposed, new ControllerEvent.Lost());
            }
          });
    }
  }

  private boolean canStand(SimNode node) {
    Member as = node.registeredAs();
    return as != null && as.equals(cluster.zooKeeper().registration(node.id())) && !node.isPaused();
  }

  void receive(SimNode node, ControllerEvent event) {
    ControllerCore controller = node.controller();
    if (controller == null) {
      return;
    }
    if (node.isPaused() || !node.postponed().isEmpty()) {
      // Keep the order of arrival, as ZooKeeper does for the responses of one session.
      node.postponed().add(event);
      if (node.postponed().size() == 1) {
        int life = node.life();
        world.after(node.pauseLeftMs(), () -> resume(node, life));
      }
      return;
    }
    handle(node, controller, event);
  }

  private void resume(SimNode node, int life) {
    ControllerCore controller = node.controller();
    if (node.life() != life || controller == null) {
      return;
    }
    if (node.isPaused()) {
      world.after(node.pauseLeftMs(), () -> resume(node, life));
      return;
    }
    List<ControllerEvent> events = List.copyOf(node.postponed());
    node.postponed().clear();
    events.forEach(event -> handle(node, controller, event));
  }

  private void handle(SimNode node, ControllerCore controller, ControllerEvent event) {
    if (!(event instanceof ControllerEvent.Tick)) {
      world.note(() -> "controller at " + node.id() + " <- " + event);
    }
    List<ControllerEffect> effects = new ArrayList<>();
    controller.handle(event, node.clockMs(), effects);
    for (ControllerEffect effect : effects) {
      world.note(() -> "controller at " + node.id() + " -> " + effect);
      carryOut(node, effect);
    }
  }

  private void carryOut(SimNode node, ControllerEffect effect) {
    int life = node.life();
    long epoch = node.controllerEpoch();
    if (effect instanceof ControllerEffect.ReadAll) {
      world.after(
          world.random().between(0, 5),
          () -> {
            List<List<NodeId>> assigned = new ArrayList<>();
            Map<TopicPartition, VersionedState> states = new LinkedHashMap<>();
            for (SimPartition partition : cluster.partitions()) {
              assigned.add(partition.assigned());
              VersionedState seen = cluster.zooKeeper().read(partition);
              states.put(partition.id(), seen);
              lookAgainIfStale(partition, seen);
            }
            TopicAssignment topic =
                new TopicAssignment(SimCluster.PARTITION.topic(), cluster.topicId(), assigned);
            answerController(
                node,
                life,
                new ControllerEvent.ClusterRead(
                    cluster.zooKeeper().registered(), List.of(topic), states));
          });
    } else if (effect instanceof ControllerEffect.ReadState read) {
      readState(node, life, cluster.partition(read.partition()));
    } else if (effect instanceof ControllerEffect.WriteState write) {
      cluster
          .zooKeeper()
          .compareAndSet(
              node.id(),
              cluster.partition(write.partition()),
              epoch,
              write.expectedVersion(),
              write.state(),
              outcome ->
                  answerController(
                      node, life, new ControllerEvent.WriteAnswered(write.writeId(), outcome)));
    } else if (effect instanceof ControllerEffect.SendMetadata send) {
      sendMetadata(node, send.node(), send.metadata());
    } else if (effect instanceof ControllerEffect.AnswerAdmin answer) {
      answerLeaver(node, answer);
    } else if (effect instanceof ControllerEffect.Resign) {
      lose(node);
    }
  }

  /**
   * Asks the controller, if there is one, to move leadership away from a node that is about to
   * stop.
   */
  void askForLeave(SimNode node, Consumer<Boolean> answer) {
    NodeId holder = cluster.zooKeeper().controller();
    Member self = node.registeredAs();
    if (holder == null || self == null) {
      world.after(LEAVE_RETRY_MS, () -> answer.accept(false));
      return;
    }
    long id = cluster.nextRequestId();
    leavers.put(id, new Leaver(node, node.life(), answer));
    ControllerEvent request =
        new ControllerEvent.ShutdownRequested(id, node.id(), self.incarnation());
    Runnable lost = () -> world.after(LEAVE_RETRY_MS, () -> answer.accept(false));
    cluster.network().send(node.id(), holder, () -> receive(cluster.node(holder), request), lost);
  }

  private void answerLeaver(SimNode from, ControllerEffect.AnswerAdmin answer) {
    Leaver leaver = leavers.remove(answer.requestId());
    if (leaver == null) {
      // Nobody awaits this answer. Either the request came from a client, or the network duplicated
      // a shutdown request and the first copy has already been answered.
      return;
    }
    boolean done = answer.result() == ControllerEffect.AdminResult.DONE;
    Runnable heard =
        () -> {
          if (leaver.node.life() == leaver.life) {
            leaver.answer.accept(done);
          }
        };
    cluster.network().send(from.id(), leaver.node.id(), heard, () -> {});
  }

  private void answerController(SimNode node, int life, ControllerEvent event) {
    if (node.life() == life) {
      receive(node, event);
    }
  }

  private void sendMetadata(SimNode from, NodeId to, Metadata metadata) {
    int life = from.life();
    cluster
        .network()
        .send(
            from.id(),
            to,
            () -> {
              SimReplica replica = cluster.partition(metadata.partition()).replica(to);
              replica.receive(new ReplicaEvent.MetadataReceived(metadata));
              ControllerEvent acknowledged =
                  new ControllerEvent.MetadataAcknowledged(
                      to,
                      metadata.incarnation(),
                      metadata.partition(),
                      metadata.current().version());
              if (cluster.node(to).isAlive()) {
                cluster
                    .network()
                    .send(
                        to, from.id(), () -> answerController(from, life, acknowledged), () -> {});
              }
            },
            () -> {});
  }

  void registrationsChanged() {
    toController(
        node -> {
          int life = node.life();
          world.after(
              world.random().between(0, 5),
              () ->
                  answerController(
                      node,
                      life,
                      new ControllerEvent.RegistrationsRead(cluster.zooKeeper().registered())));
        });
  }

  /**
   * Simulates the watch through which a node learns of a reassignment. The node may see a stale
   * state first.
   */
  void look(SimReplica replica) {
    SimPartition partition = replica.partition();
    int life = replica.node().life();
    world.after(
        world.random().between(0, DETECTION_MAX_MS),
        () -> {
          if (replica.node().life() != life || !replica.isRunning()) {
            return;
          }
          VersionedState seen = cluster.zooKeeper().read(partition);
          if (seen.state().placement() != null) {
            replica.receive(new ReplicaEvent.StateSeen(seen));
          }
          if (seen.version() != partition.stored().version()) {
            look(replica);
          }
        });
  }

  /** Sends a client's request to the current controller, if there is one. */
  void ask(ControllerEvent wish) {
    NodeId holder = cluster.zooKeeper().controller();
    if (holder != null) {
      world.note(() -> "wish: " + wish);
      cluster
          .network()
          .send(SimNetwork.CLIENTS, holder, () -> receive(cluster.node(holder), wish), () -> {});
    }
  }

  void stateChanged(SimPartition partition) {
    if (partition.stored().state().placement() != null) {
      partition.replicas().forEach(this::look);
    }
    // The controller always sees the change, either promptly or so late that the change may be
    // merged with later ones.
    long lateMs = world.random().percent(50) ? 0 : world.random().between(50, COALESCED_MAX_MS);
    world.after(lateMs, () -> lookAsController(partition));
  }

  private void lookAsController(SimPartition partition) {
    toController(
        node -> {
          VersionedState seen = cluster.zooKeeper().read(partition);
          ControllerEvent read = new ControllerEvent.StateRead(partition.id(), seen);
          int life = node.life();
          world.after(world.random().between(0, 5), () -> answerController(node, life, read));
          lookAgainIfStale(partition, seen);
        });
  }

  /**
   * Schedules another read if the state that was read is stale. A stale read sets a watch on a
   * lagging ZooKeeper server, and that watch fires once the server has caught up.
   */
  private void lookAgainIfStale(SimPartition partition, VersionedState seen) {
    if (seen.version() != partition.stored().version()) {
      lookAsController(partition);
    }
  }

  private void readState(SimNode node, int life, SimPartition partition) {
    world.after(
        world.random().between(0, 5),
        () ->
            answerController(
                node,
                life,
                new ControllerEvent.StateRead(
                    partition.id(), cluster.zooKeeper().read(partition))));
  }

  /** Fires the controller's watch after a delay. The read that follows takes further time. */
  private void toController(Consumer<SimNode> watcher) {
    world.after(
        world.random().between(0, DETECTION_MAX_MS),
        () -> {
          NodeId controller = cluster.zooKeeper().controller();
          if (controller != null) {
            watcher.accept(cluster.node(controller));
          }
        });
  }
}
