package io.rvi.isr.client;

import io.netty.buffer.ByteBuf;
import io.rvi.api.ErrorCode;
import io.rvi.api.NodeId;
import io.rvi.api.RequestFailedException;
import io.rvi.api.TopicDescription;
import io.rvi.client.Operation;
import io.rvi.isr.wire.ClientMessage.CreateTopicRequest;
import io.rvi.isr.wire.ClientMessage.DescribeReply;
import io.rvi.isr.wire.ClientMessage.DescribeRequest;
import io.rvi.isr.wire.ClientMessage.ReassignRequest;
import io.rvi.isr.wire.ClientMessage.TransferRequest;
import io.rvi.isr.wire.Link;
import io.rvi.isr.wire.Message;
import io.rvi.isr.wire.PartitionMetadata;
import io.rvi.isr.wire.ReplicaReport;
import io.rvi.isr.wire.ReplyHandler;
import io.rvi.spi.ReassignmentCheck;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Creates and describes topics, and moves their replicas and leaders. */
final class TopicRequests {
  private static final Pattern TOPIC_NAME = Pattern.compile("(?!\\.\\.?$)[A-Za-z0-9._-]{1,100}");

  private final IsrLogClient client;
  private final Nodes nodes;
  private final ControllerRequests creations;
  private final ControllerRequests moves;

  TopicRequests(IsrLogClient client, Nodes nodes) {
    this.client = client;
    this.nodes = nodes;
    this.creations = new ControllerRequests(client, nodes, ErrorCode.NO_LEADER);
    this.moves = new ControllerRequests(client, nodes, ErrorCode.DEADLINE_EXCEEDED);
  }

  CompletableFuture<Void> create(String name, int partitions, int replicas) {
    CreateTopicRequest request = new CreateTopicRequest(name, partitions, replicas);
    String validationError = validationError(request);
    AtomicBoolean created = new AtomicBoolean();
    return client.operate(
        "creation of topic " + name,
        operation -> {
          if (!validationError.isEmpty()) {
            operation.fail(ErrorCode.INVALID_ARGUMENT, validationError);
          } else if (created.get()) {
            awaitLeaders(operation, client.topic(name));
          } else {
            creations.ask(
                operation,
                request,
                nodes.next(),
                () -> {
                  created.set(true);
                  awaitLeaders(operation, client.topic(name));
                });
          }
        });
  }

  private String validationError(CreateTopicRequest request) {
    int count = nodes.size();
    if (!TOPIC_NAME.matcher(request.topic()).matches()) {
      return "topic name \""
          + request.topic()
          + "\" must be 1 to 100 letters, digits, dots, underscores or hyphens";
    }
    if (request.partitions() < 1) {
      return "partitions=" + request.partitions() + " must be 1 or more";
    }
    if (request.replicas() < 1 || request.replicas() > count) {
      return "replicas=" + request.replicas() + " must be 1 to the number of nodes, " + count;
    }
    return "";
  }

  /**
   * Refreshes the view and then runs {@code then}. If the cluster turns out to have been restored
   * from a backup, fails the operation instead.
   */
  private static void refresh(Operation<?> operation, TopicView view, Runnable then) {
    view.refresh(
        () -> {
          String restoreError = view.restoreError();
          if (restoreError == null) {
            then.run();
          } else {
            operation.fail(ErrorCode.CLOSED, restoreError);
          }
        });
  }

  /** Retries until every partition has a leader. */
  private void awaitLeaders(Operation<Void> operation, TopicView view) {
    refresh(
        operation,
        view,
        () -> {
          UUID topicId = view.topicId();
          Set<Integer> leaders =
              view.partitions().stream().map(PartitionMetadata::leader).collect(Collectors.toSet());
          if (topicId == null || leaders.isEmpty() || leaders.contains(0)) {
            noLeader(operation, view);
          } else {
            awaitServing(operation, view, topicId, leaders);
          }
        });
  }

  /**
   * Waits until the new leaders serve requests. A leader is elected before it has created its log,
   * so it cannot serve immediately. Creating hundreds of logs can outlast the deadline, so the wait
   * ends once half of the deadline has passed. Each later request then waits for its own
   * partition's leader.
   */
  private void awaitServing(
      Operation<Void> operation, TopicView view, UUID topicId, Set<Integer> leaders) {
    long spareNanos = operation.leftNanos() - client.settings().deadlineNanos() / 2;
    List<Link> links = nodes.all().stream().filter(link -> leaders.contains(link.node())).toList();
    if (spareNanos <= 0 || links.isEmpty()) {
      operation.succeed(null);
      return;
    }
    Consumer<TopicDescription> check =
        topic -> {
          if (topic.partitions().stream().allMatch(one -> one.leader().isPresent())) {
            operation.succeed(null);
          } else {
            noLeader(operation, view);
          }
        };
    new ReplicaQuery(view, check).ask(links, topicId, spareNanos);
  }

  private static void noLeader(Operation<Void> operation, TopicView view) {
    operation.again(ErrorCode.NO_LEADER, "a partition of topic " + view.topic() + " has no leader");
  }

  CompletableFuture<Void> reassign(String topic, int partition, List<NodeId> replicas) {
    List<NodeId> wanted = List.copyOf(replicas);
    String name = topic + "-" + partition;
    String validationError = ReassignmentCheck.complaint(name, wanted, nodes.ids());
    List<Integer> ids = wanted.stream().map(NodeId::value).toList();
    long wish = ThreadLocalRandom.current().nextLong();
    return client.operate(
        "reassignment of " + name,
        operation -> {
          if (!validationError.isEmpty()) {
            operation.fail(ErrorCode.INVALID_ARGUMENT, validationError);
          } else {
            whenItExists(
                operation,
                topic,
                partition,
                () -> reassign(operation, new ReassignRequest(topic, partition, wish, ids)));
          }
        });
  }

  private void reassign(Operation<Void> operation, ReassignRequest request) {
    moves.ask(
        operation,
        request,
        nodes.next(),
        () ->
            awaitPlaced(
                operation, client.topic(request.topic()), request.partition(), request.replicas()));
  }

  /**
   * Retries until a node reports the new assignment. Nodes learn of the assignment at different
   * times, but once this client has seen it, the client's view never reverts to the old one.
   */
  private static void awaitPlaced(
      Operation<Void> operation, TopicView view, int partition, List<Integer> ids) {
    refresh(
        operation,
        view,
        () -> {
          boolean placed =
              view.partitions().stream()
                  .filter(one -> one.partition() == partition)
                  .anyMatch(one -> one.replicas().equals(ids) && one.leader() != 0);
          if (placed) {
            operation.succeed(null);
          } else {
            operation.again(
                ErrorCode.NO_LEADER,
                view.topic() + "-" + partition + " is not yet visible on its new nodes");
          }
        });
  }

  CompletableFuture<Void> transferLeadership(String topic, int partition, NodeId leader) {
    return client.operate(
        "leadership transfer of " + topic + "-" + partition + " to " + leader,
        operation ->
            whenItExists(
                operation,
                topic,
                partition,
                () ->
                    moves.ask(
                        operation,
                        new TransferRequest(topic, partition, leader.value()),
                        nodes.next(),
                        () -> operation.succeed(null))));
  }

  private void whenItExists(Operation<Void> operation, String topic, int partition, Runnable then) {
    TopicView view = client.topic(topic);
    view.refresh(
        () -> {
          RequestFailedException failure = view.permanentFailure(partition);
          if (failure != null) {
            operation.fail(failure);
          } else if (view.topicId() == null) {
            operation.again(ErrorCode.NO_LEADER, view.lastFailure());
          } else {
            then.run();
          }
        });
  }

  CompletableFuture<TopicDescription> describe(String name) {
    return client.operate(
        "description of topic " + name,
        operation -> {
          TopicView view = client.topic(name);
          refresh(operation, view, () -> describe(operation, view));
        });
  }

  private void describe(Operation<TopicDescription> operation, TopicView view) {
    UUID topicId = view.topicId();
    if (view.certainlyUnknown()) {
      operation.fail(ErrorCode.UNKNOWN_TOPIC, "no topic " + view.topic() + "; create it first");
    } else if (topicId == null || !view.fresh()) {
      operation.again(ErrorCode.NO_LEADER, view.lastFailure());
    } else {
      new ReplicaQuery(view, operation::succeed).ask(nodes.all(), topicId, operation.leftNanos());
    }
  }

  /** Collects the nodes' reports on their replicas. */
  private final class ReplicaQuery {
    private final TopicView view;
    private final Consumer<TopicDescription> done;
    private final TreeMap<Integer, DescribeReply> answers = new TreeMap<>();
    private int due;

    ReplicaQuery(TopicView view, Consumer<TopicDescription> done) {
      this.view = view;
      this.done = done;
    }

    void ask(List<Link> links, UUID topicId, long leftNanos) {
      due = links.size();
      long timeoutNanos = Math.min(leftNanos, client.settings().detectionNanos());
      for (Link link : links) {
        link.request(new DescribeRequest(topicId), null, timeoutNanos, answerOf(link.node()));
      }
    }

    ReplyHandler answerOf(int node) {
      return new ReplyHandler() {
        @Override
        public void replied(Message reply, ByteBuf payload) {
          if (reply instanceof DescribeReply answer) {
            answers.put(node, answer);
          }
          answered();
        }

        @Override
        public void lost(String reason) {
          answered();
        }
      };
    }

    private void answered() {
      due--;
      if (due == 0) {
        done.accept(
            new TopicDescription(
                view.topic(), view.partitions().stream().map(this::partition).toList()));
      }
    }

    private TopicDescription.Partition partition(PartitionMetadata known) {
      List<TopicDescription.ReplicaState> states = new ArrayList<>();
      @Nullable ReplicaReport leader = null;
      int leaderNode = 0;
      for (var answer : answers.entrySet()) {
        for (ReplicaReport report : answer.getValue().replicas()) {
          if (report.partition() != known.partition()) {
            continue;
          }
          NodeId node = new NodeId(answer.getKey());
          states.add(
              new TopicDescription.ReplicaState(
                  node, report.epoch(), report.highWatermark(), report.logEnd()));
          if (report.leads() && (leader == null || report.epoch() > leader.epoch())) {
            leader = report;
            leaderNode = answer.getKey();
          }
        }
      }
      states.sort(Comparator.comparing(TopicDescription.ReplicaState::node));
      List<NodeId> replicas = known.replicas().stream().map(NodeId::new).toList();
      return leader == null
          ? new TopicDescription.Partition(
              known.partition(),
              Optional.empty(),
              known.epoch(),
              replicas,
              nodeIds(known.inSync()),
              0,
              0,
              states)
          : new TopicDescription.Partition(
              known.partition(),
              Optional.of(new NodeId(leaderNode)),
              leader.epoch(),
              replicas,
              nodeIds(leader.inSync()),
              leader.highWatermark(),
              leader.logEnd(),
              states);
    }

    private Set<NodeId> nodeIds(List<Integer> ids) {
      Set<NodeId> nodeIds = new LinkedHashSet<>();
      ids.forEach(id -> nodeIds.add(new NodeId(id)));
      return nodeIds;
    }
  }
}
