package io.rvi.raft.election;

import io.rvi.api.NodeId;
import io.rvi.raft.config.RatisProperties;
import io.rvi.raft.link.NodeLink;
import io.rvi.raft.wire.Names;
import io.rvi.raft.wire.Query;
import io.rvi.raft.wire.Standing;
import io.rvi.spi.Endpoint;
import io.rvi.spi.NodeSpec;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Asks other nodes about their replicas, and passes the answers to each group's {@link PeerLogs}.
 * Each node gets one request for all groups, and no further request until that one completes. Never
 * waits for a reply.
 */
final class StandingCalls implements AutoCloseable {
  private final NodeSpec spec;
  private final Map<NodeId, NodeLink> links = new HashMap<>();
  private final Map<NodeId, CompletableFuture<?>> inFlight = new HashMap<>();

  StandingCalls(NodeSpec spec) {
    this.spec = spec;
  }

  void ask(Set<NodeId> peers, Map<RaftGroupId, PeerLogs> peerLogsByGroup) {
    exchange(peers, peerLogsByGroup, Map.of());
  }

  /**
   * Asks the peers for the state of their replicas, and sends them this node's commit points (the
   * last entry known to be committed in each group). Closes the connections if there is nothing to
   * ask or send.
   */
  synchronized void exchange(
      Set<NodeId> peers,
      Map<RaftGroupId, PeerLogs> peerLogsByGroup,
      Map<RaftGroupId, TermIndex> committed) {
    if (peerLogsByGroup.isEmpty() && committed.isEmpty()) {
      close();
      return;
    }
    List<Map.Entry<RaftGroupId, PeerLogs>> asked = List.copyOf(peerLogsByGroup.entrySet());
    ByteString query =
        new Query.Standings(asked.stream().map(e -> e.getKey().getUuid()).toList()).encode();
    List<PeerLogs> receivers = asked.stream().map(Map.Entry::getValue).toList();
    for (NodeId peer : peers) {
      CompletableFuture<?> before = inFlight.get(peer);
      if (before == null || before.isDone()) {
        NodeLink link = link(peer);
        if (!committed.isEmpty()) {
          var unused =
              link.ask(
                  Names.catalog(spec.cluster()),
                  new Query.CommitNotice(spec.id(), committed).encode());
        }
        inFlight.put(
            peer,
            link.ask(Names.catalog(spec.cluster()), query)
                .whenComplete((reply, failure) -> deliver(peer, receivers, reply)));
      }
    }
  }

  private static void deliver(
      NodeId peer, List<PeerLogs> peerLogsByGroup, @Nullable RaftClientReply reply) {
    long now = System.nanoTime();
    List<Standing> standings =
        reply != null && reply.isSuccess()
            ? Standing.parse(reply.getMessage().getContent())
            : List.of();
    for (int i = 0; i < peerLogsByGroup.size(); i++) {
      if (standings.size() == peerLogsByGroup.size()) {
        peerLogsByGroup.get(i).heard(peer, standings.get(i), now);
      } else {
        peerLogsByGroup.get(i).unanswered(peer, now);
      }
    }
  }

  private NodeLink link(NodeId peer) {
    NodeLink known = links.get(peer);
    if (known != null && !known.broken()) {
      return known;
    }
    if (known != null) {
      known.close();
    }
    Endpoint endpoint = Objects.requireNonNull(spec.peers().get(peer));
    NodeLink fresh = NodeLink.to(peer, endpoint, RatisProperties.client(spec.settings()));
    links.put(peer, fresh);
    return fresh;
  }

  @Override
  public synchronized void close() {
    links.values().forEach(NodeLink::close);
    links.clear();
    inFlight.clear();
  }
}
