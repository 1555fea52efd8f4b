package io.rvi.isr.client;

import io.netty.buffer.ByteBuf;
import io.rvi.api.ErrorCode;
import io.rvi.api.RequestFailedException;
import io.rvi.isr.wire.ClientMessage.MetadataReply;
import io.rvi.isr.wire.ClientMessage.MetadataRequest;
import io.rvi.isr.wire.Link;
import io.rvi.isr.wire.Message;
import io.rvi.isr.wire.PartitionMetadata;
import io.rvi.isr.wire.ReplyHandler;
import io.rvi.isr.wire.SessionMessage.Failure;
import io.rvi.isr.wire.WireError;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The client's view of one topic: the topic id and each partition's leader. For each partition, the
 * view keeps the leader of the newest epoch that any node has reported. Used only on the event
 * loop, except for {@link #watchLeader}.
 */
final class TopicView {
  private final String topic;
  private final Nodes nodes;
  private final long timeoutNanos;
  private final RestoreDetector restore;
  private final Map<Integer, Runnable> watchers = new ConcurrentHashMap<>();
  private final List<Runnable> waiting = new ArrayList<>();
  private final TreeMap<Integer, PartitionMetadata> partitions = new TreeMap<>();
  private @Nullable UUID topicId;

  /** The refresh in progress, if any. */
  private @Nullable MetadataRefresh refresh;

  /** Whether the last refresh returned the topic's state. */
  private boolean fresh;

  /**
   * The number of consecutive "unknown topic" replies. A single reply is not conclusive, because
   * nodes learn of a new topic at different times.
   */
  private int unknownInRow;

  private String lastFailure = "no node has responded yet";

  TopicView(String topic, Nodes nodes, long timeoutNanos) {
    this.topic = topic;
    this.nodes = nodes;
    this.timeoutNanos = timeoutNanos;
    this.restore = new RestoreDetector(topic, nodes, timeoutNanos);
  }

  String topic() {
    return topic;
  }

  /** Why the last refresh failed, for error messages. */
  String lastFailure() {
    return lastFailure;
  }

  /** Why there is no route to a partition's leader, for error messages. */
  String whyNoLeader(int partition) {
    PartitionMetadata known = partitions.get(partition);
    if (known == null || !fresh || known.leader() != 0) {
      return lastFailure;
    }
    return "no leader is known: if no election follows, start one of the in-sync nodes "
        + known.inSync()
        + " with its data intact, or see the status of the nodes for other remedies";
  }

  /**
   * The error message if the cluster was restored from a backup, which makes the topic unusable for
   * this client, or null otherwise.
   */
  @Nullable String restoreError() {
    return restore.error();
  }

  /** The topic's id, or null until it is known. */
  @Nullable UUID topicId() {
    return topicId;
  }

  /** The partitions in ascending order, or an empty list until they are known. */
  List<PartitionMetadata> partitions() {
    return List.copyOf(partitions.values());
  }

  /** Whether the last refresh returned the topic's state. */
  boolean fresh() {
    return fresh;
  }

  /**
   * Whether the topic was never seen, and two full rounds of replies have reported it as unknown.
   */
  boolean certainlyUnknown() {
    return topicId == null && unknownInRow >= 2 * nodes.size();
  }

  /** Why no retry of a request to a partition can succeed, or null if one can. */
  @Nullable RequestFailedException permanentFailure(int partition) {
    String restoreError = restoreError();
    if (restoreError != null) {
      return new RequestFailedException(ErrorCode.CLOSED, restoreError);
    }
    if (certainlyUnknown()) {
      return new RequestFailedException(
          ErrorCode.UNKNOWN_TOPIC, "no topic " + topic + "; create it first");
    }
    if (topicId != null && !partitions.containsKey(partition)) {
      return new RequestFailedException(
          ErrorCode.UNKNOWN_PARTITION,
          "topic "
              + topic
              + " has partitions 0 to "
              + (partitions.size() - 1)
              + ", not "
              + partition);
    }
    return null;
  }

  /** A partition's leader, or null if it is unknown or the cluster was restored. */
  @Nullable Leader leader(int partition) {
    if (restoreError() != null) {
      return null;
    }
    PartitionMetadata known = partitions.get(partition);
    UUID id = topicId;
    Link link = known == null ? null : nodes.link(known.leader());
    return link == null || id == null ? null : new Leader(id, link);
  }

  /**
   * Registers a task that runs on the event loop whenever a refresh finds that a partition's leader
   * epoch has increased.
   *
   * @param partition the partition to watch; each has at most one watcher
   * @param succeeded the task, which runs after the view has been updated
   */
  void watchLeader(int partition, Runnable succeeded) {
    watchers.put(partition, succeeded);
  }

  /**
   * Handles the acknowledgement of an append. If its leader epoch is older than the epoch in this
   * view, refreshes the view to check whether the cluster was restored.
   */
  void acknowledgedIn(int partition, long leaderEpoch) {
    if (leaderEpoch < epoch(partition)) {
      refresh(() -> {});
    }
  }

  private long epoch(int partition) {
    PartitionMetadata known = partitions.get(partition);
    return known == null ? -1 : known.epoch();
  }

  /**
   * Asks every node for the topic's state. Concurrent calls share one round of requests.
   *
   * <p>All nodes are asked at once, because an unreachable one takes long to fail. Replies after
   * the first still update the view.
   *
   * @param then a callback that runs when the first node has returned the state, or when all
   *     requests have failed
   */
  void refresh(Runnable then) {
    waiting.add(then);
    if (refresh == null) {
      MetadataRefresh asked = new MetadataRefresh();
      refresh = asked;
      for (Link link : nodes.all()) {
        link.request(new MetadataRequest(topic), null, timeoutNanos, asked.answerOf(link.node()));
      }
    }
  }

  /** One round of metadata requests to all nodes. */
  private final class MetadataRefresh {
    /** The number of requests that are still outstanding. */
    private int open = nodes.size();

    ReplyHandler answerOf(int node) {
      return new ReplyHandler() {
        @Override
        public void replied(Message reply, ByteBuf payload) {
          answered(node, reply);
        }

        @Override
        public void lost(String reason) {
          lastFailure = reason;
          ended();
        }
      };
    }

    private void answered(int node, Message reply) {
      if (reply instanceof MetadataReply known) {
        learn(known);
        restore.answered(node, known);
        over(true);
      } else if (reply instanceof Failure failure) {
        unknownInRow = failure.error() == WireError.UNKNOWN_TOPIC ? unknownInRow + 1 : 0;
        lastFailure = failure.error() + " " + failure.detail();
        if (failure.error() == WireError.UNKNOWN_TOPIC) {
          restore.unknownTo(node);
        }
      }
      ended();
    }

    private void ended() {
      open--;
      if (open == 0) {
        over(false);
      }
    }

    private void over(boolean answered) {
      if (refresh != this) {
        return;
      }
      refresh = null;
      fresh = answered;
      List<Runnable> done = List.copyOf(waiting);
      waiting.clear();
      done.forEach(Runnable::run);
    }
  }

  private void learn(MetadataReply reply) {
    unknownInRow = 0;
    if (!reply.topicId().equals(topicId)) {
      topicId = reply.topicId();
      partitions.clear();
      restore.topicReplaced();
    }
    lastFailure = "no leader is known";
    for (PartitionMetadata told : reply.partitions()) {
      long before = epoch(told.partition());
      if (told.epoch() >= before) {
        partitions.put(told.partition(), told);
      }
      if (told.epoch() > before && before >= 0) {
        watchers.getOrDefault(told.partition(), () -> {}).run();
      }
    }
  }
}
