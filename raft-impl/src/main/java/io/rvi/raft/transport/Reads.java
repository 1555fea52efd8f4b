package io.rvi.raft.transport;

import io.rvi.raft.link.Frame;
import io.rvi.raft.link.NetworkThread;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Serves the reads of one connection, within the memory that their replies may take.
 *
 * <p>Most replies are far smaller than their reads allow, so a read is served at once, and only its
 * reply takes memory. If there is none, the reply is dropped, and the read waits until room is
 * reserved. It is then served again, which is safe because a read changes nothing.
 *
 * <p>A read waits only for earlier replies on its own connection, because other clients may be slow
 * to take theirs. While those hold the node's budget, reads return fewer records.
 */
final class Reads {
  /** The bytes of replies that a connection may hold without a claim on the node's budget. */
  private static final int ALLOWANCE_BYTES = 256 << 10;

  /** The payload of a shortened read. Several such replies fit in the allowance. */
  private static final int SHORTENED_BYTES = 32 << 10;

  private final NetworkThread network;
  private final Budgets budgets;
  private final Lanes lanes;
  private final ReplyWriter replies;
  private final Runnable onAdvance;

  // The bytes that are reserved for replies, or that the socket has yet to take.
  private final AtomicLong allowed = new AtomicLong();
  private final AtomicLong claimed = new AtomicLong();

  private final AtomicInteger unanswered = new AtomicInteger();

  /**
   * Whether a shortened read has been promised room for any reply. That reply can exceed the
   * allowance, because it has at least one record.
   */
  private volatile boolean hasPromised;

  /** Whether {@link #waiting} has reads. New replies then leave the freed memory to those. */
  private volatile boolean hasWaiting;

  // The remaining fields are accessed only on the network thread.
  private final Queue<Waiting> waiting = new ArrayDeque<>();
  private boolean closed;

  private record Waiting(ReadRequest read, int replyBytes) {}

  /** Memory for one reply. Any thread may release it. */
  private record Room(long bytes, Runnable release) {}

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

  void add(ReadRequest read) {
    unanswered.incrementAndGet();
    long most = Math.min(read.maxBytes(), budgets.replyBytesPerConnection());
    boolean isCrowdedOut = claimed.get() == 0 && !budgets.replies().hasRoom(most);
    serve(isCrowdedOut ? read.limitedTo(SHORTENED_BYTES) : read, null);
  }

  int waiting() {
    return waiting.size();
  }

  boolean hasUnanswered() {
    return unanswered.get() > 0;
  }

  void close() {
    closed = true;
    waiting.clear();
  }

  private void serve(ReadRequest read, @Nullable Room reserved) {
    Frame request = read.frame();
    lanes.add(
        request,
        (body, failure) ->
            answer(read, Frame.reply(request.kind(), request.id(), body, failure), reserved));
  }

  /** Runs on any thread. */
  private void answer(ReadRequest read, Frame reply, @Nullable Room reserved) {
    int bytes = reply.body().getSerializedSize();
    boolean isReserved = reserved != null && reserved.bytes() >= bytes;
    if (reserved != null && !isReserved) {
      reserved.release().run();
    }
    Room room = isReserved ? reserved : take(bytes);
    if (room == null) {
      var unused = network.submit(() -> enqueue(read, bytes));
    } else {
      unanswered.decrementAndGet();
      replies.write(reply, room.release());
    }
  }

  /** Returns room for a reply, or null if there is none now. Runs on any thread. */
  private @Nullable Room take(int bytes) {
    if (allowed.addAndGet(bytes) <= ALLOWANCE_BYTES) {
      return new Room(bytes, () -> allowed.addAndGet(-bytes));
    }
    allowed.addAndGet(-bytes);
    return hasWaiting ? null : claim(bytes);
  }

  /** Returns room from the node's budget, or null if there is none now. Runs on any thread. */
  private @Nullable Room claim(long bytes) {
    long before = claimed.get();
    if (before > 0 && before + bytes > budgets.replyBytesPerConnection()) {
      return null;
    }
    Budget.Claim claim = budgets.replies().claimNow(bytes);
    if (claim == null) {
      return null;
    }
    claimed.addAndGet(bytes);
    return new Room(
        bytes,
        () -> {
          claim.release();
          claimed.addAndGet(-bytes);
          freed();
        });
  }

  private Room promise() {
    hasPromised = true;
    return new Room(
        Long.MAX_VALUE,
        () -> {
          hasPromised = false;
          freed();
        });
  }

  private void freed() {
    if (hasWaiting) {
      var unused = network.submit(this::advance);
    }
  }

  private void enqueue(ReadRequest read, int replyBytes) {
    if (!closed) {
      waiting.add(new Waiting(read, replyBytes));
      hasWaiting = true;
      advance();
    }
  }

  /** Serves waiting reads. If any remain, this connection holds room whose release calls again. */
  private void advance() {
    for (Waiting next = waiting.peek(); next != null; next = waiting.peek()) {
      // The limit keeps the reply from outgrowing its reservation as the log grows. It counts no
      // length fields, so the reservation has a margin for those.
      int bytes = next.replyBytes();
      Room room = claim(bytes + bytes / 8L);
      if (room != null) {
        serve(waiting.remove().read().limitedTo(bytes), room);
      } else if (claimed.get() == 0 && !hasPromised) {
        serve(waiting.remove().read().limitedTo(SHORTENED_BYTES), promise());
      } else {
        break;
      }
    }
    hasWaiting = !waiting.isEmpty();
    onAdvance.run();
  }
}
