package io.rvi.raft.transport.internal.tcp;

import io.rvi.raft.link.internal.tcp.Frame;
import io.rvi.raft.link.internal.tcp.NetworkThread;
import io.rvi.raft.wire.Query;
import java.nio.BufferUnderflowException;
import java.util.ArrayDeque;
import java.util.OptionalInt;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.RaftClientRequestProto;
import org.jspecify.annotations.Nullable;

/**
 * Serves the reads of one connection, within the memory that their replies may take.
 *
 * <p>Most replies are far smaller than their reads allow, so a read is served at once, and only its
 * reply claims memory. If there is none, the reply is dropped, and the read waits until the memory
 * is reserved. It is then served again, which is safe because a read changes nothing. Later reads
 * queue behind it without being served first.
 */
final class Reads {
  /**
   * The bytes that a connection may hold without a claim. A consumer near the end of a log
   * therefore never waits for those that have stopped reading.
   */
  private static final int ALLOWANCE_BYTES = 64 << 10;

  /** An upper bound on what a reply has beside its records, unless they are tiny. */
  private static final int ENVELOPE_BYTES = 1 << 10;

  private final NetworkThread network;
  private final Budgets budgets;
  private final Lanes lanes;
  private final ReplyWriter replies;
  private final Runnable onAdvance;

  /** The bytes that are reserved for replies, or that the socket has yet to take. */
  private final AtomicLong held = new AtomicLong();

  /** Whether {@link #waiting} has reads. Other threads then report the room that they free. */
  private volatile boolean hasWaiting;

  // The remaining fields are accessed only on the network thread.
  private final Queue<Waiting> waiting = new ArrayDeque<>();

  /** The claim of the first waiting read. */
  private Budget.@Nullable Claim claim;

  private boolean closed;

  private record Waiting(Frame request, long bytes) {}

  /** Bytes that count towards {@link #held}, with their claim if they exceed the allowance. */
  private record Room(long bytes, Budget.@Nullable Claim claim) {}

  /** Creates an empty queue, which calls {@code onAdvance} when reads have left it. */
  Reads(
      NetworkThread network,
      Budgets budgets,
      Lanes lanes,
      ReplyWriter replies,
      Runnable onAdvance) {
    this.network = network;
    this.budgets = budgets;
    this.lanes = lanes;
    this.replies = replies;
    this.onAdvance = onAdvance;
  }

  /** Returns the payload bytes that a request asks for, or empty if it is not a read. */
  static OptionalInt bytesAskedBy(Frame request) {
    if (!(request.body() instanceof RaftClientRequestProto client) || client.hasWrite()) {
      return OptionalInt.empty();
    }
    try {
      Query query = Query.parse(client.getMessage().getContent());
      Query inner = query instanceof Query.Linearizable wrapped ? wrapped.query() : query;
      return inner instanceof Query.Read read
          ? OptionalInt.of(Math.max(0, read.maxBytes()))
          : OptionalInt.empty();
    } catch (IllegalArgumentException | BufferUnderflowException malformed) {
      return OptionalInt.empty(); // The state machine rejects it.
    }
  }

  void add(Frame request, int bytesAsked) {
    if (waiting.isEmpty()) {
      serve(request, null);
    } else {
      enqueue(request, Math.min(bytesAsked, budgets.replyBytesPerConnection()));
    }
  }

  int waiting() {
    return waiting.size();
  }

  /** Whether this connection holds memory that some connection is waiting for. */
  boolean isInTheWay() {
    return held.get() > ALLOWANCE_BYTES && budgets.replies().isContended();
  }

  void close() {
    closed = true;
    waiting.clear();
    if (claim != null) {
      claim.release();
      claim = null;
    }
  }

  private void serve(Frame request, @Nullable Room reserved) {
    long id = request.id();
    lanes.add(
        request,
        (body, failure) ->
            answer(request, Frame.reply(request.kind(), id, body, failure), reserved));
  }

  /** Runs on any thread. */
  private void answer(Frame request, Frame reply, @Nullable Room reserved) {
    int bytes = reply.body().getSerializedSize();
    Room room = reserved;
    if (room == null || room.bytes() < bytes) {
      release(room);
      room = take(bytes);
    }
    if (room == null) {
      // The reply may have grown by the time that it is served again, so ask for the most.
      long most = Math.min(bytesAskedBy(request).orElse(0), budgets.replyBytesPerConnection());
      var unused = network.submit(() -> enqueue(request, Math.max(most, bytes)));
    } else {
      Room taken = room;
      replies.write(reply, () -> release(taken));
    }
  }

  /** Returns room for a reply, or null if there is none now. Runs on any thread. */
  private @Nullable Room take(int bytes) {
    long before = held.getAndAdd(bytes);
    if (before + bytes <= ALLOWANCE_BYTES) {
      return new Room(bytes, null);
    }
    Budget.Claim own =
        fits(before, bytes) ? budgets.replies().claim(Budget.ANYONE, bytes, () -> {}) : null;
    Room room = new Room(bytes, own);
    if (own != null && own.isGranted()) {
      return room;
    }
    release(room);
    return null;
  }

  private boolean fits(long before, long bytes) {
    return before == 0 || before + bytes <= budgets.replyBytesPerConnection();
  }

  /** Runs on any thread. */
  private void release(@Nullable Room room) {
    if (room == null) {
      return;
    }
    if (room.claim() != null) {
      room.claim().release();
    }
    held.addAndGet(-room.bytes());
    if (hasWaiting) {
      advanceLater();
    }
  }

  private void enqueue(Frame request, long bytes) {
    if (!closed) {
      // Tiny records add up to a length field for each, which an eighth covers from 32 bytes on.
      waiting.add(new Waiting(request, bytes + bytes / 8 + ENVELOPE_BYTES));
      hasWaiting = true;
      advance();
    }
  }

  private void advanceLater() {
    var unused = network.submit(this::advance);
  }

  private void advance() {
    for (Waiting next = waiting.peek(); next != null; next = waiting.peek()) {
      if (claim == null && fits(held.get(), next.bytes())) {
        claim = budgets.replies().claim(Budget.ANYONE, next.bytes(), this::advanceLater);
      }
      if (claim == null || !claim.isGranted()) {
        break;
      }
      Room room = new Room(next.bytes(), claim);
      claim = null;
      held.addAndGet(room.bytes());
      serve(waiting.remove().request(), room);
    }
    hasWaiting = !waiting.isEmpty();
    onAdvance.run();
  }
}
