package io.rvi.api;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A client of one cluster. Each client is one producer, so its appends to a partition keep their
 * order. Closing the client releases the client's resources and does not affect the cluster.
 */
public interface LogClient extends AutoCloseable {
  /**
   * Creates a topic and spreads its partitions evenly: the numbers of replicas on any two nodes
   * differ by at most one, and so do the numbers of leaders. Repeating the call with the same
   * partition and replica counts succeeds and changes nothing. The counts are compared with those
   * that the topic was created with, regardless of later reassignments.
   *
   * @param name 1 to 100 letters, digits, dots, underscores or hyphens (except . and ..)
   * @param partitions 1 or more
   * @param replicas replicas per partition, from 1 to the number of nodes
   * @return a future that completes when the topic exists and every partition has a leader, or
   *     fails with {@link RequestFailedException}
   */
  CompletableFuture<Void> createTopic(String name, int partitions, int replicas);

  /**
   * Describes a topic as its leaders and reachable replicas currently report it. If the client
   * knows of a partition but gets no response from a leader, the description shows that partition
   * as having no leader.
   *
   * @return a future of the description, which fails with {@link ErrorCode#UNKNOWN_TOPIC} if the
   *     topic does not exist
   */
  CompletableFuture<TopicDescription> describe(String topic);

  /**
   * Moves a partition to other nodes while the partition keeps serving requests. New replicas catch
   * up and count toward commits before the outgoing replicas stop counting, so the move never
   * leaves a record on fewer replicas than before. The outgoing replicas are then deleted. The
   * leader stays if it is in the target set; otherwise leadership is transferred gracefully.
   *
   * <p>Repeating a request changes nothing, and completes when the target is reached. A request for
   * different nodes replaces a reassignment in progress. If the new request is sent before {@link
   * #describe} shows the earlier reassignment, either request may determine the final replicas.
   *
   * @param replicas the target nodes, preferred leader first. They must be distinct nodes of the
   *     cluster: at least one, and at least {@code min.insync.replicas} if the backend has that
   *     setting.
   * @return a future that completes when exactly these nodes hold the partition, all are in sync
   *     (Raft: are voters), and one of them leads. It fails with {@link RequestFailedException},
   *     for example with {@link ErrorCode#UNKNOWN_TOPIC} or {@link ErrorCode#UNKNOWN_PARTITION}.
   *     With {@link ErrorCode#INVALID_ARGUMENT}, nothing was changed and the message names the
   *     invalid node or count. A request that misses its deadline may still be carried out.
   */
  CompletableFuture<Void> reassign(String topic, int partition, List<NodeId> replicas);

  /**
   * Gracefully transfers a partition's leadership to another of its replicas. No acknowledged
   * record is lost, and appends in flight are resent to the new leader. A backend may later move
   * leadership back to the preferred leader.
   *
   * @return a future that completes when the node leads, immediately if it already does, or fails
   *     with {@link RequestFailedException}. The code is {@link ErrorCode#INVALID_ARGUMENT} if the
   *     node holds no replica of the partition.
   */
  CompletableFuture<Void> transferLeadership(String topic, int partition, NodeId leader);

  /**
   * Opens a partition. This is cheap and contacts no node, so an unknown topic or partition is
   * reported on first use.
   *
   * @param partition 0 or more
   */
  ReplicatedLog open(String topic, int partition);

  /** Creates a consumer of all partitions of a topic, positioned at the start of each. */
  LogConsumer consumer(String topic);

  /**
   * Fails every pending operation with {@link ErrorCode#CLOSED} and releases the client's
   * resources, within seconds. An append that was already sent fails with {@link
   * UnknownOutcomeException}. Closing again has no effect.
   */
  @Override
  void close();
}
