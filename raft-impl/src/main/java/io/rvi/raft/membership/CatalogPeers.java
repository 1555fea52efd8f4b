package io.rvi.raft.membership;

import io.rvi.api.NodeId;
import io.rvi.raft.config.RatisProperties;
import io.rvi.raft.link.NodeLink;
import io.rvi.raft.replica.LocalReplicas;
import io.rvi.raft.wire.Names;
import io.rvi.raft.wire.Query;
import io.rvi.raft.wire.ReplicaStatus;
import io.rvi.spi.Endpoint;
import io.rvi.spi.NodeSpec;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's requests to the other nodes about their replicas of the catalog, the Raft group that
 * stores topic metadata. The requests work even if this node has no catalog replica. Each call
 * blocks for a bounded time. Not thread-safe, except for {@link #close}.
 */
final class CatalogPeers implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(CatalogPeers.class);
  private static final long ANSWER_MAX_MS = 2_000;

  private final NodeSpec spec;
  private final LocalReplicas localReplicas;
  private final RaftGroupId catalog;
  private final Map<NodeId, NodeLink> links = new HashMap<>();

  CatalogPeers(NodeSpec spec, LocalReplicas localReplicas) {
    this.spec = spec;
    this.localReplicas = localReplicas;
    this.catalog = Names.catalog(spec.cluster());
  }

  /**
   * Asks every peer for the status of its catalog replica. The result omits the peers that did not
   * respond, and has an empty value for a peer that has no replica.
   */
  Map<NodeId, Optional<ReplicaStatus>> ask() throws InterruptedException {
    Map<NodeId, Optional<ReplicaStatus>> heard = new TreeMap<>();
    for (NodeId node : spec.peers().keySet()) {
      if (node.equals(spec.id())) {
        continue;
      }
      try {
        heard.put(node, ask(node));
      } catch (IOException e) {
        LOG.debug("{}: asking {} for its catalog: {}", spec.id(), node, e.toString());
      }
    }
    return heard;
  }

  /** The leader with the highest term among the responses. */
  static Optional<ReplicaStatus> leader(Map<NodeId, Optional<ReplicaStatus>> heard) {
    return heard.values().stream()
        .flatMap(Optional::stream)
        .filter(ReplicaStatus::leading)
        .max(Comparator.comparingLong(ReplicaStatus::term));
  }

  /**
   * The status of one node's replica; empty if it has none.
   *
   * @throws IOException if the node did not respond, or its replica is not running
   */
  Optional<ReplicaStatus> ask(NodeId node) throws IOException, InterruptedException {
    if (!hasReplica(node)) {
      return Optional.empty();
    }
    RaftClientReply reply =
        answer(link(node).ask(catalog, new Query.Status(catalog.getUuid()).encode()));
    ByteString content = reply.isSuccess() ? reply.getMessage().getContent() : ByteString.EMPTY;
    if (content.isEmpty()) {
      throw new IOException(node + " is closing its replica");
    }
    return Optional.of(ReplicaStatus.parse(content));
  }

  /** Asks a node whether it has a replica, and throws if it does not respond. */
  boolean hasReplica(NodeId node) throws IOException {
    return link(node).groups().contains(catalog);
  }

  /**
   * Asks the leader to change the voters, provided that the current voters are still {@code from}.
   *
   * @return whether the leader believes that {@code to} is the committed set of voters
   */
  boolean configure(NodeId leader, Set<NodeId> from, Set<NodeId> to) throws IOException {
    RaftClientReply reply = link(leader).configure(catalog, peers(from), peers(to));
    if (!reply.isSuccess()) {
      LOG.info("{}: voters of the catalog: {}", spec.id(), String.valueOf(reply.getException()));
    }
    return reply.isSuccess();
  }

  private List<RaftPeer> peers(Set<NodeId> nodes) {
    return nodes.stream().sorted().map(localReplicas::peer).toList();
  }

  /** Asks the leader to commit an empty entry, and returns whether it did. */
  boolean commit(NodeId leader) throws IOException, InterruptedException {
    return answer(link(leader).write(catalog, ByteString.EMPTY)).isSuccess();
  }

  private static RaftClientReply answer(CompletableFuture<RaftClientReply> call)
      throws IOException, InterruptedException {
    try {
      return call.get(ANSWER_MAX_MS, TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException e) {
      throw new IOException(e);
    }
  }

  private synchronized NodeLink link(NodeId node) throws IOException {
    NodeLink known = links.get(node);
    if (known != null && !known.broken()) {
      return known;
    }
    if (known != null) {
      known.close();
    }
    Endpoint endpoint = spec.peers().get(node);
    if (endpoint == null) {
      throw new IOException("no address for node " + node);
    }
    NodeLink fresh = NodeLink.to(node, endpoint, RatisProperties.client(spec.settings()));
    links.put(node, fresh);
    return fresh;
  }

  @Override
  public synchronized void close() {
    links.values().forEach(NodeLink::close);
    links.clear();
  }
}
