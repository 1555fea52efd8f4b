package io.rvi.isr.protocol;

import io.rvi.api.Flush;
import io.rvi.api.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.stream.LongStream;

/** Values that the tests of the protocol share. */
public final class Fixtures {
  public static final UUID TOPIC_ID = new UUID(1, 1);
  public static final TopicPartition PARTITION = new TopicPartition("t", 0);
  public static final NodeId N1 = new NodeId(1);
  public static final NodeId N2 = new NodeId(2);
  public static final NodeId N3 = new NodeId(3);
  public static final NodeId N4 = new NodeId(4);
  public static final Member M1 = member(1, 1);
  public static final Member M2 = member(2, 1);
  public static final Member M3 = member(3, 1);
  public static final Member M4 = member(4, 1);
  public static final long LAG_MAX_MS = 1_000;

  private Fixtures() {}

  /** An incarnation of a node, with a storage id derived from the node's number. */
  public static Member member(int node, long incarnation) {
    return new Member(new NodeId(node), new UUID(9, node), incarnation);
  }

  /** Returns an incarnation of a node that came back with a different disk. */
  public static Member wiped(int node, long incarnation) {
    return new Member(new NodeId(node), new UUID(99, incarnation), incarnation);
  }

  public static PartitionState state(NodeId leader, long epoch, Member... isr) {
    return new PartitionState(
        TOPIC_ID, leader, epoch, List.of(isr), List.of(), 1, new Nonce("test", epoch));
  }

  /** Returns the state with the given eligible leader replicas, and without a placement. */
  public static PartitionState withElr(PartitionState state, Member... elr) {
    return new PartitionState(
        state.topicId(),
        state.leader(),
        state.leaderEpoch(),
        state.isr(),
        List.of(elr),
        state.controllerEpoch(),
        state.nonce());
  }

  public static ReplicaConfig config(int minInsyncReplicas, Flush flush) {
    return ReplicaConfig.withDefaults(minInsyncReplicas, flush, LAG_MAX_MS);
  }

  public static Metadata metadata(Member to, VersionedState state, Member... live) {
    return new Metadata(
        PARTITION, 1, to.incarnation(), List.of(N1, N2, N3), Arrays.asList(live), state);
  }

  public static PartitionState moving(
      NodeId leader, List<NodeId> target, List<NodeId> leaving, Member... isr) {
    return moving(leader, 3, target, leaving, isr);
  }

  /** The state of a partition that is being reassigned to {@code target}. */
  public static PartitionState moving(
      NodeId leader, long epoch, List<NodeId> target, List<NodeId> leaving, Member... isr) {
    return new PartitionState(
        TOPIC_ID,
        leader,
        epoch,
        List.of(isr),
        List.of(),
        1,
        new Nonce("test", epoch),
        placed(target, leaving),
        CommonPrefix.EMPTY,
        null);
  }

  /** A placement that results from request 1 and the given later requests. */
  public static Placement placed(List<NodeId> target, List<NodeId> leaving, long... later) {
    List<Long> wishes = new ArrayList<>(List.of(1L));
    LongStream.of(later).forEach(wishes::add);
    return new Placement(target, leaving, wishes);
  }

  /** A batch that has no offset yet. */
  public static RecordBatch batch(long producer, long firstSequence, int count) {
    return new ProducerState.Entry(producer, 0, firstSequence, count, -1);
  }

  /** A batch with an offset and an epoch, as a leader sends it. */
  public record Placed(long baseOffset, long epoch, int count) implements RecordBatch {

    @Override
    public long producerId() {
      return NO_PRODUCER;
    }

    @Override
    public int producerEpoch() {
      return 0;
    }

    @Override
    public long firstSequence() {
      return 0;
    }
  }
}
