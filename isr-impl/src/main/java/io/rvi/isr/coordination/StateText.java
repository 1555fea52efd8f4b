package io.rvi.isr.coordination;

import io.rvi.api.NodeId;
import io.rvi.isr.protocol.CommonPrefix;
import io.rvi.isr.protocol.Member;
import io.rvi.isr.protocol.Nonce;
import io.rvi.isr.protocol.OffsetAndEpoch;
import io.rvi.isr.protocol.PartitionState;
import io.rvi.isr.protocol.Placement;
import io.rvi.isr.protocol.VersionedState;
import io.rvi.isr.protocol.controller.TopicAssignment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Converts the protocol's values to and from the text of znodes. */
final class StateText {
  private static final String TOPIC_ID = "topicId";
  private static final String LEADER = "leader";
  private static final String LEADER_EPOCH = "leaderEpoch";
  private static final String ISR = "isr";
  private static final String ELR = "elr";
  private static final String CONTROLLER_EPOCH = "controllerEpoch";
  private static final String NONCE = "nonce";
  private static final String TARGET = "target";
  private static final String LEAVING = "leaving";
  private static final String WISHES = "wishes";
  private static final String PREFIX_END = "prefixEnd";
  private static final String PREFIX_LAST_EPOCH = "prefixLastEpoch";
  private static final String PREFIX_LEADER_EPOCH = "prefixLeaderEpoch";
  private static final String RESTORED_END = "restoredEnd";
  private static final String RESTORED_EPOCH = "restoredEpoch";

  /**
   * The format version of a partition's state. Version 1 lacked the {@code version}, {@code
   * prefix*} and {@code restored*} fields.
   */
  private static final int STATE_VERSION = 2;

  private static final String VERSION = "version";
  private static final String PARTITIONS = "partitions";
  private static final String REPLICAS = "replicas.";

  private StateText() {}

  static byte[] write(String path, PartitionState state) {
    ZNodeFields fields = ZNodeFields.at(path);
    fields
        .with(VERSION, STATE_VERSION)
        .with(TOPIC_ID, state.topicId())
        .with(LEADER, state.leader().value())
        .with(LEADER_EPOCH, state.leaderEpoch())
        .with(ISR, members(state.isr()))
        .with(ELR, members(state.elr()))
        .with(CONTROLLER_EPOCH, state.controllerEpoch())
        .with(NONCE, state.nonce());
    Placement placement = state.placement();
    if (placement != null) {
      fields
          .with(TARGET, nodes(placement.target()))
          .with(LEAVING, nodes(placement.leaving()))
          .with(WISHES, wishes(placement.wishes()));
    }
    CommonPrefix prefix = state.prefix();
    if (prefix != null) {
      fields
          .with(PREFIX_END, prefix.end())
          .with(PREFIX_LAST_EPOCH, prefix.lastEpoch())
          .with(PREFIX_LEADER_EPOCH, prefix.leaderEpoch());
    }
    OffsetAndEpoch restored = state.restored();
    if (restored != null) {
      fields.with(RESTORED_END, restored.offset()).with(RESTORED_EPOCH, restored.epoch());
    }
    return fields.bytes();
  }

  static VersionedState state(ZNode node) {
    ZNodeFields fields = ZNodeFields.of(node);
    fields.requireVersion(VERSION, STATE_VERSION);
    PartitionState state =
        new PartitionState(
            UUID.fromString(fields.text(TOPIC_ID)),
            new NodeId((int) fields.number(LEADER)),
            fields.number(LEADER_EPOCH),
            members(fields.text(ISR)),
            members(fields.text(ELR)),
            fields.number(CONTROLLER_EPOCH),
            nonce(fields.text(NONCE)),
            placement(fields),
            fields.has(PREFIX_END)
                ? new CommonPrefix(
                    fields.number(PREFIX_END),
                    fields.number(PREFIX_LAST_EPOCH),
                    fields.number(PREFIX_LEADER_EPOCH))
                : null,
            fields.has(RESTORED_END)
                ? new OffsetAndEpoch(fields.number(RESTORED_END), fields.number(RESTORED_EPOCH))
                : null);
    return new VersionedState(state, node.version());
  }

  /**
   * Parses the reassignment fields, or returns null if the partition was never reassigned and so
   * has no such fields.
   */
  private static @Nullable Placement placement(ZNodeFields fields) {
    return fields.has(TARGET)
        ? new Placement(
            nodes(fields.text(TARGET)),
            nodes(fields.text(LEAVING)),
            // This field lists the ids of reassignment requests. It is missing from states that
            // were stored before requests had ids.
            fields.has(WISHES) ? wishes(fields.text(WISHES)) : List.of())
        : null;
  }

  private static String wishes(List<Long> wishes) {
    return wishes.stream().map(String::valueOf).collect(Collectors.joining(","));
  }

  private static List<Long> wishes(String text) {
    return elements(text).stream().map(Long::valueOf).toList();
  }

  static byte[] write(String path, TopicAssignment topic) {
    ZNodeFields fields =
        ZNodeFields.at(path)
            .with(TOPIC_ID, topic.topicId())
            .with(PARTITIONS, topic.replicas().size());
    for (int partition = 0; partition < topic.replicas().size(); partition++) {
      fields.with(REPLICAS + partition, nodes(topic.replicas().get(partition)));
    }
    return fields.bytes();
  }

  static TopicAssignment topic(String name, ZNode node) {
    ZNodeFields fields = ZNodeFields.of(node);
    List<List<NodeId>> replicas = new ArrayList<>();
    for (int partition = 0; partition < fields.number(PARTITIONS); partition++) {
      replicas.add(nodes(fields.text(REPLICAS + partition)));
    }
    return new TopicAssignment(name, UUID.fromString(fields.text(TOPIC_ID)), replicas);
  }

  static Member liveNode(ZNode node) {
    ZNodeFields fields = ZNodeFields.of(node);
    String number = node.path().substring(node.path().lastIndexOf('/') + 1);
    return new Member(
        new NodeId(Integer.parseInt(number)),
        UUID.fromString(fields.text(Registration.STORAGE_ID)),
        node.czxid());
  }

  private static String members(List<Member> members) {
    return members.stream()
        .map(m -> m.node().value() + "/" + m.storageId() + "/" + m.incarnation())
        .collect(Collectors.joining(","));
  }

  private static List<Member> members(String text) {
    return elements(text).stream().map(StateText::member).toList();
  }

  private static Member member(String text) {
    String[] parts = text.split("/", -1);
    return new Member(
        new NodeId(Integer.parseInt(parts[0])),
        UUID.fromString(parts[1]),
        Long.parseLong(parts[2]));
  }

  private static String nodes(List<NodeId> nodes) {
    return nodes.stream().map(n -> String.valueOf(n.value())).collect(Collectors.joining(","));
  }

  private static List<NodeId> nodes(String text) {
    return elements(text).stream().map(n -> new NodeId(Integer.parseInt(n))).toList();
  }

  private static List<String> elements(String text) {
    return text.isEmpty() ? List.of() : Arrays.asList(text.split(",", -1));
  }

  private static Nonce nonce(String text) {
    int hash = text.lastIndexOf('#');
    return new Nonce(text.substring(0, hash), Long.parseLong(text.substring(hash + 1)));
  }
}
