package io.rvi.raft.client;

import io.rvi.api.ErrorCode;
import io.rvi.api.NodeId;
import io.rvi.api.RequestFailedException;
import io.rvi.client.Loop;
import io.rvi.raft.link.Turns;
import io.rvi.raft.wire.ChangeRow;
import io.rvi.raft.wire.CreateTopic;
import io.rvi.raft.wire.Names;
import io.rvi.raft.wire.Query;
import io.rvi.raft.wire.Topic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Looks up, creates and changes topics in the catalog, and caches the newest version of each. The
 * catalog is the Raft group that spans all nodes and stores the topic metadata.
 */
final class Topics {
  private static final Pattern NAME = Pattern.compile("(?!\\.\\.?$)[A-Za-z0-9._-]{1,100}");
  private static final int PARTITIONS_MAX = 10_000;

  /** How long a describe call waits for the catalog's leader before it uses the cached topic. */
  private static final Duration CATALOG_WAIT = Duration.ofMillis(500);

  /**
   * The spacing that limits repeated leader queries to 100 rounds per second across all partitions.
   * The first {@link #QUERY_BURST} rounds of a burst are not delayed.
   */
  private static final Duration QUERY_SPACING = Duration.ofMillis(10);

  private static final int QUERY_BURST = 32;

  /**
   * How many new partitions the client polls for a leader at once. Nodes open partitions in order,
   * so polling more would not help.
   */
  private static final int SETTLING_MAX = 12;

  private final String cluster;
  private final Turns queries;
  private final List<NodeId> nodes;
  private final Links links;
  private final Loop loop;
  private final GroupCalls calls;
  private final LeaderTracker catalog;
  private final Map<String, Topic> known = new HashMap<>();
  private final Map<RaftGroupId, LeaderTracker> trackers = new HashMap<>();

  Topics(String cluster, List<NodeId> nodes, Links links, Loop loop, GroupCalls calls) {
    this.cluster = cluster;
    this.nodes = nodes;
    this.links = links;
    this.loop = loop;
    this.calls = calls;
    this.queries = new Turns(QUERY_SPACING, QUERY_BURST, loop.now());
    RaftGroupId group = Names.catalog(cluster);
    this.catalog = new LeaderTracker(group, group, nodes, links, loop, queries, onGone -> {});
  }

  /**
   * Returns a topic from the cache, or from the first node that knows it. Fails with {@link
   * ErrorCode#UNKNOWN_TOPIC} only if a linearizable read of the catalog finds no such topic.
   */
  CompletableFuture<Topic> find(String name, long deadline) {
    Topic topic = known.get(name);
    if (topic != null) {
      return CompletableFuture.completedFuture(topic);
    }
    CompletableFuture<Topic> answer = new CompletableFuture<>();
    // Accept the answer of any node that knows the topic, so that partitions stay usable while the
    // catalog has no quorum. Only the leader can say that a topic does not exist.
    for (NodeId node : nodes) {
      Futures.onEnd(
          links.shared(node).ask(catalog.group(), new Query.Lookup(name).encode()),
          (reply, failure) -> heard(reply).ifPresent(answer::complete));
    }
    Futures.forward(latest(name, deadline), answer);
    return answer.whenComplete(
        (found, failure) -> {
          if (failure == null) {
            cache(found);
          }
        });
  }

  private Topic cache(Topic heard) {
    return known.merge(
        heard.name(), heard, (old, fresh) -> fresh.version() >= old.version() ? fresh : old);
  }

  /** Fetches a topic with a linearizable read of the catalog. */
  CompletableFuture<Topic> latest(String name, long deadline) {
    GroupCalls.Call<Topic> call =
        new GroupCalls.Call<>(
            (link, group) -> link.read(group, lookup(name)), content -> parse(name, content));
    return calls
        .untilAnswered("lookup of topic " + name, catalog, deadline, call)
        .thenApply(this::cache);
  }

  /** Like {@link #latest}, but falls back to the cache if the leader does not respond promptly. */
  CompletableFuture<Topic> current(String name, long deadline) {
    return find(name, deadline)
        .thenCompose(
            found -> {
              CompletableFuture<Topic> answer = latest(name, loop.now() + CATALOG_WAIT.toNanos());
              CompletableFuture<Topic> either = new CompletableFuture<>();
              Futures.onEnd(
                  answer, (fresh, failure) -> either.complete(fresh == null ? found : fresh));
              loop.after(CATALOG_WAIT.toNanos(), () -> either.complete(found));
              return either;
            });
  }

  /**
   * Changes a partition's assignment in the catalog. The command must be idempotent, because it may
   * be retried.
   */
  CompletableFuture<Topic> change(ChangeRow command, long deadline) {
    GroupCalls.Call<Topic> call =
        new GroupCalls.Call<>(
            (link, group) -> link.write(group, command.encode()),
            content -> parse(command.topic(), content));
    return calls
        .untilAnswered("change of topic " + command.topic(), catalog, deadline, call)
        .thenApply(this::cache);
  }

  /** A linearizable lookup, which the leader answers only after confirming its leadership. */
  private static ByteString lookup(String name) {
    return new Query.Linearizable(new Query.Lookup(name)).encode();
  }

  private static Topic parse(String name, ByteString content) {
    if (content.isEmpty()) {
      throw new RequestFailedException(
          ErrorCode.UNKNOWN_TOPIC, "there is no topic " + name + "; create it first");
    }
    return Topic.parse(content);
  }

  /** The leader tracker of a partition. Fails if the topic or partition does not exist. */
  CompletableFuture<LeaderTracker> leaders(String name, int partition, long deadline) {
    return find(name, deadline)
        .thenApply(
            topic -> {
              if (partition < 0 || partition >= topic.partitions()) {
                throw new RequestFailedException(
                    ErrorCode.UNKNOWN_PARTITION,
                    "topic "
                        + name
                        + " has partitions 0 to "
                        + (topic.partitions() - 1)
                        + ", not "
                        + partition);
              }
              return tracker(topic, partition);
            });
  }

  /**
   * Returns why no leader is found for a partition. While the topic is unknown, returns why no
   * leader is found for the catalog instead.
   */
  Optional<String> obstacle(String name, int partition) {
    return trackers.getOrDefault(Names.partition(cluster, name, partition), catalog).obstacle();
  }

  /** Returns why no leader is found for the catalog. */
  Optional<String> obstacle() {
    return catalog.obstacle();
  }

  /** Creates a topic and waits until each of its partitions has a leader. */
  CompletableFuture<Void> create(CreateTopic command, long deadline) {
    validate(command)
        .ifPresent(
            complaint -> {
              throw new RequestFailedException(ErrorCode.INVALID_ARGUMENT, complaint);
            });
    // Move leaders to the preferred nodes only in the first half of the remaining time. That half
    // includes the time that the catalog takes to commit the topic, because a slow commit means
    // that leadership transfers will be slow too.
    long halfway = deadline - (deadline - loop.now()) / 2;
    GroupCalls.Call<Topic> call =
        new GroupCalls.Call<>(
            (link, group) -> link.write(group, command.encode()),
            content -> created(command, content.isEmpty() ? null : Topic.parse(content)));
    return calls
        .untilAnswered("creation of topic " + command.name(), catalog, deadline, call)
        .thenCompose(topic -> awaitLeaders(topic, halfway, deadline));
  }

  private static Topic created(CreateTopic command, @Nullable Topic topic) {
    if (topic == null) {
      throw new RequestFailedException(
          ErrorCode.INVALID_ARGUMENT,
          "topic "
              + command.name()
              + ": the cluster has fewer than "
              + command.replicas()
              + " nodes");
    }
    if (topic.partitions() != command.partitions() || topic.replicas() != command.replicas()) {
      throw new RequestFailedException(
          ErrorCode.TOPIC_EXISTS,
          "topic "
              + topic.name()
              + " exists with "
              + topic.partitions()
              + " partitions and "
              + topic.replicas()
              + " replicas");
    }
    return topic;
  }

  private Optional<String> validate(CreateTopic command) {
    if (!NAME.matcher(command.name()).matches()) {
      return Optional.of(
          "a topic name must be 1 to 100 letters, digits, dots, underscores or hyphens (except . and ..),"
              + " not \""
              + command.name()
              + "\"");
    }
    if (command.partitions() < 1 || command.partitions() > PARTITIONS_MAX) {
      return Optional.of(
          "partitions must be 1 to " + PARTITIONS_MAX + ", not " + command.partitions());
    }
    if (command.replicas() < 1 || command.replicas() > nodes.size()) {
      return Optional.of(
          "replicas must be 1 to the number of nodes, "
              + nodes.size()
              + ", not "
              + command.replicas());
    }
    return Optional.empty();
  }

  private CompletableFuture<Void> awaitLeaders(Topic topic, long halfway, long deadline) {
    cache(topic);
    List<CompletableFuture<?>> led = new ArrayList<>();
    for (int partition = 0; partition < topic.partitions(); partition++) {
      NodeId preferred = topic.assignment().get(partition).get(0);
      FirstLeader first =
          new FirstLeader(tracker(topic, partition), preferred, halfway, links, loop);
      led.add(
          partition < SETTLING_MAX
              ? first.settle(deadline)
              : led.get(partition - SETTLING_MAX).thenCompose(done -> first.settle(deadline)));
    }
    return CompletableFuture.allOf(led.toArray(CompletableFuture[]::new));
  }

  private LeaderTracker tracker(Topic topic, int partition) {
    return trackers.computeIfAbsent(
        Names.partition(cluster, topic.name(), partition),
        // Track all nodes, because a reassignment can make any of them the leader.
        group ->
            new LeaderTracker(
                catalog.group(),
                group,
                nodes,
                links,
                loop,
                queries,
                onGone -> checkExists(topic.name(), onGone)));
  }

  /**
   * Calls {@code onGone} if the catalog lacks a topic that this client knows. Topics are never
   * deleted, so such a catalog was rolled back, as by a restore from a backup. The read goes to
   * every node, because the leader of a rolled-back catalog may have a term that this client
   * rejects as stale.
   */
  private void checkExists(String name, Consumer<RequestFailedException> onGone) {
    for (NodeId node : nodes) {
      Futures.onEnd(
          links.shared(node).read(catalog.group(), lookup(name)),
          (reply, failure) -> {
            if (reply != null && reply.isSuccess() && reply.getMessage().getContent().isEmpty()) {
              onGone.accept(Rollback.provenBy("topic " + name + " no longer exists"));
            }
          });
    }
  }

  private static Optional<Topic> heard(@Nullable RaftClientReply reply) {
    return reply == null || !reply.isSuccess() || reply.getMessage().getContent().isEmpty()
        ? Optional.empty()
        : Optional.of(Topic.parse(reply.getMessage().getContent()));
  }
}
