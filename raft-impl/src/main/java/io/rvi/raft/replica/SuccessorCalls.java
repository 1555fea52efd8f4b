package io.rvi.raft.replica;

import io.rvi.api.NodeId;
import io.rvi.raft.config.RatisProperties;
import io.rvi.raft.link.NodeLink;
import io.rvi.raft.wire.Names;
import io.rvi.raft.wire.Query;
import io.rvi.spi.Endpoint;
import io.rvi.spi.NodeSpec;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;

/** Queries the nodes that could take over the leadership of a group. Not thread-safe. */
public final class SuccessorCalls implements HandOver.Peers {
  private final NodeSpec spec;
  private final Map<NodeId, NodeLink> links = new HashMap<>();

  public SuccessorCalls(NodeSpec spec) {
    this.spec = spec;
  }

  @Override
  public CompletableFuture<Long> applied(RaftPeerId peer, RaftGroupId group) {
    return ask(peer, new Query.Applied(group.getUuid())).thenApply(SuccessorCalls::index);
  }

  @Override
  public CompletableFuture<Boolean> serves(RaftPeerId peer, RaftGroupId group) {
    return ask(peer, new Query.Leading(group.getUuid()))
        .thenApply(reply -> reply.isSuccess() && !reply.getMessage().getContent().isEmpty());
  }

  private CompletableFuture<RaftClientReply> ask(RaftPeerId peer, Query query) {
    NodeId node = Names.node(peer);
    Endpoint endpoint = spec.peers().get(node);
    if (endpoint == null) {
      return CompletableFuture.failedFuture(new IllegalStateException("no address for " + node));
    }
    NodeLink link = links.get(node);
    if (link == null || link.broken()) {
      if (link != null) {
        link.close();
      }
      link = NodeLink.to(node, endpoint, RatisProperties.client(spec.settings()));
      links.put(node, link);
    }
    return link.ask(Names.catalog(spec.cluster()), query.encode());
  }

  private static long index(RaftClientReply reply) {
    if (!reply.isSuccess() || reply.getMessage().getContent().isEmpty()) {
      throw new IllegalStateException("no replica to ask: " + reply);
    }
    return Query.Applied.index(reply.getMessage().getContent());
  }

  @Override
  public void close() {
    links.values().forEach(NodeLink::close);
    links.clear();
  }
}
