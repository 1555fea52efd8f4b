package io.rvi.raft.node;

import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports a peer or client that uses the other transport, for as long as it keeps trying. */
final class TransportMismatch {
  private static final Logger LOG = LoggerFactory.getLogger(TransportMismatch.class);

  /** Such a peer dials many times a second, so the log gets one line in this time. */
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

  /** For the node's status; empty if there was no recent mismatch. */
  synchronized String detail(long nowNanos) {
    return nowNanos - seenNanos > SHOWN_FOR.toNanos() ? "" : advice;
  }
}
