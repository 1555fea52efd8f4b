package io.rvi.bench.internal.trial;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.TopicDescription;
import io.rvi.bench.experiment.TrialException;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.Lab;
import io.rvi.spi.Capability;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.LogBackend;
import io.rvi.spi.SettingType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * Creates topics on a cluster that has just started. Its nodes may still be discovering each other,
 * which on a busy machine takes longer than one request's deadline. Retrying is harmless.
 */
public final class Topics {
  /** A cluster that takes longer than this is broken rather than slow. */
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private Topics() {}

  /**
   * Creates a topic with one partition and returns when it has a leader.
   *
   * @throws TrialException with the last failure, if that does not happen in time
   */
  public static void create(LogClient client, String topic, int replicas)
      throws TrialException, InterruptedException {
    create(client, topic, 1, replicas);
  }

  /**
   * Creates a topic with several partitions and returns when they have leaders. The backend spreads
   * the leaders over the nodes.
   */
  public static void create(LogClient client, String topic, int partitions, int replicas)
      throws TrialException, InterruptedException {
    retry(() -> client.createTopic(topic, partitions, replicas), "creating topic " + topic);
  }

  /**
   * Returns each partition to its preferred leader, which corrects the imbalance that elections on
   * cold JVMs cause. A backend without reassignment keeps its leaders.
   */
  public static void spreadLeaders(Cluster cluster, LogClient client, String topic)
      throws TrialException, InterruptedException {
    if (!cluster.backend().capabilities().contains(Capability.REASSIGNMENT)) {
      return;
    }
    for (TopicDescription.Partition partition :
        retry(() -> client.describe(topic), "describing topic " + topic).partitions()) {
      NodeId preferred = partition.replicas().get(0);
      if (!partition.leader().equals(Optional.of(preferred))) {
        retry(
            () -> client.transferLeadership(topic, partition.partition(), preferred),
            "moving a leader of topic " + topic);
      }
    }
  }

  /**
   * Sets the automatic leader balancing interval of a backend that does not support reassignment,
   * unless the user has set it. If a warm-up moves such a backend's leader, the harness cannot move
   * it back, and the backend's own timer would do so in the middle of a measurement.
   *
   * @param interval the balancing interval; zero disables balancing
   */
  public static ClusterSpec withOwnBalancing(ClusterSpec spec, Duration interval) {
    // An unknown backend is reported when its cluster starts, which fails only that cell.
    if (Lab.backends().stream()
        .noneMatch(one -> one.name().equals(spec.backend()) && balancesByItself(one))) {
      return spec;
    }
    Map<String, String> settings = new TreeMap<>(spec.settings());
    settings.putIfAbsent(
        CommonSettings.LEADER_BALANCE.key(), SettingType.DURATION.writer().apply(interval));
    return spec.withSettings(settings);
  }

  private static boolean balancesByItself(LogBackend backend) {
    return !backend.capabilities().contains(Capability.REASSIGNMENT)
        && backend.settings().contains(CommonSettings.LEADER_BALANCE);
  }

  /**
   * Creates a topic on the first replicas of another and gives both the same leader, so that
   * warming up either topic warms up both. A backend without reassignment keeps its own placement.
   */
  public static void createBeside(
      Cluster cluster, LogClient client, String topic, int replicas, String other)
      throws TrialException, InterruptedException {
    List<NodeId> nodes = placement(client, other);
    createOn(cluster, client, topic, nodes.subList(0, replicas));
    spreadLeaders(cluster, client, other);
  }

  /** Creates a topic on these nodes, led by the first, if the backend has reassignment. */
  public static void createOn(Cluster cluster, LogClient client, String topic, List<NodeId> nodes)
      throws TrialException, InterruptedException {
    createOn(cluster, client, Map.of(topic, nodes));
  }

  /**
   * Creates several topics, each on its own list of nodes and led by the first of them, if the
   * backend has reassignment. Each step mostly waits, so it runs for all topics concurrently.
   */
  public static void createOn(Cluster cluster, LogClient client, Map<String, List<NodeId>> topics)
      throws TrialException, InterruptedException {
    together(topics, (topic, nodes) -> client.createTopic(topic, 1, nodes.size()), "creating");
    if (cluster.backend().capabilities().contains(Capability.REASSIGNMENT)) {
      together(topics, (topic, nodes) -> client.reassign(topic, 0, nodes), "placing");
      together(
          topics,
          (topic, nodes) -> client.transferLeadership(topic, 0, nodes.get(0)),
          "moving the leader of");
    }
  }

  private static void together(
      Map<String, List<NodeId>> topics,
      BiFunction<String, List<NodeId>, CompletableFuture<Void>> request,
      String what)
      throws TrialException, InterruptedException {
    retry(
        () ->
            CompletableFuture.allOf(
                topics.entrySet().stream()
                    .map(one -> request.apply(one.getKey(), one.getValue()))
                    .toArray(CompletableFuture<?>[]::new)),
        what + " topic " + String.join(", ", topics.keySet()));
  }

  /** The replicas of a topic's first partition, the preferred leader first. */
  public static List<NodeId> placement(LogClient client, String topic)
      throws TrialException, InterruptedException {
    return retry(() -> client.describe(topic), "describing topic " + topic)
        .partitions()
        .get(0)
        .replicas();
  }

  /** The nodes that hold a replica of any partition. */
  public static List<NodeId> replicas(TopicDescription topic) {
    return topic.partitions().stream().flatMap(one -> one.replicas().stream()).distinct().toList();
  }

  private static <T> T retry(Supplier<CompletableFuture<T>> request, String what)
      throws TrialException, InterruptedException {
    long endNs = System.nanoTime() + PATIENCE.toNanos();
    while (true) {
      try {
        return BoundedWait.result(request.get(), PATIENCE, what);
      } catch (TrialException e) {
        if (System.nanoTime() >= endNs) {
          throw e;
        }
      }
    }
  }
}
