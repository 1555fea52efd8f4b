package io.rvi.isr.node;

import io.rvi.api.NodeId;
import io.rvi.isr.log.DiskLane;
import io.rvi.isr.log.LogFailure;
import io.rvi.isr.protocol.Member;
import io.rvi.isr.protocol.Metadata;
import io.rvi.isr.protocol.OffsetAndEpoch;
import io.rvi.isr.protocol.TopicPartition;
import io.rvi.isr.protocol.VersionedState;
import io.rvi.isr.protocol.controller.TopicAssignment;
import io.rvi.isr.protocol.replica.ReplicaEvent;
import io.rvi.isr.protocol.replica.ReplicaStatus;
import io.rvi.isr.wire.ReplicaReport;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The replicas hosted on this node. New logs are created off the event loop and in batches, because
 * each new log needs several fsyncs and a topic may have many partitions.
 */
final class Replicas {
  private static final Logger LOG = LoggerFactory.getLogger(Replicas.class);

  /**
   * The maximum number of logs created by one disk task. The limit is small so that an append's
   * fsync does not wait long when all disk threads are busy.
   */
  private static final int CREATION_BATCH_MAX = 16;

  private final NodeStorage storage;
  private final List<NodeId> nodes;
  private final ReplicaContext context;
  private final Map<ReplicaKey, HostedReplica> hosted = new ConcurrentHashMap<>();

  /**
   * The latest metadata for each replica that is waiting for its log. Log creation continues until
   * this map is empty.
   */
  private final Map<ReplicaName, Metadata> awaited = new LinkedHashMap<>();

  /**
   * The replicas that had records on disk at startup, but whose topic the node has not yet seen in
   * ZooKeeper.
   */
  private final Set<ReplicaName> unclaimed = new LinkedHashSet<>();

  private final DiskLane creationLane;
  private @Nullable Member self;
  private boolean connected;

  /** Whether the node has read all of the cluster's state at least once. */
  private volatile boolean synced;

  /** Whether every log found at startup has a replica, and the logs are still open. */
  private volatile boolean hosting;

  Replicas(NodeStorage storage, Set<NodeId> nodes, ReplicaContext context) {
    this.nodes = nodes.stream().sorted().toList();
    this.storage = storage;
    this.context = context;
    this.creationLane = storage.lane(e -> context.failed().accept(String.valueOf(e.getMessage())));
  }

  /**
   * Tells the replicas that this node has a new incarnation, that is, a new registration in
   * ZooKeeper. The first call also starts a replica for each log found on disk.
   */
  void registered(Member registered) throws LogFailure {
    self = registered;
    hosted.values().forEach(replica -> replica.submit(new ReplicaEvent.Registered(registered)));
    hostFound(registered);
    hosting = true;
  }

  private void hostFound(Member me) throws LogFailure {
    for (ReplicaName name : List.copyOf(storage.found().keySet())) {
      OpenedLog opened = Objects.requireNonNull(storage.found().get(name));
      HostedReplica replica =
          new HostedReplica(
              me, name.partition(), name.topicId(), opened, context, epoch -> remove(name, epoch));
      if (!awaited.containsKey(name)) {
        replica.submit(new ReplicaEvent.Restarted());
      }
      if (opened.log().endOffset() > 0) {
        unclaimed.add(name);
      }
      replica.commitsReported(context.view().committedIn(name.key()));
      hosted.put(name.key(), replica);
      storage.found().remove(name);
    }
  }

  /** This node's current incarnation, or null before it registers and after {@link #close}. */
  @Nullable Member self() {
    return self;
  }

  /** Tells the replicas that the ZooKeeper connection went up or down. */
  void session(boolean isConnected) {
    connected = isConnected;
    hosted.values().forEach(replica -> replica.submit(new ReplicaEvent.SessionChanged(connected)));
  }

  boolean isConnected() {
    return connected;
  }

  void synced() {
    synced = true;
  }

  void commitsReported() {
    hosted.forEach((key, replica) -> replica.commitsReported(context.view().committedIn(key)));
  }

  /**
   * Whether this node is ready to report to ZooKeeper where its committed records end. It is ready
   * once {@link #committed} covers all logs and its earlier report has been read. Thread-safe.
   */
  boolean isStarted() {
    return hosting && synced;
  }

  /**
   * Returns the position at which the committed records end in each log. Logs without committed
   * records are omitted. Thread-safe.
   */
  Map<String, OffsetAndEpoch> committed() {
    Map<String, OffsetAndEpoch> ends = new HashMap<>();
    hosted.forEach((key, replica) -> ends.put(key.text(), replica.committed()));
    ends.values().removeIf(end -> end.offset() == 0);
    return ends;
  }

  /**
   * Returns the position at which the committed records end in a log that was found on disk but has
   * no replica yet. A log stays in that state until the node reaches ZooKeeper. Returns null if
   * there is no such log.
   */
  @Nullable OffsetAndEpoch committedOnDisk(ReplicaKey key) {
    return storage.found().entrySet().stream()
        .filter(found -> found.getKey().key().equals(key))
        .map(found -> found.getValue().committed())
        .findFirst()
        .orElse(null);
  }

  /**
   * Returns the replicas that hold records of a topic that is missing from ZooKeeper, as can happen
   * after a restore.
   */
  List<ReplicaName> ofUnknownTopics() {
    unclaimed.removeIf(name -> context.view().topic(name.topicId()) != null);
    return synced ? List.copyOf(unclaimed) : List.of();
  }

  /**
   * Returns a replica whose records would be hidden by a new topic with the given name, or null if
   * there is none. Such a replica belongs to a topic that has the same name but is missing from
   * ZooKeeper.
   */
  @Nullable ReplicaName hiddenBy(String topic) {
    return ofUnknownTopics().stream()
        .filter(name -> name.partition().topic().equals(topic))
        .findFirst()
        .orElse(null);
  }

  /** The replica of a partition, or null if this node hosts none. */
  @Nullable HostedReplica find(UUID topicId, int partition) {
    return hosted.get(new ReplicaKey(topicId, partition));
  }

  /**
   * Passes metadata from the controller to the partition's replica, or starts creating the replica
   * if it is newly assigned to this node.
   *
   * @param handled a callback that runs once the metadata has been applied or ignored
   * @return false if the controller must resend the metadata. That happens if the replica has no
   *     log yet, if this node has not registered and read the cluster's state, or if the metadata
   *     names an incarnation that this node has not learned of yet.
   */
  boolean metadata(Metadata metadata, Runnable handled) {
    Member me = self;
    if (me == null || !synced || metadata.incarnation() > me.incarnation()) {
      return false;
    }
    if (metadata.incarnation() < me.incarnation()) {
      // The metadata is for an earlier incarnation of this node. Acknowledge and ignore it.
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
      if (hiddenBy(name.partition().topic()) == null) {
        create(name, metadata);
      }
      return false; // Refuse rather than wait: a late reply makes the sender disconnect.
    }
    handled.run();
    return true;
  }

  private void create(ReplicaName name, Metadata metadata) {
    boolean inProgress = !awaited.isEmpty();
    awaited.put(name, metadata);
    if (!inProgress) {
      createLogs();
    }
  }

  private void createLogs() {
    creationLane.submit(
        () -> {
          List<ReplicaName> names = awaited.keySet().stream().limit(CREATION_BATCH_MAX).toList();
          return () -> storage.create(names);
        },
        this::logsCreated);
  }

  private void logsCreated() {
    try {
      hostFound(Objects.requireNonNull(self));
      for (ReplicaName name : List.copyOf(awaited.keySet())) {
        HostedReplica created = hosted.get(name.key());
        if (created != null) {
          begin(created, name, Objects.requireNonNull(awaited.remove(name)));
        }
      }
      if (!awaited.isEmpty()) {
        createLogs();
      }
    } catch (LogFailure e) {
      context.failed().accept(String.valueOf(e.getMessage()));
    } catch (RuntimeException | Error e) { // Otherwise log creation would stop silently.
      context.failed().accept("internal error: " + e);
    }
  }

  private void begin(HostedReplica created, ReplicaName name, Metadata metadata) {
    created.submit(new ReplicaEvent.SessionChanged(connected));
    if (!metadata.isNewTo(Objects.requireNonNull(self))) {
      created.submit(new ReplicaEvent.Restarted());
    }
    // The metadata may be stale: this node may already have seen a later reassignment.
    VersionedState seen = context.view().state(name.partition());
    if (seen != null) {
      stateSeen(name.partition(), seen);
    }
    created.metadata(metadata, () -> {});
  }

  /**
   * Passes a state read from ZooKeeper to the partition's replica, so that the replica can detect
   * that the partition was reassigned or that ZooKeeper was restored. The state may be stale.
   */
  void stateSeen(TopicPartition partition, VersionedState state) {
    HostedReplica replica = find(state.state().topicId(), partition.partition());
    TopicAssignment topic = context.view().topic(state.state().topicId());
    if (replica != null) {
      replica.submit(
          topic == null
              ? new ReplicaEvent.StateSeen(state)
              : new ReplicaEvent.StateSeen(
                  state, topic.replicas().get(partition.partition()), nodes));
    }
  }

  private void remove(ReplicaName name, long epoch) {
    HostedReplica replica = hosted.remove(name.key());
    if (replica == null) {
      return;
    }
    replica.end();
    try {
      replica.log().close(); // No more writes to the directory that is about to be renamed.
      // Share the creation lane, so that a new log of the same name is created after the removal.
      creationLane.submit(
          () -> () -> storage.remove(name, epoch),
          () -> LOG.info("replica {} was reassigned to other nodes and is deleted", name));
    } catch (LogFailure e) {
      context.failed().accept(String.valueOf(e.getMessage()));
    }
  }

  /** The status of each of the topic's replicas on this node. */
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

  /** Tells the replicas that a graceful stop has begun. */
  void shutdownStarted() {
    hosted.values().forEach(replica -> replica.submit(new ReplicaEvent.ShutdownStarted()));
  }

  /** Closes all logs cleanly and stops creating replicas. */
  void close() throws LogFailure {
    self = null;
    hosting = false;
    creationLane.close();
    hosted.values().forEach(HostedReplica::end);
    LogFailure first = null;
    for (HostedReplica replica : hosted.values()) {
      try {
        replica.log().close(replica.status().highWatermark());
      } catch (LogFailure e) {
        first = first == null ? e : first;
      }
    }
    hosted.clear();
    if (first != null) {
      throw first;
    }
    awaitCreation();
  }

  /**
   * Waits for any log creation in progress. The new logs do not belong to a replica yet, so {@link
   * NodeStorage} closes them.
   */
  private void awaitCreation() throws LogFailure {
    try {
      creationLane.await();
    } catch (IOException e) {
      throw new LogFailure(
          LogFailure.Kind.DISK, "cannot create the log of a new replica: " + e.getMessage(), e);
    }
  }

  /** Releases all logs without flushing, as a killed process would. */
  void abandon() {
    hosting = false;
    creationLane.close();
    hosted.values().forEach(HostedReplica::end);
    hosted.values().forEach(replica -> replica.log().abandon());
    hosted.clear();
  }
}
