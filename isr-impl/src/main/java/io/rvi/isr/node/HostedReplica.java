package io.rvi.isr.node;

import io.netty.buffer.ByteBuf;
import io.rvi.api.NodeId;
import io.rvi.isr.batch.BatchException;
import io.rvi.isr.log.LogFailure;
import io.rvi.isr.log.LogListener;
import io.rvi.isr.log.PartitionLog;
import io.rvi.isr.log.Retention;
import io.rvi.isr.protocol.DurableReport;
import io.rvi.isr.protocol.Effects;
import io.rvi.isr.protocol.FetchRequest;
import io.rvi.isr.protocol.FetchResponse;
import io.rvi.isr.protocol.Member;
import io.rvi.isr.protocol.Metadata;
import io.rvi.isr.protocol.OffsetAndEpoch;
import io.rvi.isr.protocol.ReplicaConfig;
import io.rvi.isr.protocol.ReplicaEffect;
import io.rvi.isr.protocol.TopicPartition;
import io.rvi.isr.protocol.VersionedState;
import io.rvi.isr.protocol.replica.ReplicaCore;
import io.rvi.isr.protocol.replica.ReplicaEvent;
import io.rvi.isr.protocol.replica.ReplicaStatus;
import io.rvi.isr.wire.ClientMessage.ReadRequest;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One replica on this node. It queues the replica's events and handles them in passes called
 * <em>turns</em>, as described in the package documentation.
 */
final class HostedReplica implements LogListener {
  private static final Logger LOG = LoggerFactory.getLogger(HostedReplica.class);

  /** Limits the events handled per turn, so that a busy replica does not starve the others. */
  private static final int TURN_EVENTS_MAX = 1_024;

  private final TopicPartition partition;
  private final ReplicaContext context;
  private final ReplicaCore core;
  private final Effects effects = new Effects();
  private final EffectExecutor executor;
  private final ArrayDeque<Queued> queue = new ArrayDeque<>();
  private final List<ByteBuf> spent = new ArrayList<>();
  private final List<Runnable> settled = new ArrayList<>();
  private final Runnable turn = this::turn;
  private final LongConsumer left;

  /** Number of consecutive corrupt fetch responses. Only the first is logged. */
  private long damagedAnswers;

  private volatile OffsetAndEpoch committed;
  private @Nullable SkippedLogs skipped;
  private boolean turnPlanned;
  private boolean soonPlanned;
  private boolean ended;

  /**
   * A queued event.
   *
   * @param bytes the network buffer that backs the event, retained until the end of the turn that
   *     handles the event
   * @param handled a callback to run at the end of that turn
   */
  private record Queued(ReplicaEvent event, @Nullable ByteBuf bytes, @Nullable Runnable handled) {}

  /**
   * Creates the replica and runs its first turn.
   *
   * @param self this node, as it is currently registered in ZooKeeper
   * @param opened the replica's log; the replica becomes its listener
   * @param left a callback that runs during a turn, with the leader epoch, when the partition has
   *     been reassigned to other nodes and this replica must be deleted
   */
  HostedReplica(
      Member self,
      TopicPartition partition,
      UUID topicId,
      OpenedLog opened,
      ReplicaContext context,
      LongConsumer left)
      throws LogFailure {
    this.partition = partition;
    this.context = context;
    this.left = left;
    ReplicaConfig config = context.settings().replica();
    this.core = new ReplicaCore(self, partition, topicId, opened.recovered(config), config);
    this.executor = new EffectExecutor(partition, opened.log(), context, this);
    this.committed = core.committed();
    opened.attach(this);
    core.start(context.clock().monotonicMs(), effects);
    executor.perform(effects);
    effects.clear();
  }

  /** The replica's status as of its last turn. */
  ReplicaStatus status() {
    return core.status();
  }

  /** The end of the records known to be committed, as of the last turn. Thread-safe. */
  OffsetAndEpoch committed() {
    return committed;
  }

  void commitsReported(Map<NodeId, OffsetAndEpoch> reports) {
    core.commitsReported(reports);
    committed = core.committed();
  }

  void compared(ReplicaEffect.LogsCompared compared) {
    SkippedLogs latest = new SkippedLogs(compared, context.view().state(partition));
    if (!latest.nodes().isEmpty()) {
      skipped = latest;
    }
  }

  /**
   * Describes the records that were given up when the replicas' logs were compared to choose a
   * leader. Records may be given up on a replica that was absent, or whose log was ahead of the
   * chosen one. Returns null if there was no such replica, or once each of them is in sync again or
   * no longer assigned to the partition.
   */
  @Nullable String givenUp(VersionedState stored) {
    if (skipped != null && skipped.haveRejoined(stored, context.view().live())) {
      skipped = null;
    }
    return skipped == null ? null : skipped.describe(partition);
  }

  TopicPartition partition() {
    return partition;
  }

  /**
   * Explains why the partition is offline and what to do about it, or returns null if this node
   * knows of no cause.
   */
  @Nullable String offlineCause() {
    return OfflineCause.of(partition, context.view(), core.obstacle());
  }

  PartitionLog log() {
    return executor.log();
  }

  /** Queues an event that has no network buffer. */
  void submit(ReplicaEvent event) {
    queue(event, null);
  }

  /**
   * Queues metadata from the controller.
   *
   * @param handled a callback to run at the end of the turn that handles the metadata. If the
   *     replica is removed first, the callback never runs. The controller then resends the
   *     metadata, which may cause this node to create a new replica.
   */
  void metadata(Metadata metadata, Runnable handled) {
    queue(new Queued(new ReplicaEvent.MetadataReceived(metadata), null, handled));
  }

  /** Drives the replica's timers and checks for records past retention. */
  void tick() {
    if (executor.isFetching()) {
      submit(new ReplicaEvent.FetchPending());
    }
    submit(new ReplicaEvent.Tick());
    if (!context.settings().log().retention().equals(Retention.ALL)) {
      long start = log().expired(core.status().highWatermark(), context.clock().wallMs());
      if (start > log().startOffset()) {
        submit(new ReplicaEvent.RecordsExpired(start));
      }
    }
  }

  /** Queues a client's append. Retains {@code bytes}, which backs the batch. */
  void produce(RequestContext caller, StoredBatch batch, long offsetMin, ByteBuf bytes) {
    long deadlineMs = deadlineMs();
    queue(
        new ReplicaEvent.Produce(executor.expect(caller), batch, offsetMin, deadlineMs),
        bytes.retain());
  }

  void read(RequestContext caller, ReadRequest request) {
    long deadlineMs = deadlineMs();
    long waitUntilMs =
        Math.min(deadlineMs, context.clock().monotonicMs() + Math.max(0, request.waitMaxMs()));
    submit(
        new ReplicaEvent.Read(
            executor.expect(caller),
            request.fromOffset(),
            request.bytesMax(),
            waitUntilMs,
            deadlineMs,
            request.consistency()));
  }

  void fetch(RequestContext caller, FetchRequest request) {
    submit(new ReplicaEvent.FetchReceived(executor.expect(caller), request));
  }

  void report(DurableReport report) {
    submit(new ReplicaEvent.DurableReported(report));
  }

  /** Verifies and queues the leader's fetch response. Retains the payload if it is intact. */
  void fetched(FetchResponse response, ByteBuf payload) {
    try {
      ByteBuffer bytes = payload.nioBuffer();
      queue(
          new ReplicaEvent.FetchAnswered(response.withBatches(StoredBatch.ofLeader(bytes))),
          payload.retain());
      damagedAnswers = 0;
    } catch (BatchException e) {
      // Treat the response as lost: the next fetch asks for the same records.
      if (damagedAnswers++ == 0) {
        LOG.warn(
            "{}: the leader's response arrived damaged, fetching again: {}",
            partition,
            e.fault().words());
      }
      submit(new ReplicaEvent.FetchFailed(response.correlationId(), true));
    }
  }

  @Override
  public void flushed(long durableOffset) {
    submit(new ReplicaEvent.Flushed(durableOffset, executor.flushGeneration()));
  }

  @Override
  public void failed(LogFailure failure) {
    core.writesEndAt(log().endOffset());
    submit(new ReplicaEvent.IoFailed(String.valueOf(failure.getMessage())));
  }

  /** Called when the partition has been reassigned to other nodes as of the given leader epoch. */
  void removed(long epoch) {
    left.accept(epoch);
  }

  /** Discards the queued events and releases their buffers. No further turn runs. */
  void end() {
    ended = true;
    for (Queued queued : queue) {
      release(queued);
    }
    queue.clear();
  }

  private long deadlineMs() {
    return context.clock().monotonicMs() + context.settings().requestDeadline().toMillis();
  }

  private void queue(ReplicaEvent event, @Nullable ByteBuf bytes) {
    queue(new Queued(event, bytes, null));
  }

  private void queue(Queued queued) {
    if (ended) {
      release(queued);
      return;
    }
    queue.add(queued);
    planTurn();
  }

  private static void release(Queued queued) {
    if (queued.bytes() != null) {
      queued.bytes().release();
    }
  }

  private void planTurn() {
    if (!turnPlanned) {
      turnPlanned = true;
      context.loop().execute(turn);
    }
  }

  /** Schedules a turn in one millisecond, for delayed work that is due before the next tick. */
  @SuppressWarnings("FutureReturnValueIgnored") // The task runs unless the loop has stopped.
  private void planTurnSoon() {
    if (!soonPlanned) {
      soonPlanned = true;
      context
          .loop()
          .schedule(
              () -> {
                soonPlanned = false;
                planTurn();
              },
              1,
              TimeUnit.MILLISECONDS);
    }
  }

  private void turn() {
    turnPlanned = false;
    if (ended) {
      return;
    }
    try {
      handleQueued();
      if (effects.isTurnWanted()) {
        planTurnSoon();
      }
      executor.perform(effects);
      committed = core.committed();
    } catch (RuntimeException | Error e) {
      halt(e);
    } finally {
      effects.clear();
      spent.forEach(ByteBuf::release);
      spent.clear();
    }
    List<Runnable> due = List.copyOf(settled);
    settled.clear();
    due.forEach(Runnable::run);
    if (!queue.isEmpty()) {
      planTurn();
    }
  }

  /**
   * Handles an unexpected exception in a turn. The turn's effects are lost and the log may no
   * longer match the protocol's state, so the replica halts as it does after a disk failure (R16).
   * The node leaves the cluster rather than remain a leader that does not respond.
   */
  private void halt(Throwable fault) {
    LOG.error("{} halts after an internal error", partition, fault);
    String reason = "internal error: " + fault;
    context.failed().accept(partition + ": " + reason);
    core.writesEndAt(log().endOffset());
    settled.clear();
    executor.disconnectCallers();
    core.handle(new ReplicaEvent.IoFailed(reason), context.clock().monotonicMs(), new Effects());
  }

  private void handleQueued() {
    long nowMs = context.clock().monotonicMs();
    for (int handled = 0; isMore(handled); handled++) {
      Queued next = queue.poll();
      if (next.bytes() != null) {
        spent.add(next.bytes());
      }
      if (next.handled() != null && !core.isRemoved()) {
        settled.add(next.handled());
      }
      core.handle(next.event(), nowMs, effects);
    }
    core.settle(nowMs, effects);
  }

  /**
   * Whether this turn should handle another event. A removed replica has no next turn, so its last
   * turn ignores the event limit and answers every queued request.
   */
  private boolean isMore(int handled) {
    return !queue.isEmpty() && (handled < TURN_EVENTS_MAX || core.isRemoved());
  }
}
