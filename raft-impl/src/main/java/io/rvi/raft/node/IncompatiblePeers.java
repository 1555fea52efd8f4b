package io.rvi.raft.node;

import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports a node or client of an incompatible release, for as long as it keeps trying to connect.
 */
final class IncompatiblePeers {
  private static final Logger LOG = LoggerFactory.getLogger(IncompatiblePeers.class);

  /**
   * How long the status shows such a peer. The peer dials many times a second, so only one warning
   * is logged in this time.
   */
  private static final Duration SHOWN_FOR = Duration.ofSeconds(30);

  private String advice = "";
  private long seenNanos;
  private long loggedNanos;

  synchronized void seen(String text, long nowNanos) {
    if (advice.isEmpty() || nowNanos - loggedNanos > SHOWN_FOR.toNanos()) {
      loggedNanos = nowNanos;
      LOG.warn("{}", text);
    }
    advice = text;
    seenNanos = nowNanos;
  }

  /**
   * Returns the advice for the node's status, or an empty string if there was no such peer
   * recently.
   */
  synchronized String detail(long nowNanos) {
    return nowNanos - seenNanos > SHOWN_FOR.toNanos() ? "" : advice;
  }
}
