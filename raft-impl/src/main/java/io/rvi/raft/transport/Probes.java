package io.rvi.raft.transport;

import io.rvi.raft.link.Connection;
import io.rvi.raft.link.Frame;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Supplier;
import org.apache.ratis.thirdparty.com.google.protobuf.Empty;

/**
 * Pings a silent peer on a fresh connection once per period. A connection that was opened during an
 * outage may never carry anything, so no probe waits for an earlier one. Only the network thread
 * accesses this object.
 */
final class Probes {
  /** A probe has this many periods to answer, which covers any round trip that Raft can work on. */
  private static final int OPEN_MAX = 8;

  private final Supplier<Connection> fresh;
  private final long periodNanos;
  private final Runnable onAnswer;
  private final Queue<Connection> open = new ArrayDeque<>();
  private long untilNextNanos;

  Probes(Supplier<Connection> fresh, long periodNanos, Runnable onAnswer) {
    this.fresh = fresh;
    this.periodNanos = periodNanos;
    this.onAnswer = onAnswer;
  }

  /** Records a time in which a probe was wanted, and sends one if it is due. */
  void wanted(long nanos) {
    untilNextNanos -= nanos;
    if (untilNextNanos > 0) {
      return;
    }
    untilNextNanos = periodNanos;
    if (open.size() == OPEN_MAX) {
      open.remove().close();
    }
    Connection probe = fresh.get();
    open.add(probe);
    probe.call(
        Frame.Kind.PING,
        Empty.getDefaultInstance(),
        null,
        (reply, failure) -> {
          if (reply != null) {
            onAnswer.run();
          }
        });
  }

  void stop() {
    untilNextNanos = 0;
    while (!open.isEmpty()) {
      open.remove().close();
    }
  }
}
