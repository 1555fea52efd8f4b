package io.rvi.reference.kv;

import io.rvi.api.NodeId;
import io.rvi.api.TopicDescription;
import io.rvi.reference.common.OneGroup;
import io.rvi.reference.common.OneGroup.View;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/**
 * Describes a topic by asking every node for its role and for the head key of each partition, which
 * records where that partition's log ends. Used on the client's thread.
 */
final class TopicDescriber {
  /** How long a node may be silent before later descriptions stop waiting for it. */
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
              return new OneGroup(client.nodes).describe(topic, partitions, answers);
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
                        .thenApply(values -> view(node, status, values))),
        (answer, failure) -> {
          silentSinceNanos.remove(node);
          timer.cancel(false);
          view.complete(Optional.ofNullable(answer));
        });
    return view;
  }

  private static View view(NodeId node, Store.Status status, List<Optional<byte[]>> heads) {
    List<Long> ends =
        heads.stream().map(head -> PartitionExtent.decode(head).end().offset()).toList();
    return new View(node, status.leads(), status.epoch(), ends);
  }
}
