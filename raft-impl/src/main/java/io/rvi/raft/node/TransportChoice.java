package io.rvi.raft.node;

import io.rvi.api.NodeId;
import io.rvi.raft.config.RaftSettings;
import io.rvi.raft.link.internal.Dialer;
import io.rvi.raft.link.internal.Transport;
import io.rvi.spi.Endpoint;
import io.rvi.spi.NodeSpec;
import io.rvi.spi.StartException;
import java.util.HashMap;
import java.util.Map;

/**
 * Decides which transport a node uses, so that an upgrade with unchanged settings does not split a
 * cluster.
 *
 * <p>An explicit setting takes precedence. Otherwise, a node that has groups keeps the transport
 * that is recorded in its directory. If an earlier release created the directory, that transport is
 * gRPC. A node without groups is new or was wiped. It uses the same transport as its running peers,
 * or TCP if no peer answers.
 */
final class TransportChoice {
  private TransportChoice() {}

  /** Returns the spec with settings that require the chosen transport, and records the choice. */
  static NodeSpec apply(NodeSpec spec, NodeDirectory directory, GroupRegistry registry)
      throws StartException {
    Transport stored = directory.transport();
    Transport chosen =
        RaftSettings.requiredTransport(spec.settings())
            .orElseGet(() -> registry.entries().isEmpty() ? ofPeers(spec) : stored);
    if (chosen != stored) {
      directory.recordTransport(chosen);
    }
    return new NodeSpec(
        spec.cluster(),
        spec.id(),
        spec.listen(),
        spec.peers(),
        spec.dataDir(),
        spec.services(),
        RaftSettings.requiring(spec.settings(), chosen));
  }

  private static Transport ofPeers(NodeSpec spec) {
    Map<NodeId, Endpoint> others = new HashMap<>(spec.peers());
    others.remove(spec.id());
    return Dialer.detect(others.values()).orElse(Transport.TCP);
  }
}
