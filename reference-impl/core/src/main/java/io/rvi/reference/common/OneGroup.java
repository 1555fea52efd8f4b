package io.rvi.reference.common;

import io.rvi.api.ErrorCode;
import io.rvi.api.NodeId;
import io.rvi.api.RequestFailedException;
import io.rvi.api.TopicDescription;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Validates and describes topics for a cluster that has a single consensus group, in which every
 * node stores every partition.
 */
public record OneGroup(List<NodeId> nodes) {
  /**
   * The maximum number of partitions per topic. The limit exists because describing a topic reads
   * the end offsets of all partitions in one request.
   */
  public static final int PARTITIONS_MAX = 1000;

  private static final Pattern TOPIC = Pattern.compile("[A-Za-z0-9._-]{1,100}");

  /** Whether a topic may have this name. */
  public static boolean isTopic(String name) {
    return TOPIC.matcher(name).matches();
  }

  /** The error for an invalid request to create a topic, or empty if the request is valid. */
  public Optional<RequestFailedException> refusal(String name, int partitions, int replicas) {
    // Topics named "." or ".." cannot be created, but existing topics with these names can be
    // opened.
    if (!isTopic(name) || name.equals(".") || name.equals("..")) {
      return refused(
          ErrorCode.INVALID_ARGUMENT,
          "topic \""
              + name
              + "\" must be 1 to 100 letters, digits, dots, underscores or hyphens (except . and ..)");
    }
    if (partitions < 1 || partitions > PARTITIONS_MAX) {
      return refused(
          ErrorCode.INVALID_ARGUMENT,
          "partitions must be 1 to " + PARTITIONS_MAX + ", not " + partitions);
    }
    if (replicas != nodes.size()) {
      return refused(
          replicas < 1 || replicas > nodes.size()
              ? ErrorCode.INVALID_ARGUMENT
              : ErrorCode.UNSUPPORTED,
          "every node holds every topic, so replicas must be %s, not %s"
              .formatted(nodes.size(), replicas));
    }
    return Optional.empty();
  }

  private static Optional<RequestFailedException> refused(ErrorCode code, String why) {
    return Optional.of(new RequestFailedException(code, why));
  }

  /** Combines the views of the nodes that responded. */
  public TopicDescription describe(String topic, int partitions, List<View> views) {
    return new TopicDescription(
        topic, IntStream.range(0, partitions).mapToObj(i -> partition(i, views)).toList());
  }

  /**
   * Describes one partition. A node reports only what it has applied, so its log end equals its
   * high watermark.
   */
  private TopicDescription.Partition partition(int partition, List<View> views) {
    Optional<View> leader =
        views.stream().filter(View::leads).max(Comparator.comparingLong(View::epoch));
    long newest = views.stream().mapToLong(View::epoch).max().orElse(0);
    long end = leader.map(view -> view.end(partition)).orElse(0L);
    return new TopicDescription.Partition(
        partition,
        leader.map(View::node),
        leader.map(View::epoch).orElse(newest),
        nodes,
        Set.copyOf(nodes),
        end,
        end,
        views.stream().map(view -> view.state(partition)).toList());
  }

  /**
   * One node's report of its role and of a topic.
   *
   * @param ends the offset after each partition's last record; empty if the node lacks the topic
   */
  public record View(NodeId node, boolean leads, long epoch, List<Long> ends) {
    private long end(int partition) {
      return ends.isEmpty() ? 0 : ends.get(partition);
    }

    private TopicDescription.ReplicaState state(int partition) {
      return new TopicDescription.ReplicaState(node, epoch, end(partition), end(partition));
    }
  }
}
