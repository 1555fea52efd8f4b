package io.rvi.isr.client;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Appends that are in no batch yet, oldest first, and the rules by which they become one. */
final class AppendQueue {
  /** Appends whose ends are further apart than this part of the deadline share no batch. */
  private static final int DEADLINE_SPREAD = 10;

  /** A batch is not made smaller than this for the sake of a further request under way. */
  private static final int SHARE_BYTES_MIN = 16 << 10;

  private final ClientSettings settings;
  private final ArrayDeque<PendingAppend> queue = new ArrayDeque<>();

  /** Payload bytes of the queue. */
  private long queuedBytes;

  AppendQueue(ClientSettings settings) {
    this.settings = settings;
  }

  boolean isEmpty() {
    return queue.isEmpty();
  }

  boolean fillsABatch() {
    return queuedBytes >= settings.batchBytes();
  }

  void takeFrom(Inbox inbox) {
    queuedBytes += inbox.drainTo(queue);
  }

  /**
   * How long the queue should still wait for company while a request is under way: until its oldest
   * has waited for {@code linger}, or there is enough for a full batch.
   *
   * @return 0 when it should go now
   */
  long lingerNanos(long nowNanos) {
    if (settings.lingerNanos() == 0 || queuedBytes >= settings.batchBytes()) {
      return 0;
    }
    long beganNanos = queue.getFirst().endNanos() - settings.endNanos();
    return Math.max(0, settings.lingerNanos() - (nowNanos - beganNanos));
  }

  /**
   * Takes what goes into the next batch: at least one append, as many as fit.
   *
   * @param requestsFree how many requests may be sent now, this one included; 1 or more
   */
  List<PendingAppend> takeForBatch(int requestsFree) {
    List<PendingAppend> taken = new ArrayList<>();
    long spreadNanos = settings.deadlineNanos() / DEADLINE_SPREAD;
    long firstEnd = queue.getFirst().endNanos();
    long bytesMax = batchBytesMax(requestsFree);
    long bytes = 0;
    while (!queue.isEmpty()) {
      PendingAppend next = queue.getFirst();
      boolean fits = bytes + next.payload().length <= bytesMax;
      if (!taken.isEmpty() && (!fits || next.endNanos() - firstEnd > spreadNanos)) {
        break;
      }
      taken.add(removeFirst());
      bytes += next.payload().length;
    }
    return taken;
  }

  /**
   * The queue is spread over the requests that may be sent: if all that waits went in one, client,
   * leader and followers would work in turn instead of at the same time. Whoever lets records
   * linger has asked for full batches.
   */
  private long batchBytesMax(int requestsFree) {
    if (settings.lingerNanos() > 0) {
      return settings.batchBytes();
    }
    long share = Math.max(SHARE_BYTES_MIN, queuedBytes / requestsFree);
    return Math.min(settings.batchBytes(), share);
  }

  private PendingAppend removeFirst() {
    PendingAppend first = queue.removeFirst();
    queuedBytes -= first.payload().length;
    return first;
  }

  /** Removes what has reached its end. */
  void removeDue(long nowNanos, Consumer<PendingAppend> each) {
    while (!queue.isEmpty() && nowNanos - queue.getFirst().endNanos() >= 0) {
      each.accept(removeFirst());
    }
  }

  /** Removes everything. */
  void removeAll(Consumer<PendingAppend> each) {
    while (!queue.isEmpty()) {
      each.accept(removeFirst());
    }
  }
}
