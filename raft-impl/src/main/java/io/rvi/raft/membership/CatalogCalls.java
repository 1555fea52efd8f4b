package io.rvi.raft.membership;

import io.rvi.api.NodeId;
import io.rvi.raft.config.RatisProperties;
import io.rvi.raft.link.NodeLink;
import io.rvi.raft.wire.ChangeRow;
import io.rvi.raft.wire.Names;
import io.rvi.raft.wire.Query;
import io.rvi.raft.wire.Topic;
import io.rvi.spi.Endpoint;
import io.rvi.spi.NodeSpec;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's requests to the leader of the catalog, the Raft group that stores topic metadata. The
 * local catalog replica may be stale, so partition replicas are created, deleted and moved only on
 * the basis of the leader's responses. Each call blocks for a bounded time, and the caller retries.
 */
public final class CatalogCalls implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(CatalogCalls.class);
  private static final long ANSWER_MAX_MS = 2_000;

  private final NodeSpec spec;
  private final RaftServer server;
  private final RaftGroupId catalog;
  private final Map<NodeId, NodeLink> links = new HashMap<>();
  private boolean closed;

  /** Connects to no node until the first request. */
  public CatalogCalls(NodeSpec spec, RaftServer server) {
    this.spec = spec;
    this.server = server;
    this.catalog = Names.catalog(spec.cluster());
  }

  /** Reads a topic linearizably; empty if it does not exist or the request failed. */
  Optional<Topic> find(String topic) {
    return answer(
        link -> link.read(catalog, new Query.Linearizable(new Query.Lookup(topic)).encode()));
  }

  /** Reads a topic's {@link Query.Origin} linearizably; empty if the request failed. */
  Optional<Topic> origin(String topic) {
    return answer(
        link -> link.read(catalog, new Query.Linearizable(new Query.Origin(topic)).encode()));
  }

  /**
   * Changes a partition's assignment. Returns the updated topic, or empty if the request failed.
   */
  Optional<Topic> change(ChangeRow command) {
    return answer(link -> link.write(catalog, command.encode()));
  }

  /**
   * Pipelines several changes. Returns the topic as it is after the last change, or empty if the
   * last request failed. The returned topic also shows whether the earlier changes took effect.
   */
  Optional<Topic> changeAll(List<ChangeRow> commands) {
    return answer(
        link -> {
          List<CompletableFuture<RaftClientReply>> replies =
              commands.stream().map(command -> link.write(catalog, command.encode())).toList();
          return replies.get(replies.size() - 1);
        });
  }

  private interface Call {
    CompletableFuture<RaftClientReply> send(NodeLink link);
  }

  private Optional<Topic> answer(Call call) {
    NodeLink link = link();
    if (link == null) {
      return Optional.empty();
    }
    try {
      RaftClientReply reply = call.send(link).get(ANSWER_MAX_MS, TimeUnit.MILLISECONDS);
      ByteString content = reply.isSuccess() ? reply.getMessage().getContent() : ByteString.EMPTY;
      return content.isEmpty() ? Optional.empty() : Optional.of(Topic.parse(content));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException e) {
      LOG.debug("{}: asking the catalog: {}", spec.id(), e.toString());
    }
    return Optional.empty();
  }

  private synchronized @Nullable NodeLink link() {
    NodeId leader = leader();
    Endpoint endpoint = leader == null || closed ? null : spec.peers().get(leader);
    if (leader == null || endpoint == null) {
      return null;
    }
    NodeLink known = links.get(leader);
    if (known != null && !known.broken()) {
      return known;
    }
    if (known != null) {
      known.close();
    }
    NodeLink fresh = NodeLink.to(leader, endpoint, RatisProperties.client(spec.settings()));
    links.put(leader, fresh);
    return fresh;
  }

  private @Nullable NodeId leader() {
    try {
      RaftPeerId leader = server.getDivision(catalog).getInfo().getLeaderId();
      return leader == null ? null : Names.node(leader);
    } catch (IOException e) {
      return null; // The local catalog replica is not open.
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    links.values().forEach(NodeLink::close);
    links.clear();
  }
}
