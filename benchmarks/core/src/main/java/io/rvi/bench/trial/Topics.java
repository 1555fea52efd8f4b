package io.rvi.bench.trial;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.TopicDescription;
import io.rvi.bench.finding.TrialException;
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
 * Creates topics on a cluster that has just started. Failed requests are retried, because the nodes
 * may still be discovering each other, and on a busy machine that takes longer than one request's
 * deadline. Retrying is harmless.
 */
public final class Topics {
  /** How long to retry a request. A cluster that needs longer is broken rather than slow. */
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private Topics() {}

  /**
   * Creates a topic with one partition and waits until it has a leader.
   *
   * @throws TrialException with the last failure, if the topic is not ready in time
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
   * Moves the leadership of each partition back to its preferred leader. This corrects the
   * imbalance caused by elections on cold JVMs. Does nothing if the backend does not support
   * reassignment.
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
   * Sets the interval of automatic leader balancing, unless the user has set it. This applies only
   * to backends that do not support reassignment. If a leader of such a backend moves during the
   * warm-up, the harness cannot move it back. The backend's balancing timer would then move it in
   * the middle of a measurement.
   *
   * @param interval the balancing interval; zero disables balancing
   */
  public static ClusterSpec withOwnBalancing(ClusterSpec spec, Duration interval) {
    // Do not throw for an unknown backend here. It is reported when its cluster starts, so that
    // only its cell fails.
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
   * Creates a topic on the first {@code replicas} nodes of the topic {@code other}, and gives both
   * topics the same leader. Warming up either topic then warms up both. A backend that does not
   * support reassignment chooses the placement itself.
   */
  public static void createBeside(
      Cluster cluster, LogClient client, String topic, int replicas, String other)
      throws TrialException, InterruptedException {
    List<NodeId> nodes = placement(client, other);
    createOn(cluster, client, topic, nodes.subList(0, replicas));
    spreadLeaders(cluster, client, other);
  }

  /**
   * Creates a topic. If the backend supports reassignment, the topic is placed on the given nodes,
   * with the first node as its leader.
   */
  public static void createOn(Cluster cluster, LogClient client, String topic, List<NodeId> nodes)
      throws TrialException, InterruptedException {
    createOn(cluster, client, Map.of(topic, nodes));
  }

  /**
   * Creates several topics. If the backend supports reassignment, each topic is placed on its
   * listed nodes, with the first node as its leader. The topics are handled concurrently, because
   * each step spends most of its time waiting.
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

  /** Returns the replicas of a topic's first partition, starting with the preferred leader. */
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
