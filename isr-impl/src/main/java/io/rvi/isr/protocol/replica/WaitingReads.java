package io.rvi.isr.protocol.replica;

import io.rvi.api.Consistency;
import io.rvi.isr.protocol.Effects;
import io.rvi.isr.protocol.ReadError;
import io.rvi.isr.protocol.ReplicaEffect;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.LongPredicate;

/**
 * The reads pending at a leader. Every accepted read passes through here, even if it can be served
 * at once.
 *
 * <p>Each linearizable read is assigned to a numbered confirmation round, which the leader
 * announces in its fetch responses. The leader serves the read once every other electable replica
 * (one in the ISR or among the eligible leader replicas) has echoed that round in a fetch. The
 * echoes prove that those replicas still followed this leader after the round began. Like Raft's
 * read index, the check needs no clock.
 */
final class WaitingReads {
  private static final long UNCONFIRMED_IS_FINE = 0;

  private final List<Waiting> waiting = new ArrayList<>();

  private record Waiting(ReplicaEvent.Read read, long round) {}

  int size() {
    return waiting.size();
  }

  void add(ReplicaEvent.Read read, long round) {
    boolean linearizable = read.consistency() == Consistency.LINEARIZABLE;
    waiting.add(new Waiting(read, linearizable ? round : UNCONFIRMED_IS_FINE));
  }

  /**
   * Responds to the reads that can be served or have expired.
   *
   * @param ready whether the high watermark covers everything that earlier leaders acknowledged
   * @param confirmed tests whether a round is confirmed
   */
  void answer(long highWatermark, boolean ready, LongPredicate confirmed, long nowMs, Effects out) {
    for (Iterator<Waiting> all = waiting.iterator(); all.hasNext(); ) {
      Waiting next = all.next();
      ReplicaEvent.Read read = next.read;
      boolean isConfirmed =
          next.round == UNCONFIRMED_IS_FINE || (ready && confirmed.test(next.round));
      if (isConfirmed && isReadable(read, highWatermark, ready, nowMs)) {
        all.remove();
        boolean beyond = read.fromOffset() > highWatermark;
        respond(read, beyond ? ReadError.OFFSET_OUT_OF_RANGE : ReadError.NONE, highWatermark, out);
      } else if (read.deadlineMs() <= nowMs) {
        all.remove();
        respond(read, ready ? ReadError.NOT_CONFIRMED : ReadError.NOT_READY, highWatermark, out);
      }
    }
  }

  void failAll(ReadError error, long highWatermark, Effects out) {
    waiting.forEach(next -> respond(next.read, error, highWatermark, out));
    waiting.clear();
  }

  static void respond(ReplicaEvent.Read read, ReadError error, long highWatermark, Effects out) {
    out.add(
        new ReplicaEffect.AnswerRead(
            read.requestId(), error, read.fromOffset(), highWatermark, read.maxBytes()));
  }

  /**
   * Whether a read can complete. A read below the high watermark completes at once. A read at the
   * high watermark completes when its wait is over. A read above the high watermark, or a request
   * for the high watermark only, completes once {@code ready} is true.
   */
  private static boolean isReadable(
      ReplicaEvent.Read read, long highWatermark, boolean ready, long nowMs) {
    if (read.fromOffset() == ReplicaEvent.Read.HIGH_WATERMARK_ONLY) {
      return ready;
    }
    if (read.fromOffset() < highWatermark) {
      return true;
    }
    if (read.fromOffset() > highWatermark) {
      return ready;
    }
    return read.waitUntilMs() <= nowMs;
  }
}
