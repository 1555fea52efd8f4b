package io.rvi.raft.election;

import io.rvi.api.NodeId;
import io.rvi.raft.replica.Repairs;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.ratis.server.protocol.TermIndex;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the peer logs that a restarted node has skipped, as warnings and in the node's status.
 * Before such a node votes, it waits a limited time for each peer to report where its log ends, and
 * for a peer with a newer log to win. A log is skipped if the node votes after that wait has
 * expired. Skipping a log loses acknowledged records only if this node has lost data, and the node
 * cannot know whether it has. Thread-safe.
 */
final class SkippedLogs {
  private static final Logger LOG = LoggerFactory.getLogger(SkippedLogs.class);

  private final NodeId node;

  /**
   * The messages about skipped logs that were, or may have been, newer than the log of the
   * supported candidate. The messages are kept until the node stops.
   */
  private final Map<Replica, String> newer = new LinkedHashMap<>();

  /**
   * The messages about peers that did not report their logs. Each is kept until its peer returns,
   * because the peer itself then reports any loss of committed records.
   */
  private final Map<NodeId, String> unknown = new LinkedHashMap<>();

  private record Replica(String group, NodeId peer) {}

  SkippedLogs(NodeId node) {
    this.node = node;
  }

  /**
   * Compares a peer's log with that of a candidate which this node supports.
   *
   * @param chosen the candidate's last entry
   */
  synchronized void supported(String group, TermIndex chosen, NodeId peer, PeerLogs reports) {
    Optional<TermIndex> logEnd = reports.logEnd(peer);
    if (logEnd.isEmpty() && reports.hasCommits(peer)) {
      note(
          newer,
          new Replica(group, peer),
          "gave up any entries of "
              + group
              + " that only "
              + peer
              + " has beyond its commit point, because it did not report the end of its log");
    } else if (logEnd.isEmpty()) {
      note(
          unknown,
          peer,
          "voted without knowing the logs of " + peer + ", which did not report them in time");
    } else if (logEnd.get().compareTo(chosen) > 0) {
      note(
          newer,
          new Replica(group, peer),
          String.format(
              Locale.ROOT,
              "gave up the newest entries of %s on %s, which no node had reported as committed:"
                  + " that log ended at index %d of term %d, and the chosen one at index %d of term %d",
              group,
              peer,
              logEnd.get().getIndex(),
              logEnd.get().getTerm(),
              chosen.getIndex(),
              chosen.getTerm()));
    }
  }

  synchronized void returned(NodeId peer) {
    unknown.remove(peer);
  }

  synchronized String summary() {
    return Repairs.summarize(
        Stream.concat(newer.values().stream(), unknown.values().stream()).toList());
  }

  private <K> void note(Map<K, String> notes, K key, String text) {
    if (!text.equals(notes.put(key, text))) {
      LOG.warn("{}: {}", node, text);
    }
  }
}
