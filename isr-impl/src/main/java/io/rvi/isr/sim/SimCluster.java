package io.rvi.isr.sim;

import io.rvi.api.Flush;
import io.rvi.api.NodeId;
import io.rvi.isr.protocol.FetchRequest;
import io.rvi.isr.protocol.FetchResponse;
import io.rvi.isr.protocol.Member;
import io.rvi.isr.protocol.Nonce;
import io.rvi.isr.protocol.PartitionState;
import io.rvi.isr.protocol.ReplicaConfig;
import io.rvi.isr.protocol.ReplicaEffect;
import io.rvi.isr.protocol.TopicPartition;
import io.rvi.isr.protocol.controller.ControllerConfig;
import io.rvi.isr.protocol.controller.ControllerEvent;
import io.rvi.isr.protocol.replica.ReplicaEvent;
import io.rvi.isr.protocol.replica.ReplicaStatus;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Connects the simulated nodes, network and ZooKeeper that host one or more partitions. */
final class SimCluster {
  static final TopicPartition PARTITION = new TopicPartition("t", 0);

  private static final int FETCH_BATCHES_MAX = 3;

  private final World world;
  private final SimNetwork network;
  private final SimZooKeeper zooKeeper;
  private final List<SimNode> nodes = new ArrayList<>();
  private final List<SimPartition> partitions = new ArrayList<>();
  private final ReplicaConfig config;
  private final ControllerConfig controllerConfig;
  private final UUID topicId;
  // The fetches that are waiting at a node, by request id.
  private final Map<Long, PendingFetch> fetches = new HashMap<>();
  private final SimClients clients;
  private final SimController simController;
  private long lastRequestId;
  // Whether the nodes that start from now on allow unclean elections.
  private boolean uncleanElection;

  private record PendingFetch(SimReplica from, int life, SimReplica servedBy, int servingLife) {}

  SimCluster(World world, Scenario scenario) {
    this.world = world;
    config = scenario.config();
    controllerConfig = scenario.controllerConfig();
    uncleanElection = config.uncleanElection();
    network = new SimNetwork(world);
    zooKeeper = new SimZooKeeper(world, network);
    topicId = SimDisk.uuid(world.random());
    List<NodeId> assigned = new ArrayList<>();
    for (int i = 1; i <= scenario.replicas(); i++) {
      assigned.add(new NodeId(i));
      nodes.add(new SimNode(new NodeId(i), this));
    }
    for (int i = 0; i < scenario.partitions(); i++) {
      partitions.add(newPartition(i, assigned));
      // The next partition gets a different preferred leader.
      Collections.rotate(assigned, -1);
    }
    clients = new SimClients(this, world);
    simController = new SimController(this, world);
  }

  private SimPartition newPartition(int index, List<NodeId> assigned) {
    Invariants invariants =
        new Invariants(
            !config.uncleanElection(),
            config.flush() != Flush.NONE,
            Math.min(config.minInsyncReplicas(), assigned.size()));
    TopicPartition id = new TopicPartition(PARTITION.topic(), index);
    SimPartition partition = new SimPartition(id, assigned, invariants, zooKeeper);
    for (SimNode node : nodes) {
      SimReplica replica = new SimReplica(node, partition, this);
      node.host(replica);
      partition.replicas().add(replica);
    }
    return partition;
  }

  World world() {
    return world;
  }

  SimNetwork network() {
    return network;
  }

  SimZooKeeper zooKeeper() {
    return zooKeeper;
  }

  SimController simController() {
    return simController;
  }

  List<SimPartition> partitions() {
    return partitions;
  }

  SimPartition partition(TopicPartition id) {
    return partitions.get(id.partition());
  }

  SimClients clients() {
    return clients;
  }

  List<SimNode> nodes() {
    return nodes;
  }

  UUID topicId() {
    return topicId;
  }

  ReplicaConfig config() {
    return config;
  }

  SimNode node(NodeId id) {
    return nodes.get(id.value() - 1);
  }

  long nextRequestId() {
    return ++lastRequestId;
  }

  /** Starts all nodes with empty partitions. */
  void begin() {
    List<Member> members = new ArrayList<>();
    for (SimNode node : nodes) {
      members.add(zooKeeper.register(node.id(), node.storageId()));
    }
    for (SimPartition partition : partitions) {
      List<Member> isr =
          partition.assigned().stream().map(node -> members.get(node.value() - 1)).toList();
      PartitionState first = PartitionState.first(topicId, isr, 0, new Nonce("create", 1));
      zooKeeper.create(first);
      partition.invariants().created(first);
    }
    zooKeeper.watch(simController::registrationsChanged, simController::stateChanged);
    for (SimNode node : nodes) {
      node.start(members.get(node.id().value() - 1), config, controllerConfig);
    }
    simController.fill();
  }

  /** Checks the invariants that must hold at every moment. */
  void check() {
    for (int i = 0; i < partitions.size(); i++) {
      partitions.get(i).check();
    }
  }

  // The life cycle of nodes and sessions.

  /** Kills the node's process. The node's ZooKeeper session lasts until it times out. */
  void kill(SimNode node) {
    Member was = node.registeredAs();
    if (was == null) {
      return;
    }
    world.note(() -> node.id() + " is killed");
    end(node);
    world.after(sessionTimeoutMs(), () -> zooKeeper.expire(was));
  }

  /**
   * Stops the node's process gracefully, which flushes its disks and ends its ZooKeeper session at
   * once.
   */
  void stop(SimNode node) {
    Member was = node.registeredAs();
    if (was != null) {
      node.close();
      end(node);
      zooKeeper.expire(was);
    }
  }

  /** Forgets the requests that a deleted replica will never answer. */
  void gone(SimReplica replica) {
    clients.gone(replica);
    fetches.values().removeIf(fetch -> fetch.servedBy == replica);
  }

  private void end(SimNode node) {
    node.die();
    clients.nodeDied(node);
    fetches.values().removeIf(fetch -> fetch.servedBy.node() == node);
    simController.lose(node);
  }

  /**
   * Describes in one line any requests or writes that were left unanswered (invariants G18 and
   * G19), or returns null if there are none.
   */
  @Nullable String leaks(SimPartition partition) {
    for (SimReplica replica : partition.replicas()) {
      ReplicaStatus status = replica.status();
      long held = fetches.values().stream().filter(f -> f.servedBy == replica).count();
      if (status != null && replica.isIdle() && status.waiting() != held) {
        return replica + " holds " + held + " fetches, " + status.waiting() + " requests wait";
      }
    }
    return zooKeeper.possibleStates(partition).size() > 1 ? "unanswered writes" : null;
  }

  /** Restarts a dead node with whatever its disk holds. */
  void restart(SimNode node) {
    if (node.isAlive() || node.isKeptDown()) {
      return;
    }
    Member member = zooKeeper.register(node.id(), node.storageId());
    node.start(member, replicaConfigAtStart(), controllerConfigAtStart());
  }

  /** Enables or disables unclean elections for the nodes that start from now on. */
  void allowUncleanElections(boolean allowed) {
    uncleanElection = allowed;
  }

  private ReplicaConfig replicaConfigAtStart() {
    return new ReplicaConfig(
        config.minInsyncReplicas(),
        config.flush(),
        uncleanElection,
        config.truncation(),
        config.times(),
        config.fetchBytesMax(),
        config.fetchesInFlight(),
        config.dedupBatchesMax(),
        config.producersMax(),
        config.pendingRequestsMax(),
        config.rules());
  }

  private ControllerConfig controllerConfigAtStart() {
    return new ControllerConfig(
        controllerConfig.minInsyncReplicas(),
        uncleanElection,
        controllerConfig.metadataRetryMs(),
        controllerConfig.preferredLeaderMs(),
        controllerConfig.absenceMs(),
        controllerConfig.tickMs(),
        controllerConfig.rules(),
        controllerConfig.recoveryWaitMs());
  }

  /** Expires the session of a running node, which later notices and registers again. */
  void expireSession(SimNode node) {
    Member was = node.registeredAs();
    if (was == null) {
      return;
    }
    zooKeeper.expire(was);
    simController.lose(node);
    int life = node.life();
    world.after(
        world.random().between(0, 80),
        () -> {
          if (node.life() == life && node.isAlive()) {
            registerAgain(node);
          }
        });
  }

  /** Ends the node's ZooKeeper session. The node keeps running without one. */
  void deregister(SimNode node) {
    zooKeeper.expire(node.self());
    simController.lose(node);
  }

  /**
   * Registers the node as a new incarnation. The node loses everything that its previous session
   * owned.
   */
  void registerAgain(SimNode node) {
    simController.lose(node);
    simController.receive(node, new ControllerEvent.Lost());
    node.registeredAgain(zooKeeper.register(node.id(), node.storageId()));
  }

  private long sessionTimeoutMs() {
    return world.random().between(40, 100);
  }

  // Executing the effects that replicas emit.

  void send(SimReplica from, ReplicaEffect.Send effect) {
    SimPartition partition = from.partition();
    if (effect instanceof ReplicaEffect.SendFetch fetch) {
      sendFetch(from, partition.replica(fetch.leader()), fetch.request());
    } else if (effect instanceof ReplicaEffect.SendDurableReport report) {
      SimReplica to = partition.replica(report.leader());
      network.send(
          from.id(),
          report.leader(),
          () -> to.receive(new ReplicaEvent.DurableReported(report.report())),
          () -> {});
    } else if (effect instanceof ReplicaEffect.AnswerFetch answer) {
      answerFetch(from, answer);
    } else if (effect instanceof ReplicaEffect.ProposeIsr propose) {
      Nonce nonce = propose.proposed().nonce();
      int life = from.node().life();
      zooKeeper.compareAndSet(
          from.id(),
          partition,
          null,
          propose.expectedVersion(),
          propose.proposed(),
          outcome -> tell(from, life, new ReplicaEvent.ProposalAnswered(nonce, outcome)));
    } else if (effect instanceof ReplicaEffect.ReadState) {
      int life = from.node().life();
      world.after(
          world.random().between(0, 5),
          () -> tell(from, life, new ReplicaEvent.StateRead(zooKeeper.read(partition))));
    } else if (effect instanceof ReplicaEffect.ConfirmState confirm) {
      int life = from.node().life();
      zooKeeper.confirm(
          from.id(),
          partition,
          confirm.version(),
          is -> tell(from, life, new ReplicaEvent.StateConfirmed(confirm.version(), is)));
    }
  }

  /** Delivers an event unless the node has restarted since the event was caused. */
  private static void tell(SimReplica replica, int life, ReplicaEvent event) {
    if (replica.node().life() == life) {
      replica.receive(event);
    }
  }

  private void sendFetch(SimReplica from, SimReplica leader, FetchRequest request) {
    int life = from.node().life();
    Runnable failed = () -> tell(from, life, new ReplicaEvent.FetchFailed(request.correlationId()));
    network.send(
        from.id(),
        leader.id(),
        () -> {
          if (!leader.isRunning() || network.refusesInbound(leader.id())) {
            world.after(1, failed);
            return;
          }
          long id = nextRequestId();
          fetches.put(id, new PendingFetch(from, life, leader, leader.node().life()));
          leader.receive(new ReplicaEvent.FetchReceived(id, request));
        },
        failed);
  }

  private void answerFetch(SimReplica leader, ReplicaEffect.AnswerFetch answer) {
    PendingFetch pending = fetches.remove(answer.requestId());
    if (pending == null || pending.servingLife != leader.node().life()) {
      throw new InvariantViolation("G18 OneAnswer", "fetch " + answer + " answered again");
    }
    List<SimBatch> batches =
        leader.disk().read(answer.head().fetchOffset(), answer.upToOffset(), FETCH_BATCHES_MAX);
    long from = answer.head().fetchOffset();
    long end = from + batches.stream().mapToInt(SimBatch::count).sum();
    if (end < answer.upToOffset() && config.fetchesInFlight() > 1) {
      leader.receive(new ReplicaEvent.AnswerCutShort(answer.requestId(), end));
    }
    FetchResponse response = answer.head().withBatches(List.copyOf(batches));
    SimReplica follower = pending.from;
    network.send(
        leader.id(),
        follower.id(),
        // A restarted follower receives the response too, and must ignore it.
        () -> follower.receive(new ReplicaEvent.FetchAnswered(response)),
        () -> tell(follower, pending.life, new ReplicaEvent.FetchFailed(response.correlationId())));
  }

  void acknowledge(SimReplica from, ReplicaEffect.Acknowledge effect) {
    if (effect instanceof ReplicaEffect.AnswerProduce answer) {
      clients.produceAnswered(from, answer);
    } else if (effect instanceof ReplicaEffect.AnswerRead answer) {
      clients.readAnswered(from, answer);
    } else if (effect instanceof ReplicaEffect.Halted halted) {
      if (!halted.reason().equals(FaultInjector.DISK_FAILURE)
          && !from.node().holdsGivenUpRecords()) {
        throw new InvariantViolation("G11 NoTruncationBelowHighWatermark", halted.reason());
      }
      deregister(from.node());
    }
  }
}
