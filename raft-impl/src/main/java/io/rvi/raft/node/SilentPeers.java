package io.rvi.raft.node;

import io.rvi.api.NodeId;
import io.rvi.spi.NodeSpec;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports the peers whose connections have recently been silent. Thread-safe. */
final class SilentPeers {
  private static final Logger LOG = LoggerFactory.getLogger(SilentPeers.class);

  private static final Duration SHOWN_FOR = Duration.ofSeconds(45);

  private final NodeSpec spec;
  private final Map<NodeId, Long> silentNanos = new TreeMap<>();

  SilentPeers(NodeSpec spec) {
    this.spec = spec;
  }

  synchronized void fellSilent(NodeId peer, long nowNanos) {
    forgetOld(nowNanos);
    if (silentNanos.put(peer, nowNanos) == null) {
      LOG.warn("{}: {}", spec.id(), describe(peer));
    }
  }

  /** Returns the text for the node's status, which is empty if no peer was silent. */
  synchronized String detail(long nowNanos) {
    forgetOld(nowNanos);
    return silentNanos.keySet().stream().map(this::describe).collect(Collectors.joining("; "));
  }

  private void forgetOld(long nowNanos) {
    silentNanos.values().removeIf(since -> nowNanos - since > SHOWN_FOR.toNanos());
  }

  private String describe(NodeId peer) {
    return "a connection to "
        + peer
        + " at "
        + spec.peers().get(peer)
        + " fell silent; if this recurs, check whether that node pauses, or a"
        + " firewall or proxy drops connections";
  }
}
