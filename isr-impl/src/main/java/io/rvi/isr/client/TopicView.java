package io.rvi.isr.client;

import io.netty.buffer.ByteBuf;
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
 * What the client knows of one topic: its identity, and each partition's leader in the newest epoch
 * that any node has named. Used on the event loop alone, but for {@link #watchLeader}.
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

  /** The question that is under way, if any. */
  private @Nullable MetadataRefresh refresh;

  /** Whether the last question was answered with the topic's state. */
  private boolean fresh;

  /** Answers in a row that there is no such topic; nodes learn of a new topic one after another. */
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

  /** Why the last question had no answer, for messages. */
  String lastFailure() {
    return lastFailure;
  }

  /** Why there is no route to a partition's leader, for messages. */
  String whyNoLeader(int partition) {
    PartitionMetadata known = partitions.get(partition);
    if (known == null || !fresh || known.leader() != 0) {
      return lastFailure;
    }
    return "no leader is known: if no election follows, start one of the in-sync nodes "
        + known.inSync()
        + " with its data intact, or see the status of the nodes for other remedies";
  }

  /** Why this client can no longer use the topic after a restore, or null if it can. */
  @Nullable String restoreError() {
    return restore.error();
  }

  /** The topic's identity, null while unknown. */
  @Nullable UUID topicId() {
    return topicId;
  }

  /** The partitions by number, empty while unknown. */
  List<PartitionMetadata> partitions() {
    return List.copyOf(partitions.values());
  }

  /** Whether the last question was answered with the topic's state. */
  boolean fresh() {
    return fresh;
  }

  /** Whether the topic is known and has no such partition. */
  boolean lacks(int partition) {
    return topicId != null && !partitions.containsKey(partition);
  }

  /** Whether every node has said, more than once in a row, that there is no such topic. */
  boolean certainlyUnknown() {
    return topicId == null && unknownInRow >= 2 * nodes.size();
  }

  /** Where a partition's leader is, or null if it is unknown or the cluster has been restored. */
  @Nullable Route route(int partition) {
    if (restoreError() != null) {
      return null;
    }
    PartitionMetadata known = partitions.get(partition);
    UUID id = topicId;
    Link link = known == null ? null : nodes.link(known.leader());
    return link == null || id == null || known == null ? null : new Route(id, link, known.epoch());
  }

  /**
   * Has a task run on the event loop whenever a known leader turns out to have a successor, whoever
   * had asked.
   *
   * @param partition whose leader; has one watcher at most
   * @param succeeded runs with the successor known already
   */
  void watchLeader(int partition, Runnable succeeded) {
    watchers.put(partition, succeeded);
  }

  /**
   * Looks for a restore if a leader has acknowledged an append in an epoch that is already over.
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
   * Asks every node, and runs the task when the first has told the topic's state, or none did.
   * Questions at the same time share the requests.
   *
   * <p>All are asked at once, as one that is out of reach says nothing for long; what the others
   * answer later is learned too.
   *
   * @param then runs when the question is over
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

  /** A question to every node. */
  private final class MetadataRefresh {
    /** Nodes that may still answer. */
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
