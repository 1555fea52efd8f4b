package io.rvi.raft.client;

import io.rvi.api.ErrorCode;
import io.rvi.api.NodeId;
import io.rvi.client.Attempt;
import io.rvi.client.Attempt.Stored;
import io.rvi.client.Pipeline;
import io.rvi.client.Route;
import io.rvi.raft.link.NodeLink;
import io.rvi.raft.wire.AppendReply;
import io.rvi.raft.wire.AppendRequest;
import io.rvi.raft.wire.EntryTooLargeException;
import java.nio.BufferUnderflowException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.exceptions.ResourceUnavailableException;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Carries one client's batches to a partition's leader, as one producer in the partition's producer
 * table, and on a connection of their own.
 *
 * <p>Each batch carries a floor, which is the lowest sequence number that the client may still
 * send. The table accepts a gap below the floor, and never stores a batch from that gap later. A
 * sequence therefore resumes without new numbers.
 */
final class PartitionRoute implements Route {
  private final String topic;
  private final int partition;
  private final Topics topics;
  private final Links links;
  private final Pipeline pipeline;
  private final UUID producer = UUID.randomUUID();

  /** The batches that have not been released, in sequence order. The first sets the floor. */
  private final ArrayDeque<Batch> unsettled = new ArrayDeque<>();

  /** The sequence number of the next record; starts at 0 and never decreases. */
  private long nextSequence;

  private @Nullable Target target;

  /** A leader, and the open connection to it. */
  private record Target(LeaderTracker leaders, Leader leader, NodeLink link) {}

  PartitionRoute(String topic, int partition, Topics topics, Links links, Pipeline pipeline) {
    this.topic = topic;
    this.partition = partition;
    this.topics = topics;
    this.links = links;
    this.pipeline = pipeline;
  }

  @Override
  public @Nullable NodeId leader() {
    return target == null ? null : target.leader().node();
  }

  @Override
  public CompletableFuture<?> find() {
    long deadline = pipeline.deadline();
    return topics
        .leaders(topic, partition, deadline)
        .thenCompose(leaders -> leaders.find(deadline).thenAccept(found -> follow(leaders, found)));
  }

  private void follow(LeaderTracker leaders, Leader leader) {
    if (target == null || !target.leader().isSameAs(leader)) {
      disconnect();
      target = new Target(leaders, leader, links.open(leader.node()));
    }
  }

  /** Closes the connection, which ends the attempts on it. */
  private void disconnect() {
    Target old = target;
    target = null;
    if (old != null) {
      links.drop(old.link());
    }
  }

  @Override
  public void lookForSuccessor() {
    leaveIfSuperseded();
    if (target != null) {
      target.leaders().lookForNewer(this::leaveIfSuperseded);
    }
  }

  private void leaveIfSuperseded() {
    if (target != null && target.leaders().knowsSuccessorOf(target.leader())) {
      disconnect();
    }
  }

  @Override
  public Optional<String> obstacle() {
    return topics.obstacle(topic, partition);
  }

  @Override
  public Encoded encode(List<byte[]> payloads, long offsetMin) {
    Batch batch = new Batch(payloads, offsetMin);
    nextSequence += payloads.size();
    unsettled.add(batch);
    return batch;
  }

  private long floor() {
    return unsettled.isEmpty() ? nextSequence : unsettled.getFirst().firstSequence;
  }

  @Override
  public void startNewSequence() {
    // The floor has already risen above the gap.
  }

  private final class Batch implements Encoded {
    private final long firstSequence = nextSequence;
    private long floor = floor();
    private long offsetMin;
    private ByteString content;

    Batch(List<byte[]> payloads, long offsetMin) {
      this.offsetMin = offsetMin;
      content = AppendRequest.encode(producer, firstSequence, floor, offsetMin, payloads);
    }

    @Override
    public void send(Attempt attempt) {
      if (floor != floor() || offsetMin != attempt.offsetMin()) {
        floor = floor();
        offsetMin = attempt.offsetMin();
        content = AppendRequest.withBounds(content, floor, offsetMin);
      }
      Target to = Objects.requireNonNull(target);
      Futures.onEnd(
          to.link().write(to.leaders().group(), content),
          (reply, failure) -> answered(attempt, to, reply, failure));
    }

    @Override
    public void renumber() {
      // The batch gets the new floor when it is sent.
    }

    @Override
    public void release() {
      unsettled.remove(this);
    }
  }

  private void answered(
      Attempt attempt, Target from, @Nullable RaftClientReply reply, @Nullable Throwable failure) {
    Exception refusal = reply == null ? null : reply.getStateMachineException();
    if (refusal != null && refusal.getCause() instanceof ResourceUnavailableException full) {
      // Only an operator can make room.
      attempt.giveUp(Stored.NO, ErrorCode.STORAGE, String.valueOf(full.getMessage()));
    } else if (refusal != null && refusal.getCause() instanceof EntryTooLargeException large) {
      attempt.giveUp(Stored.NO, ErrorCode.RECORD_TOO_LARGE, String.valueOf(large.getMessage()));
    } else if (reply == null || !reply.isSuccess() || reply.getMessage().getContent().isEmpty()) {
      failed(attempt, from, AttemptFailure.of(reply, failure));
    } else {
      applied(attempt, reply.getMessage().getContent());
    }
  }

  private static void applied(Attempt attempt, ByteString content) {
    AppendReply answer;
    try {
      answer = AppendReply.parse(content);
    } catch (IllegalArgumentException | BufferUnderflowException e) {
      attempt.giveUp(Stored.MAYBE, ErrorCode.INTERNAL, "the reply is malformed; report this: " + e);
      return;
    }
    switch (answer.verdict()) {
      case STORED -> attempt.committed(answer.baseOffset(), answer.epoch());
      case OUT_OF_SEQUENCE ->
          attempt.retry(Stored.NO, ErrorCode.NO_LEADER, "an earlier batch has not been stored");
      case UNKNOWN_PRODUCER -> attempt.unknownProducer(answer.baseOffset());
      case SETTLED ->
          attempt.giveUp(
              Stored.MAYBE,
              ErrorCode.INTERNAL,
              "the partition forgot this batch's offsets; report this");
    }
  }

  /**
   * Leaves a leader that has failed a request. If it is transferring its leadership, the connection
   * stays open, because batches that it accepted earlier may still be acknowledged.
   */
  private void failed(Attempt attempt, Target from, AttemptFailure failure) {
    attempt.retry(Stored.MAYBE, ErrorCode.NO_LEADER, failure.what());
    if (from.equals(target)) {
      from.leaders().lost(from.leader(), failure.silent());
      if (!failure.handsOver()) {
        disconnect();
      }
    }
  }
}
