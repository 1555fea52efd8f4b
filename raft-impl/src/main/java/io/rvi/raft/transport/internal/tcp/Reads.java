package io.rvi.raft.transport.internal.tcp;

import io.rvi.raft.link.internal.tcp.Frame;
import io.rvi.raft.link.internal.tcp.NetworkThread;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Serves the reads of one connection, within the memory that their replies may take.
 *
 * <p>Most replies are far smaller than their reads allow, so a read is served at once, and only its
 * reply takes memory. If there is none, the reply is dropped and the read is served again, which is
 * safe because a read changes nothing. If other connections hold the memory, the read returns fewer
 * records, because they may be slow to release it. Otherwise it waits until its memory is reserved.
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

  /** Whether {@link #waiting} has reads. New replies then leave the freed memory to those. */
  private volatile boolean hasWaiting;

  // The remaining fields are accessed only on the network thread.
  private final Queue<Waiting> waiting = new ArrayDeque<>();

  /** The claim of the first waiting read. */
  private Budget.@Nullable Claim claim;

  private boolean closed;

  private record Waiting(ReadRequest read, long bytes) {}

  /** Memory for one reply. Without a claim, it is part of the allowance. */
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

  void add(ReadRequest read) {
    serve(read, null);
  }

  int waiting() {
    return waiting.size();
  }

  /** Whether this connection holds memory that some connection is waiting for. */
  boolean isInTheWay() {
    return claimed.get() > 0 && budgets.replies().isContended();
  }

  void close() {
    closed = true;
    waiting.clear();
    if (claim != null) {
      claim.release();
      claim = null;
    }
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
      release(reserved);
    }
    Room room = isReserved ? reserved : take(bytes);
    if (room == null) {
      var unused = network.submit(() -> repeat(read, bytes));
    } else {
      replies.write(reply, () -> release(room));
    }
  }

  /** Returns room for a reply, or null if there is none now. Runs on any thread. */
  private @Nullable Room take(int bytes) {
    if (allowed.addAndGet(bytes) <= ALLOWANCE_BYTES) {
      return new Room(bytes, null);
    }
    allowed.addAndGet(-bytes);
    if (hasWaiting || !fits(bytes)) {
      return null;
    }
    Budget.Claim own = budgets.replies().claim(Budget.ANYONE, bytes, () -> {});
    if (!own.isGranted()) {
      own.release();
      return null;
    }
    claimed.addAndGet(bytes);
    return new Room(bytes, own);
  }

  private boolean fits(long bytes) {
    long before = claimed.get();
    return before == 0 || before + bytes <= budgets.replyBytesPerConnection();
  }

  /** Runs on any thread. */
  private void release(Room room) {
    if (room.claim() == null) {
      allowed.addAndGet(-room.bytes());
      return;
    }
    room.claim().release();
    claimed.addAndGet(-room.bytes());
    if (hasWaiting) {
      advanceLater();
    }
  }

  private void repeat(ReadRequest read, int replyBytes) {
    if (closed) {
      return;
    }
    if (claimed.get() == 0
        && read.maxBytes() > SHORTENED_BYTES
        && !budgets.replies().hasRoom(replyBytes)) {
      serve(read.limitedTo(SHORTENED_BYTES), null);
      return;
    }
    // The limit keeps the reply from outgrowing its reservation as the log grows. It counts no
    // length fields, so the reservation has a margin for those.
    waiting.add(new Waiting(read.limitedTo(replyBytes), replyBytes + replyBytes / 8L));
    hasWaiting = true;
    advance();
  }

  private void advanceLater() {
    var unused = network.submit(this::advance);
  }

  private void advance() {
    for (Waiting next = waiting.peek(); next != null; next = waiting.peek()) {
      if (claim == null && fits(next.bytes())) {
        claim = budgets.replies().claim(Budget.ANYONE, next.bytes(), this::advanceLater);
      }
      if (claim == null || !claim.isGranted()) {
        break;
      }
      Room room = new Room(next.bytes(), claim);
      claim = null;
      claimed.addAndGet(room.bytes());
      serve(waiting.remove().read(), room);
    }
    hasWaiting = !waiting.isEmpty();
    onAdvance.run();
  }
}
