package io.rvi.isr.coordination;

import io.rvi.api.NodeId;
import io.rvi.isr.protocol.Member;
import io.rvi.isr.protocol.PartitionState;
import io.rvi.isr.protocol.TopicPartition;
import io.rvi.isr.protocol.VersionedState;
import io.rvi.isr.protocol.WriteOutcome;
import io.rvi.isr.protocol.controller.TopicAssignment;
import io.rvi.isr.testkit.Eventually;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A node that only takes part in coordination, and records the notifications it receives. */
final class Participant implements CoordinationListener, AutoCloseable {
  /**
   * A session timeout that is long enough to survive any pause of the machine, so that a session
   * expires only when a test forces it to.
   */
  private static final Duration SESSION = Duration.ofSeconds(30);

  /** The session timeout for tests in which a session expires by itself. */
  static final Duration SHORT_SESSION = Duration.ofSeconds(1);

  final NodeId node;
  final ScheduledExecutorService loop = Executors.newSingleThreadScheduledExecutor();
  final Coordination coordination;
  final List<Long> incarnations = new CopyOnWriteArrayList<>();
  final List<Long> won = new CopyOnWriteArrayList<>();
  final List<Long> resigned = new CopyOnWriteArrayList<>();
  final List<String> session = new CopyOnWriteArrayList<>();
  final List<String> refusals = new CopyOnWriteArrayList<>();
  final Map<TopicPartition, VersionedState> states = new ConcurrentHashMap<>();
  final Map<String, TopicAssignment> topics = new ConcurrentHashMap<>();
  volatile List<Member> live = List.of();
  private boolean ended;

  Participant(String connectString, int node, UUID storageId, @Nullable UUID clusterId) {
    this(connectString, node, storageId, clusterId, SESSION);
  }

  Participant(
      String connectString,
      int node,
      UUID storageId,
      @Nullable UUID clusterId,
      Duration sessionTimeout) {
    this.node = new NodeId(node);
    this.coordination =
        new Coordination(
            new CoordinationSpec(
                connectString,
                "test",
                clusterId,
                this.node,
                storageId,
                sessionTimeout,
                Duration.ofSeconds(8)),
            loop,
            this);
  }

  /** Starts a node on fresh storage. */
  static Participant started(String connectString, int node) {
    return started(connectString, node, SESSION);
  }

  /** Starts a node on fresh storage, with the given session timeout. */
  static Participant started(String connectString, int node, Duration sessionTimeout) {
    Participant participant =
        new Participant(connectString, node, UUID.randomUUID(), null, sessionTimeout);
    participant.start();
    return participant;
  }

  UUID start() {
    return coordination.start().join();
  }

  /** The id of the current or most recent session, or 0 before the first. */
  long sessionId() {
    Session by = coordination.session();
    return by == null ? 0 : by.id();
  }

  /** Retries a write with the same expected version until its outcome is known. */
  WriteOutcome write(Consumer<Consumer<WriteOutcome>> write) {
    AtomicReference<WriteOutcome> last = new AtomicReference<>(new WriteOutcome.Unknown());
    Eventually.until(
        () -> "a known outcome",
        () -> {
          last.set(begin(write).join());
          return !(last.get() instanceof WriteOutcome.Unknown);
        });
    return Objects.requireNonNull(last.get());
  }

  CompletableFuture<WriteOutcome> begin(Consumer<Consumer<WriteOutcome>> write) {
    CompletableFuture<WriteOutcome> outcome = new CompletableFuture<>();
    loop.execute(() -> write.accept(outcome::complete));
    return outcome;
  }

  WriteOutcome createTopic(long epoch, TopicAssignment topic, PartitionState state) {
    return write(out -> coordination.createTopic(epoch, topic, List.of(state), out));
  }

  void awaitState(TopicPartition partition, int version) {
    Eventually.until(
        () -> node + " sees version " + version + " of " + states,
        () -> {
          VersionedState seen = states.get(partition);
          return seen != null && seen.version() == version;
        });
  }

  void abandon() {
    ended = true;
    coordination.abandon();
    loop.shutdownNow();
  }

  @Override
  public void close() {
    if (!ended) {
      ended = true;
      coordination.close();
      loop.shutdownNow();
    }
  }

  List<NodeId> liveNodes() {
    List<NodeId> nodes = new ArrayList<>();
    live.forEach(registered -> nodes.add(registered.node()));
    return nodes;
  }

  @Override
  public void registered(long incarnation) {
    incarnations.add(incarnation);
  }

  @Override
  public void suspended() {
    session.add("suspended");
  }

  @Override
  public void resumed() {
    session.add("resumed");
  }

  @Override
  public void lost() {
    session.add("lost");
  }

  @Override
  public void liveNodes(List<Member> nodes) {
    live = nodes;
  }

  @Override
  public void controller(@Nullable NodeId newController) {}

  @Override
  public void topic(TopicAssignment topic) {
    topics.put(topic.topic(), topic);
  }

  @Override
  public void partition(TopicPartition partition, VersionedState state) {
    states.put(partition, state);
  }

  @Override
  public void synced() {}

  @Override
  public void won(long controllerEpoch) {
    won.add(controllerEpoch);
  }

  @Override
  public void resigned(long controllerEpoch) {
    resigned.add(controllerEpoch);
  }

  @Override
  public void refused(String message) {
    refusals.add(message);
  }
}
