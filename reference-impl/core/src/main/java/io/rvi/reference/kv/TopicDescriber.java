package io.rvi.reference.kv;

import io.rvi.api.NodeId;
import io.rvi.api.TopicDescription;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** Asks every node for its role and its heads. Used only on the client's thread. */
final class TopicDescriber {
  /** Later descriptions do not wait again for a node that has been silent for this long. */
  private static final Duration PATIENCE = Duration.ofMillis(300);

  private final KvClient client;
  private final Map<NodeId, Long> silentSinceNanos = new HashMap<>();

  TopicDescriber(KvClient client) {
    this.client = client;
  }

  CompletableFuture<TopicDescription> describe(String topic, int partitions) {
    List<String> heads =
        IntStream.range(0, partitions).mapToObj(i -> new PartitionKeys(topic, i).head()).toList();
    List<CompletableFuture<Optional<View>>> views =
        client.nodes.stream().map(node -> ask(node, heads)).toList();
    return CompletableFuture.allOf(views.toArray(CompletableFuture<?>[]::new))
        .thenApply(
            all -> {
              List<View> answers = views.stream().flatMap(view -> view.join().stream()).toList();
              return new TopicDescription(
                  topic,
                  IntStream.range(0, partitions).mapToObj(i -> partition(i, answers)).toList());
            });
  }

  private CompletableFuture<Optional<View>> ask(NodeId node, List<String> heads) {
    CompletableFuture<Optional<View>> view = new CompletableFuture<>();
    long now = System.nanoTime();
    long waitNanos = silentSinceNanos.computeIfAbsent(node, any -> now) + PATIENCE.toNanos() - now;
    var timer = client.loop.schedule(() -> view.complete(Optional.empty()), waitNanos);
    client.loop.when(
        client
            .router
            .status(node)
            .thenCompose(
                status ->
                    client
                        .store
                        .get(node, heads, false)
                        .thenApply(
                            values ->
                                new View(
                                    node,
                                    status,
                                    values.stream().map(PartitionExtent::decode).toList()))),
        (answer, failure) -> {
          silentSinceNanos.remove(node);
          timer.cancel(false);
          view.complete(Optional.ofNullable(answer));
        });
    return view;
  }

  /** A store shows only what a node has applied, so log end and high watermark coincide. */
  private TopicDescription.Partition partition(int partition, List<View> views) {
    List<TopicDescription.ReplicaState> states = new ArrayList<>();
    long newest = 0;
    for (View view : views) {
      long end = view.end(partition);
      states.add(new TopicDescription.ReplicaState(view.node(), view.status().epoch(), end, end));
      newest = Math.max(newest, view.status().epoch());
    }
    Optional<View> leader =
        views.stream()
            .filter(view -> view.status().leads())
            .max(Comparator.comparingLong(view -> view.status().epoch()));
    long end = leader.map(view -> view.end(partition)).orElse(0L);
    return new TopicDescription.Partition(
        partition,
        leader.map(View::node),
        leader.map(view -> view.status().epoch()).orElse(newest),
        client.nodes,
        Set.copyOf(client.nodes),
        end,
        end,
        states);
  }

  private record View(NodeId node, Store.Status status, List<PartitionExtent> heads) {
    long end(int partition) {
      return heads.get(partition).end().offset();
    }
  }
}
