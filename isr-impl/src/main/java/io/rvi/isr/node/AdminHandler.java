package io.rvi.isr.node;

import io.rvi.api.NodeId;
import io.rvi.isr.protocol.TopicPartition;
import io.rvi.isr.protocol.controller.ControllerEffect;
import io.rvi.isr.wire.ClientMessage;
import io.rvi.isr.wire.SessionMessage;
import io.rvi.isr.wire.WireError;
import io.rvi.spi.ReassignmentCheck;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Validates administrative requests and passes them to the controller, provided that this node is
 * the controller.
 */
final class AdminHandler {
  private static final Pattern TOPIC_NAME = Pattern.compile("(?!\\.\\.?$)[A-Za-z0-9._-]{1,100}");

  /**
   * The maximum number of partitions in a topic. A topic is created in one ZooKeeper transaction,
   * and a transaction's size is limited.
   */
  private static final int PARTITIONS_MAX = 1_000;

  private final ControllerRunner controllerRunner;
  private final CachedCluster view;
  private final Set<NodeId> nodes;
  private final int minInsyncReplicas;

  AdminHandler(
      ControllerRunner controllerRunner,
      CachedCluster view,
      Set<NodeId> nodes,
      int minInsyncReplicas) {
    this.controllerRunner = controllerRunner;
    this.view = view;
    this.nodes = Set.copyOf(nodes);
    this.minInsyncReplicas = minInsyncReplicas;
  }

  void createTopic(RequestContext caller, ClientMessage.CreateTopicRequest request) {
    String validationError = validationError(request);
    if (!validationError.isEmpty()) {
      refuse(caller, WireError.INVALID_ARGUMENT, validationError);
    } else if (isHere(caller)) {
      controllerRunner.createTopic(
          request.topic(),
          request.partitions(),
          request.replicas(),
          answer -> answer(caller, request.topic(), answer));
    }
  }

  void leave(RequestContext caller, NodeId node, long incarnation) {
    if (isHere(caller)) {
      controllerRunner.leave(node, incarnation, answer -> answer(caller, "node " + node, answer));
    }
  }

  void reassign(RequestContext caller, ClientMessage.ReassignRequest request) {
    TopicPartition partition = new TopicPartition(request.topic(), request.partition());
    List<NodeId> target = request.replicas().stream().map(NodeId::new).toList();
    String validationError = ReassignmentCheck.complaint(partition.toString(), target, nodes);
    if (validationError.isEmpty() && target.size() < minInsyncReplicas) {
      validationError =
          "replicas "
              + target
              + " of "
              + partition
              + " are fewer than min.insync.replicas "
              + minInsyncReplicas;
    }
    if (!validationError.isEmpty()) {
      refuse(caller, WireError.INVALID_ARGUMENT, validationError);
    } else if (isHere(caller)) {
      controllerRunner.reassign(
          partition,
          request.wish(),
          target,
          answer -> answer(caller, partition.toString(), answer));
    }
  }

  void transferLeadership(RequestContext caller, ClientMessage.TransferRequest request) {
    TopicPartition partition = new TopicPartition(request.topic(), request.partition());
    if (isHere(caller)) {
      controllerRunner.transferLeadership(
          partition,
          new NodeId(request.leader()),
          answer -> answer(caller, partition.toString(), answer));
    }
  }

  private String validationError(ClientMessage.CreateTopicRequest request) {
    if (!TOPIC_NAME.matcher(request.topic()).matches()) {
      return "a topic name must be 1 to 100 letters, digits, dots, underscores or hyphens,"
          + " not \""
          + request.topic()
          + "\"";
    }
    if (request.partitions() < 1 || request.partitions() > PARTITIONS_MAX) {
      return "partitions of " + request.topic() + " must be 1 to 1000, not " + request.partitions();
    }
    if (request.replicas() < 1 || request.replicas() > nodes.size()) {
      return "replicas of "
          + request.topic()
          + " must be 1 to "
          + nodes.size()
          + ", the number of nodes, not "
          + request.replicas();
    }
    if (request.replicas() < minInsyncReplicas) {
      return "replicas of "
          + request.topic()
          + ": "
          + request.replicas()
          + " is less than min.insync.replicas "
          + minInsyncReplicas;
    }
    return "";
  }

  private boolean isHere(RequestContext caller) {
    if (controllerRunner.isActive() && controllerRunner.hasRoom()) {
      return true;
    }
    refuseAsNonController(caller);
    return false;
  }

  private void refuseAsNonController(RequestContext caller) {
    caller
        .connection()
        .refuse(
            caller.correlation(),
            WireError.NOT_CONTROLLER,
            controllerRunner.isActive() ? 0 : view.controllerId(),
            "this node is not the controller");
  }

  private void answer(RequestContext caller, String subject, ControllerEffect.AnswerAdmin answer) {
    switch (answer.result()) {
      case DONE, EXISTS ->
          caller.connection().reply(caller.correlation(), new SessionMessage.Done());
      case EXISTS_OTHERWISE ->
          refuse(
              caller,
              WireError.TOPIC_EXISTS,
              subject + " exists with a different partition or replica count");
      case INVALID -> refuse(caller, WireError.INVALID_ARGUMENT, subject + ": " + answer.detail());
      case NOT_NOW -> refuse(caller, WireError.NOT_READY, subject + ": " + answer.detail());
      case NOT_CONTROLLER -> refuseAsNonController(caller);
    }
  }

  private static void refuse(RequestContext caller, WireError error, String detail) {
    caller.connection().refuse(caller.correlation(), error, 0, detail);
  }
}
