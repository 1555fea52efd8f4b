package io.rvi.client;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/** Holds the appends that are not in a batch yet, oldest first, and decides how to batch them. */
final class AppendQueue {
  /**
   * Two appends go into separate batches if their deadlines differ by more than the request
   * deadline divided by this value. A batch expires with its oldest append, so this limits how
   * early the others can fail.
   */
  private static final int DEADLINE_SPREAD = 10;

  /**
   * When the queued appends are spread over several requests, the spreading never lowers a batch's
   * size limit below this many payload bytes.
   */
  private static final int SHARE_BYTES_MIN = 16 << 10;

  private final ClientSettings settings;
  private final ArrayDeque<PendingAppend> queue = new ArrayDeque<>();

  /** The total payload size of the queued appends. */
  private long queuedBytes;

  private boolean wasCutByAge;

  AppendQueue(ClientSettings settings) {
    this.settings = settings;
  }

  boolean isEmpty() {
    return queue.isEmpty();
  }

  boolean fillsABatch() {
    return queuedBytes >= settings.batchBytes() || queue.size() >= ClientSettings.BATCH_RECORDS_MAX;
  }

  void takeFrom(Inbox inbox) {
    queuedBytes += inbox.drainTo(queue);
  }

  /**
   * Returns how much longer to wait for more appends while a request is in flight. The wait ends
   * when the oldest append has waited for {@code linger}, or when enough appends are queued to fill
   * a batch.
   *
   * @return 0 if a batch should be sent now
   */
  long lingerNanos(long nowNanos) {
    if (settings.lingerNanos() == 0 || fillsABatch()) {
      return 0;
    }
    long beganNanos = queue.getFirst().endNanos() - settings.lifetimeNanos();
    return Math.max(0, settings.lingerNanos() - (nowNanos - beganNanos));
  }

  /**
   * Removes the appends for the next batch: as many as fit, but at least one.
   *
   * @param requestsFree how many requests may be sent now, including this one; 1 or more
   */
  List<PendingAppend> takeForBatch(int requestsFree) {
    List<PendingAppend> taken = new ArrayList<>();
    long spreadNanos = settings.deadlineNanos() / DEADLINE_SPREAD;
    long firstEnd = queue.getFirst().endNanos();
    long bytesMax = batchBytesMax(requestsFree);
    long bytes = 0;
    wasCutByAge = false;
    while (!queue.isEmpty() && taken.size() < ClientSettings.BATCH_RECORDS_MAX) {
      PendingAppend next = queue.getFirst();
      boolean fits = bytes + next.payloadBytes() <= bytesMax;
      if (!taken.isEmpty() && (!fits || next.endNanos() - firstEnd > spreadNanos)) {
        wasCutByAge = fits && queuedBytes + bytes <= settings.batchBytes();
        break;
      }
      taken.add(removeFirst());
      bytes += next.payloadBytes();
    }
    return taken;
  }

  /**
   * Whether the last batch had room for all that is still queued, and left it only for its later
   * deadlines. The rest must then follow at once. A partition that may send one batch at a time
   * would otherwise fall behind any load once its batches are a tenth of the deadline apart.
   */
  boolean wasCutByAge() {
    return wasCutByAge;
  }

  /**
   * Returns the size limit of the next batch, chosen to spread the queued appends over all requests
   * that may be sent now. With a single large request, the client, leader and followers would work
   * one after another instead of in parallel. If {@code linger} is set, the user has asked for full
   * batches, so the appends are not spread.
   */
  private long batchBytesMax(int requestsFree) {
    if (settings.lingerNanos() > 0) {
      return settings.batchBytes();
    }
    long share = Math.max(SHARE_BYTES_MIN, queuedBytes / requestsFree);
    return Math.min(settings.batchBytes(), share);
  }

  PendingAppend removeFirst() {
    PendingAppend first = queue.removeFirst();
    queuedBytes -= first.payloadBytes();
    return first;
  }

  /**
   * Whether the oldest append's deadline is no later than a given time. Threads can queue appends
   * in another order than they read the clock, but only while their calls overlap.
   */
  boolean isDueBy(long limitNanos) {
    return !queue.isEmpty() && queue.getFirst().endNanos() - limitNanos <= 0;
  }
}
