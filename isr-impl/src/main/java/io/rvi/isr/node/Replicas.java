package io.rvi.isr.node;

import io.rvi.isr.log.DiskLane;
import io.rvi.isr.log.LogFailure;
import io.rvi.isr.protocol.Member;
import io.rvi.isr.protocol.Metadata;
import io.rvi.isr.protocol.ReplicaEvent;
import io.rvi.isr.protocol.ReplicaStatus;
import io.rvi.isr.protocol.TopicPartition;
import io.rvi.isr.protocol.VersionedState;
import io.rvi.isr.wire.ReplicaReport;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The replicas of this node. The logs of new ones are made beside the loop, several at a time: each
 * takes fsyncs, and a topic may have many.
 */
final class Replicas {
  private static final Logger LOG = LoggerFactory.getLogger(Replicas.class);

  /** Few enough that an append whose fsync finds all threads busy waits little. */
  private static final int MADE_AT_ONCE_MAX = 16;

  private final NodeStorage storage;
  private final ReplicaSurroundings around;
  private final Map<ReplicaKey, HostedReplica> hosted = new HashMap<>();

  /** What replicas are to be told once they have a log; logs are being made until it is empty. */
  private final Map<ReplicaName, Metadata> awaited = new LinkedHashMap<>();

  private final DiskLane making;
  private @Nullable Member self;
  private boolean connected;

  Replicas(NodeStorage storage, ReplicaSurroundings around) {
    this.storage = storage;
    this.around = around;
    this.making = storage.lane(e -> around.failed().accept(String.valueOf(e.getMessage())));
  }

  /** This node has a new life; the first one brings the replicas of the directory to life too. */
  void registered(Member registered) throws LogFailure {
    self = registered;
    hosted.values().forEach(replica -> replica.submit(new ReplicaEvent.Registered(registered)));
    hostFound(registered);
  }

  private void hostFound(Member me) throws LogFailure {
    for (ReplicaName name : List.copyOf(storage.found().keySet())) {
      OpenedLog opened = Objects.requireNonNull(storage.found().get(name));
      HostedReplica replica =
          new HostedReplica(
              me, name.partition(), name.topicId(), opened, around, epoch -> remove(name, epoch));
      if (!awaited.containsKey(name)) {
        replica.submit(new ReplicaEvent.Restarted());
      }
      hosted.put(name.key(), replica);
      storage.found().remove(name);
    }
  }

  /** This node as the cluster knows it, or null before it was registered. */
  @Nullable Member self() {
    return self;
  }

  /** The session with ZooKeeper came up or went down. */
  void session(boolean isConnected) {
    connected = isConnected;
    hosted.values().forEach(replica -> replica.submit(new ReplicaEvent.SessionChanged(connected)));
  }

  /** The replica of a partition, or null when none is here. */
  @Nullable HostedReplica find(UUID topicId, int partition) {
    return hosted.get(new ReplicaKey(topicId, partition));
  }

  /**
   * Takes the controller's news, and makes the replica that they are about if it is to be here.
   *
   * @param handled run when they are handled and acted upon
   * @return false when they must be sent again: the replica has no log yet, or they are for a life
   *     that this node has not heard of, as the controller may see a registration before the node
   */
  boolean metadata(Metadata metadata, Runnable handled) {
    Member me = self;
    if (me == null || metadata.incarnation() > me.incarnation()) {
      return false;
    }
    if (metadata.incarnation() < me.incarnation()) {
      // For an earlier life: noticed, and of no consequence.
      handled.run();
      return true;
    }
    UUID topicId = metadata.current().state().topicId();
    ReplicaName name = new ReplicaName(metadata.partition(), topicId);
    HostedReplica replica = hosted.get(name.key());
    if (replica != null) {
      replica.metadata(metadata, handled);
      return true;
    }
    if (awaited.containsKey(name) || metadata.replicas().contains(me.node())) {
      create(name, metadata);
      return false; // Not kept waiting: a request that is answered late costs its connection.
    }
    handled.run();
    return true;
  }

  private void create(ReplicaName name, Metadata news) {
    boolean underWay = !awaited.isEmpty();
    awaited.put(name, news);
    if (!underWay) {
      makeLogs();
    }
  }

  private void makeLogs() {
    making.submit(
        () -> {
          List<ReplicaName> names = awaited.keySet().stream().limit(MADE_AT_ONCE_MAX).toList();
          return () -> storage.create(names);
        },
        this::logsMade);
  }

  private void logsMade() {
    try {
      hostFound(Objects.requireNonNull(self));
      for (ReplicaName name : List.copyOf(awaited.keySet())) {
        HostedReplica created = hosted.get(name.key());
        if (created != null) {
          begin(created, name, Objects.requireNonNull(awaited.remove(name)));
        }
      }
      if (!awaited.isEmpty()) {
        makeLogs();
      }
    } catch (LogFailure e) {
      around.failed().accept(String.valueOf(e.getMessage()));
    } catch (RuntimeException | Error e) { // Else no replica would ever be made again.
      around.failed().accept("internal error: " + e);
    }
  }

  private void begin(HostedReplica created, ReplicaName name, Metadata news) {
    created.submit(new ReplicaEvent.SessionChanged(connected));
    // The controller's news may be old: what this node knows itself may already say otherwise.
    VersionedState seen = around.view().state(name.partition());
    if (seen != null) {
      created.submit(new ReplicaEvent.StateSeen(seen));
    }
    created.metadata(news, () -> {});
  }

  /**
   * A state of a partition is known to this node: tells its replica, which may have been
   * reassigned.
   *
   * @param partition which
   * @param state as read; may be stale
   */
  void stateSeen(TopicPartition partition, VersionedState state) {
    HostedReplica replica = find(state.state().topicId(), partition.partition());
    if (replica != null && state.state().placement() != null) {
      replica.submit(new ReplicaEvent.StateSeen(state));
    }
  }

  private void remove(ReplicaName name, long epoch) {
    HostedReplica replica = hosted.remove(name.key());
    if (replica == null) {
      return;
    }
    replica.end();
    try {
      replica.log().close(); // Nothing is written under its name any more.
      // In turn with the logs that are made: a new one of this name comes after it.
      making.submit(
          () -> () -> storage.remove(name, epoch),
          () -> LOG.info("replica {} was reassigned to other nodes and is deleted", name));
    } catch (LogFailure e) {
      around.failed().accept(String.valueOf(e.getMessage()));
    }
  }

  /** What the replicas of a topic say of themselves. */
  List<ReplicaReport> reports(UUID topicId) {
    List<ReplicaReport> reports = new ArrayList<>();
    hosted.forEach(
        (key, replica) -> {
          if (key.topicId().equals(topicId)) {
            reports.add(report(key.partition(), replica.status()));
          }
        });
    return reports;
  }

  private static ReplicaReport report(int partition, ReplicaStatus status) {
    boolean leads = status.role() == ReplicaStatus.Role.LEADER;
    return new ReplicaReport(
        partition,
        leads,
        status.leaderEpoch(),
        status.highWatermark(),
        status.logEnd(),
        leads ? status.inSync().stream().map(member -> member.node().value()).toList() : List.of());
  }

  void tick() {
    hosted.values().forEach(HostedReplica::tick);
  }

  /** The node is about to stop in order. */
  void shutdownStarted() {
    hosted.values().forEach(replica -> replica.submit(new ReplicaEvent.ShutdownStarted()));
  }

  /** Closes all logs in order; no replica is made any more. */
  void close() throws LogFailure {
    self = null;
    making.close();
    hosted.values().forEach(HostedReplica::end);
    LogFailure first = null;
    for (HostedReplica replica : hosted.values()) {
      try {
        replica.log().close();
      } catch (LogFailure e) {
        first = first == null ? e : first;
      }
    }
    hosted.clear();
    if (first != null) {
      throw first;
    }
    awaitMaking();
  }

  /** What is being made is closed with the storage, as nobody takes it over. */
  private void awaitMaking() throws LogFailure {
    try {
      making.await();
    } catch (IOException e) {
      throw new LogFailure(
          LogFailure.Kind.DISK, "cannot create the log of a new replica: " + e.getMessage(), e);
    }
  }

  /** Lets go of all logs as a killed process would. */
  void abandon() {
    making.close();
    hosted.values().forEach(HostedReplica::end);
    hosted.values().forEach(replica -> replica.log().abandon());
    hosted.clear();
  }
}
