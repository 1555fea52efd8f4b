package io.rvi.isr.protocol.controller;

import io.rvi.api.NodeId;
import io.rvi.isr.protocol.Member;
import io.rvi.isr.protocol.Metadata;
import io.rvi.isr.protocol.PartitionState;
import io.rvi.isr.protocol.TopicPartition;
import io.rvi.isr.protocol.VersionedState;
import io.rvi.isr.protocol.WriteOutcome;
import io.rvi.isr.protocol.controller.ControllerEffect.AdminResult;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The cluster controller: creates topics, elects leaders and sends metadata to replicas. Every node
 * has an instance, which is active only between {@link ControllerEvent.Won} and {@link
 * ControllerEvent.Lost}. Its effects depend only on its state, the event and the time.
 *
 * <p>The controller is level-triggered. It compares the stored state with the desired state and
 * writes the difference by compare-and-set, with at most one write in flight per partition. The
 * controller therefore does not depend on seeing every change, or on the order in which responses
 * arrive.
 */
public final class ControllerCore {
  private static final long INACTIVE = -1;

  private final ControllerConfig config;
  private final ClusterView cluster;
  private final Election election;
  private final Reassignment reassignment;
  private final NextState nextState;

  // The controller epoch, which is 0 or more while this controller is active. The fields below
  // cache the cluster state, and are cleared when the controller's term ends.
  private long epoch = INACTIVE;
  private boolean loaded;
  private final Map<String, TopicAssignment> topics = new TreeMap<>();
  private final Map<TopicPartition, PartitionControl> partitions = new LinkedHashMap<>();
  private final Map<Long, TopicPartition> stateWrites = new LinkedHashMap<>();
  private final TopicCreation topicCreation;
  private final List<ControllerEvent.ShutdownRequested> shutdowns = new ArrayList<>();
  private long preferredAtMs;
  private final WriteCounter writer = new WriteCounter();

  /**
   * Creates an inactive controller.
   *
   * @param nodes all nodes of the cluster, over which new topics are spread
   */
  public ControllerCore(ControllerConfig config, Collection<NodeId> nodes) {
    this.config = config;
    topicCreation = new TopicCreation(config, nodes);
    cluster = new ClusterView(config.rules());
    election = new Election(cluster, config.uncleanElection());
    reassignment = new Reassignment(cluster, election);
    nextState = new NextState(config, cluster, election, reassignment);
  }

  /**
   * Handles an event.
   *
   * @param nowMs the time on a monotonic clock
   * @param out receives the effects, in execution order
   */
  public void handle(ControllerEvent event, long nowMs, List<ControllerEffect> out) {
    if (event instanceof ControllerEvent.Won won) {
      begin(won.controllerEpoch(), nowMs, out);
    } else if (event instanceof ControllerEvent.Lost) {
      end(out);
    } else if (epoch == INACTIVE) {
      refuse(event, AdminResult.NOT_CONTROLLER, "", out);
    } else if (event instanceof ControllerEvent.ClusterRead read) {
      load(read, nowMs, out);
    } else if (!loaded) {
      refuse(event, AdminResult.NOT_NOW, "the controller is starting: try again", out);
    } else {
      handleActive(event, nowMs, out);
    }
  }

  private void handleActive(ControllerEvent event, long nowMs, List<ControllerEffect> out) {
    if (event instanceof ControllerEvent.RegistrationsRead read) {
      cluster.update(read.registrations());
      workAll(nowMs, out);
    } else if (event instanceof ControllerEvent.StateRead read) {
      stateRead(read, nowMs, out);
    } else if (event instanceof ControllerEvent.WriteAnswered answered) {
      writeAnswered(answered, nowMs, out);
    } else if (event instanceof ControllerEvent.MetadataAcknowledged acknowledged) {
      PartitionControl control = partitions.get(acknowledged.partition());
      if (control != null) {
        control.acknowledged(acknowledged);
      }
    } else if (event instanceof ControllerEvent.CreateTopic create) {
      topicCreation.begin(create, cluster, topics, placed(), writer, nowMs, out);
    } else if (event instanceof ControllerEvent.ShutdownRequested requested) {
      shutdown(requested, nowMs, out);
    } else if (event instanceof ControllerEvent.Reassign request) {
      PartitionControl control = partitions.get(request.partition());
      reassignment.handle(request, control, out);
      workIfKnown(control, nowMs, out);
    } else if (event instanceof ControllerEvent.TransferLeadership request) {
      PartitionControl control = partitions.get(request.partition());
      reassignment.handle(request, control, out);
      workIfKnown(control, nowMs, out);
    } else if (event instanceof ControllerEvent.Tick) {
      tick(nowMs, out);
    }
  }

  /** The controller epoch of the current term, or -1 if this controller is inactive. */
  public long epoch() {
    return epoch;
  }

  /** The partitions whose leader is not registered, each with the reason why it is offline. */
  public Map<TopicPartition, String> offline() {
    Map<TopicPartition, String> offline = new LinkedHashMap<>();
    for (PartitionControl control : partitions.values()) {
      VersionedState current = control.current();
      if (current != null && !cluster.isCurrentIncarnation(current.state().leaderMember())) {
        offline.put(control.partition(), election.whyOffline(current.state()));
      }
    }
    return offline;
  }

  private void begin(long controllerEpoch, long nowMs, List<ControllerEffect> out) {
    end(out);
    epoch = controllerEpoch;
    writer.begin(epoch);
    preferredAtMs = nowMs + config.preferredLeaderMs();
    out.add(new ControllerEffect.ReadAll());
  }

  private void end(List<ControllerEffect> out) {
    for (ControllerEvent.ShutdownRequested requested : shutdowns) {
      TopicCreation.answer(requested.requestId(), AdminResult.NOT_CONTROLLER, "", out);
    }
    topicCreation.end(out);
    epoch = INACTIVE;
    loaded = false;
    cluster.update(List.of());
    topics.clear();
    partitions.clear();
    stateWrites.clear();
    shutdowns.clear();
  }

  private void load(ControllerEvent.ClusterRead read, long nowMs, List<ControllerEffect> out) {
    loaded = true;
    cluster.update(read.registrations());
    for (TopicAssignment topic : read.assignments()) {
      topics.put(topic.topic(), topic);
      for (int i = 0; i < topic.replicas().size(); i++) {
        TopicPartition partition = new TopicPartition(topic.topic(), i);
        List<NodeId> replicas = topic.replicas().get(i);
        VersionedState state = read.states().get(partition);
        PartitionControl control =
            partitions.computeIfAbsent(
                partition, key -> new PartitionControl(key, topic.topicId(), replicas));
        if (state != null) {
          control.observe(state);
        }
      }
    }
    workAll(nowMs, out);
  }

  private void workAll(long nowMs, List<ControllerEffect> out) {
    topicCreation.look(cluster, nowMs);
    partitions.values().forEach(control -> work(control, nowMs, out));
    finishShutdowns(out);
  }

  private void workIfKnown(
      @Nullable PartitionControl control, long nowMs, List<ControllerEffect> out) {
    if (control != null) {
      work(control, nowMs, out);
    }
  }

  /** Moves a partition one step towards its desired state, and updates its replicas' metadata. */
  private void work(PartitionControl control, long nowMs, List<ControllerEffect> out) {
    if (control.shouldRead(nowMs, config.metadataRetryMs())) {
      out.add(new ControllerEffect.ReadState(control.partition()));
    }
    VersionedState current = control.current();
    if (current != null && control.isIdle(nowMs)) {
      PartitionState next = nextState.of(control, current.state(), writer, nowMs);
      if (next != null) {
        if (!current.state().isElectable(next.leaderMember())) {
          out.add(new ControllerEffect.UncleanElection(control.partition(), current.state()));
        }
        long id = next.nonce().number();
        control.begin(new PartitionControl.Write(current.version(), next));
        stateWrites.put(id, control.partition());
        out.add(new ControllerEffect.WriteState(id, control.partition(), current.version(), next));
      }
    }
    send(control, nowMs, out);
  }

  /** Sends the current state to each replica that lacks it, starting with the leader. */
  private void send(PartitionControl control, long nowMs, List<ControllerEffect> out) {
    VersionedState current = control.current();
    if (current == null) {
      return;
    }
    NodeId leader = current.state().leader();
    List<Member> live = cluster.live(control.replicas());
    List<NodeId> nodes = new ArrayList<>(List.of(leader));
    control.replicas().stream().filter(node -> !node.equals(leader)).forEach(nodes::add);
    for (NodeId node : nodes) {
      Member registered = cluster.of(node);
      if (registered != null && control.shouldSend(registered, nowMs, config.metadataRetryMs())) {
        control.noteSent(registered, nowMs);
        Metadata metadata =
            new Metadata(
                control.partition(),
                epoch,
                registered.incarnation(),
                control.replicas(),
                live,
                current);
        out.add(new ControllerEffect.SendMetadata(node, metadata));
      }
    }
  }

  private void stateRead(ControllerEvent.StateRead read, long nowMs, List<ControllerEffect> out) {
    PartitionControl control = partitions.get(read.partition());
    if (control != null) {
      control.observe(read.current());
      work(control, nowMs, out);
      finishShutdowns(out);
    }
  }

  private void writeAnswered(
      ControllerEvent.WriteAnswered answered, long nowMs, List<ControllerEffect> out) {
    TopicPartition partition = stateWrites.remove(answered.writeId());
    boolean created = topicCreation.awaits(answered.writeId());
    boolean ours = partition != null || created;
    if (ours && answered.outcome() instanceof WriteOutcome.ControllerMoved) {
      end(out);
      out.add(new ControllerEffect.Resign());
      return;
    }
    PartitionControl control = partition == null ? null : partitions.get(partition);
    if (control != null) {
      control.answered(answered.outcome(), nowMs, config.metadataRetryMs());
      work(control, nowMs, out);
    } else if (created) {
      topicCreated(topicCreation.answered(answered, out), nowMs, out);
    }
    finishShutdowns(out);
  }

  private void tick(long nowMs, List<ControllerEffect> out) {
    boolean preferredDue = config.preferredLeaderMs() > 0 && nowMs >= preferredAtMs;
    if (preferredDue) {
      preferredAtMs = nowMs + config.preferredLeaderMs();
    }
    for (PartitionControl control : partitions.values()) {
      VersionedState current = control.current();
      if (current == null) {
        continue;
      }
      boolean moves = preferredDue && !current.state().leader().equals(control.replicas().get(0));
      if (moves && !control.isUnreachable(control.replicas().get(0), config.metadataRetryMs())) {
        control.wantLeader(control.replicas().get(0));
        // Replicas join the ISR without the controller's involvement, so refresh the cached state.
        out.add(new ControllerEffect.ReadState(control.partition()));
      }
    }
    workAll(nowMs, out);
  }

  /**
   * Returns the assignments of all topics. A partition that has been reassigned is listed with its
   * target replicas.
   */
  private List<TopicAssignment> placed() {
    List<TopicAssignment> placed = new ArrayList<>();
    for (TopicAssignment topic : topics.values()) {
      List<List<NodeId>> replicas = new ArrayList<>();
      for (int i = 0; i < topic.replicas().size(); i++) {
        PartitionControl control = partitions.get(new TopicPartition(topic.topic(), i));
        replicas.add(control == null ? topic.replicas().get(i) : control.target());
      }
      placed.add(new TopicAssignment(topic.topic(), topic.topicId(), replicas));
    }
    return placed;
  }

  private void topicCreated(
      TopicCreation.@Nullable Created created, long nowMs, List<ControllerEffect> out) {
    if (created == null) {
      return;
    }
    TopicAssignment assignment = created.assignment();
    topics.put(assignment.topic(), assignment);
    for (int i = 0; i < created.states().size(); i++) {
      TopicPartition partition = new TopicPartition(assignment.topic(), i);
      PartitionControl control =
          new PartitionControl(partition, assignment.topicId(), assignment.replicas().get(i));
      control.observe(new VersionedState(created.states().get(i), 0));
      partitions.put(partition, control);
      work(control, nowMs, out);
    }
    TopicCreation.answer(created.requestId(), AdminResult.DONE, "", out);
  }

  private void shutdown(
      ControllerEvent.ShutdownRequested requested, long nowMs, List<ControllerEffect> out) {
    if (!cluster.stop(requested.node(), requested.incarnation())) {
      String detail =
          requested.node() + " is not registered with incarnation " + requested.incarnation();
      TopicCreation.answer(requested.requestId(), AdminResult.INVALID, detail, out);
      return;
    }
    shutdowns.add(requested);
    workAll(nowMs, out);
  }

  /**
   * Completes a node's shutdown request once the node no longer leads any partition whose
   * leadership could be moved.
   */
  private void finishShutdowns(List<ControllerEffect> out) {
    shutdowns.removeIf(
        requested -> {
          boolean done = partitions.values().stream().noneMatch(c -> isMoving(c, requested.node()));
          if (done) {
            TopicCreation.answer(requested.requestId(), AdminResult.DONE, "", out);
          }
          return done;
        });
  }

  private boolean isMoving(PartitionControl control, NodeId from) {
    VersionedState current = control.current();
    return current != null
        && current.state().leader().equals(from)
        && (control.write() != null || election.elect(current.state(), control.replicas()) != null);
  }

  private static void refuse(
      ControllerEvent event, AdminResult result, String detail, List<ControllerEffect> out) {
    if (event instanceof ControllerEvent.CreateTopic create) {
      TopicCreation.answer(create.requestId(), result, detail, out);
    } else if (event instanceof ControllerEvent.ShutdownRequested requested) {
      TopicCreation.answer(requested.requestId(), result, detail, out);
    } else if (event instanceof ControllerEvent.Reassign request) {
      TopicCreation.answer(request.requestId(), result, detail, out);
    } else if (event instanceof ControllerEvent.TransferLeadership request) {
      TopicCreation.answer(request.requestId(), result, detail, out);
    }
  }
}
