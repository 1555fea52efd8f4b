package io.rvi.bench.overlap;

import io.rvi.api.NodeId;
import io.rvi.bench.host.Party;
import java.util.List;
import java.util.stream.IntStream;

/** The shape of the cluster and its clients, shared by the schedule and the load. */
final class Layout {
  static final String TOPIC = "overlap";
  static final int PARTITIONS = 4;
  static final int REPLICAS = 3;

  /** The segment size is small, so that one round leaves many closed segments. */
  static final int SEGMENT_BYTES = 4 << 10;

  static final int RECORD_BYTES = 128;

  /**
   * The size of a large record. Such a record needs new blocks, so it cannot fit on a full disk,
   * and it takes longer than the failure detection time to cross a slow link.
   */
  static final int LARGE_RECORD_BYTES = 512 << 10;

  /**
   * The cluster's nodes. There is one more node than there are replicas, so that a reassignment has
   * a target.
   */
  static final List<NodeId> NODES =
      IntStream.rangeClosed(1, REPLICAS + 1).mapToObj(NodeId::new).toList();

  static final List<Party> PRODUCERS =
      List.of(Party.client("producer-0"), Party.client("producer-1"));
  static final List<Party> READERS = List.of(Party.client("reader-0"), Party.client("reader-1"));

  private Layout() {}
}
