package io.rvi.isr.protocol.replica;

import io.rvi.api.NodeId;
import io.rvi.isr.protocol.Effects;
import io.rvi.isr.protocol.FetchError;
import io.rvi.isr.protocol.FetchRequest;
import io.rvi.isr.protocol.OffsetAndEpoch;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/**
 * Tracks the highest commit point that each replica, including this one, knows of (R26). A
 * <em>report</em> is a high watermark with the epoch of the record before it, and so identifies a
 * prefix of the log.
 *
 * <p>Reports arrive by two routes, so that a single broken link cannot hide a report. Nodes store
 * their reports in ZooKeeper, and a replica in any state answers a {@linkplain FetchRequest#isProbe
 * probe} with its report. A node's report stays valid while the node is silent, and only its next
 * report replaces it.
 */
final class KnownCommits {
  private static final BinaryOperator<OffsetAndEpoch> NEWER =
      BinaryOperator.maxBy(LogComparison.COMPLETENESS);

  private final ReplicaLog log;
  private final Map<NodeId, OffsetAndEpoch> answers = new HashMap<>();
  // For each node probed since probing began, whether its latest probe was answered.
  private final Map<NodeId, Boolean> probed = new HashMap<>();
  private Map<NodeId, OffsetAndEpoch> stored = Map.of();

  private long writtenEnd = Long.MAX_VALUE;

  KnownCommits(ReplicaLog log) {
    this.log = log;
  }

  /**
   * Returns this replica's report. The report covers only records that are in this replica's log.
   */
  OffsetAndEpoch own() {
    long end = Math.min(log.committedEnd(), writtenEnd);
    return new OffsetAndEpoch(end, log.epochs().lastRecordEpoch(end));
  }

  void writesEndAt(long offset) {
    writtenEnd = offset;
  }

  void stored(Map<NodeId, OffsetAndEpoch> reports) {
    stored.forEach(
        (node, before) -> {
          OffsetAndEpoch now = reports.get(node);
          if (now == null || LogComparison.COMPLETENESS.compare(now, before) < 0) {
            answers.remove(node); // That node has lost records.
          }
        });
    stored = reports;
    reports.values().forEach(log::reportedCommitted);
  }

  /** Forgets a node's answer to a probe if the node's log now ends before the reported position. */
  void logEndsAt(NodeId node, OffsetAndEpoch end) {
    answers.computeIfPresent(
        node, (same, answer) -> NEWER.apply(end, answer).equals(end) ? answer : null);
  }

  void beginProbing() {
    probed.clear();
  }

  /** Whether a probe to each of these nodes has been answered or has failed since probing began. */
  boolean hasProbed(List<NodeId> nodes) {
    return probed.keySet().containsAll(nodes);
  }

  /** Whether any of these nodes has answered its latest probe, and is therefore running. */
  boolean anyAnswers(List<NodeId> nodes) {
    return nodes.stream().anyMatch(node -> probed.getOrDefault(node, false));
  }

  /** Returns the newest report from each of the given nodes. Nodes without a report are omitted. */
  Map<NodeId, OffsetAndEpoch> of(List<NodeId> nodes) {
    Map<NodeId, OffsetAndEpoch> reports = new TreeMap<>(stored);
    answers.forEach((node, answer) -> reports.merge(node, answer, NEWER));
    reports.keySet().retainAll(nodes);
    return reports;
  }

  void answer(ReplicaEvent.FetchReceived probe, Replica replica, Effects out) {
    FetchRequest request = probe.request();
    replica.answer(
        probe.requestId(), request, FetchError.NOT_LEADER, request.leaderEpoch(), own(), out);
  }

  /** Handles the event if it is the outcome of a probe, and returns whether it was handled. */
  boolean takes(ReplicaEvent event) {
    if (event instanceof ReplicaEvent.FetchAnswered answered
        && answered.response().correlationId() < 0) {
      NodeId node = new NodeId((int) -answered.response().correlationId());
      OffsetAndEpoch report = answered.response().diverging();
      if (report != null) {
        answers.put(node, report);
      }
      probed.put(node, true);
      return true;
    }
    if (event instanceof ReplicaEvent.FetchFailed failed && failed.correlationId() < 0) {
      probed.put(new NodeId((int) -failed.correlationId()), false);
      return true;
    }
    return false;
  }
}
