package io.rvi.isr.coordination;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.zookeeper.KeeperException.Code;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides what follows a failed request (Z24). If the connection has ended, nothing follows,
 * because every sender starts again after the reconnect. With any other code, the server has
 * refused the request and may keep the connection. The refusal is logged, and the sender's step is
 * repeated after a pause.
 *
 * <p>Each waiting step takes the place of one request that was in flight, and all of them share one
 * timer, so refusals never add to the outstanding work. Used on the event loop.
 */
final class Retries {
  /** Short compared with a failover, which a refused read delays by this long. */
  static final int PAUSE_MS = 100;

  private static final Logger LOG = LoggerFactory.getLogger(Retries.class);

  /** An overloaded server can refuse thousands of requests a second. */
  private static final long LOG_INTERVAL_NS = TimeUnit.SECONDS.toNanos(5);

  /** The codes with which the client fails the requests of a connection that has ended. */
  private static final Set<Code> CONNECTION_ENDED =
      EnumSet.of(Code.CONNECTIONLOSS, Code.SESSIONEXPIRED, Code.AUTHFAILED);

  private final String connectString;
  private final Executor afterPause;
  private final Consumer<String> refusals;
  private final List<Runnable> waiting = new ArrayList<>();
  private boolean pausing;
  private long nextLogNanos = System.nanoTime();

  /**
   * Creates an instance with no waiting steps.
   *
   * @param afterPause runs a task on the loop after {@link #PAUSE_MS}
   * @param refusals receives a description of each refusal
   */
  Retries(String connectString, Executor afterPause, Consumer<String> refusals) {
    this.connectString = connectString;
    this.afterPause = afterPause;
    this.refusals = refusals;
  }

  /** Handles the failure of a request, which {@code again} repeats. */
  void failed(Code code, String path, Runnable again) {
    if (CONNECTION_ENDED.contains(code)) {
      return;
    }
    report(code, path);
    waiting.add(again);
    if (!pausing) {
      pausing = true;
      afterPause.execute(this::repeat);
    }
  }

  /** Handles the failure of a request that its caller learns of, and repeats if it needs to. */
  void failed(Code code, String path) {
    if (!CONNECTION_ENDED.contains(code)) {
      report(code, path);
    }
  }

  /** Drops the waiting steps, because their senders start again on the new connection. */
  void connected() {
    waiting.clear();
  }

  private void repeat() {
    pausing = false;
    List<Runnable> due = List.copyOf(waiting);
    waiting.clear();
    due.forEach(Runnable::run);
  }

  private void report(Code code, String path) {
    String refusal =
        "ZooKeeper at %s refused a request for %s with %s: %s"
            .formatted(connectString, path, code, remedy(code));
    refusals.accept(refusal);
    long now = System.nanoTime();
    if (now - nextLogNanos >= 0) {
      nextLogNanos = now + LOG_INTERVAL_NS;
      LOG.warn("{}. The node keeps trying", refusal);
    }
  }

  private static String remedy(Code code) {
    return switch (code) {
      case THROTTLEDOP -> "reduce its load, or raise its throttled_op_wait_time";
      case NOAUTH -> "give the znode and its parent an ACL that allows world:anyone";
      case UNIMPLEMENTED -> "upgrade it to 3.6.0 or later";
      default -> "check the znode and the server's log";
    };
  }
}
