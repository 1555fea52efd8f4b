package io.rvi.raft.transport;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Lets the appenders of a node take turns at what they share: the room on their connections, and a
 * few reads from disk. The memory for backlogs therefore does not grow with the number of groups
 * that have one. Only the network thread accesses this object.
 */
final class SendTurns {
  /** Each read holds one message in memory. */
  private static final int READS_MAX = 4;

  /** An appender, as far as its turns are concerned. */
  interface Sender {
    /** Sends what is due, and returns whether that included entries. */
    boolean takeTurn();

    boolean isRunning();
  }

  private final Set<Sender> waiting = new LinkedHashSet<>();
  private int reads;
  private long lastReadNanos;

  /** Queues an appender for the next {@link #advance}. It keeps its place if it is queued. */
  void await(Sender appender) {
    waiting.add(appender);
  }

  /**
   * Lets each waiting appender try again, in order. Those that still cannot send keep their places,
   * and those that have had their turn and want another go behind them.
   */
  void advance() {
    List<Sender> queue = List.copyOf(waiting);
    waiting.clear();
    List<Sender> served = new ArrayList<>();
    for (Sender appender : queue) {
      if (appender.takeTurn()) {
        served.add(appender);
      }
    }
    for (Sender appender : served) {
      if (waiting.remove(appender)) {
        waiting.add(appender);
      }
    }
  }

  void forgetStopped() {
    waiting.removeIf(appender -> !appender.isRunning());
  }

  boolean mayRead() {
    return reads < READS_MAX;
  }

  void readBegan(long nowNanos) {
    reads++;
    lastReadNanos = nowNanos;
  }

  void readEnded() {
    reads--;
  }

  /** How long the reads in progress have all lasted, or 0 if another read may begin. */
  long blockedNanos(long nowNanos) {
    return mayRead() ? 0 : nowNanos - lastReadNanos;
  }
}
