package io.rvi.raft.replica;

import io.rvi.raft.machine.FollowerProgress;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;

/**
 * Ranks a group's followers as candidates for one leadership transfer. Not thread-safe.
 *
 * <p>A follower is <i>caught up</i> when it has reached both the commit index and the applied index
 * that the leader had when the transfer began. A follower that lacks committed entries cannot win
 * the election, and Ratis rejects writes while that follower campaigns. A follower that has the
 * entries but has not applied them can win, but serves no requests until it has applied them. If
 * the group has followers and commits writes, at least one follower has the committed entries.
 */
final class Successors {
  private static final long UNKNOWN = -1;

  private final RaftServer.Division division;
  private final HandOver.Peers peers;
  private final long silenceMaxMs;
  private final long committedIndex;
  private final long appliedIndex;
  private final Set<RaftPeerId> tried = new HashSet<>();
  private final Map<RaftPeerId, CompletableFuture<Long>> asked = new HashMap<>();
  private final Map<RaftPeerId, Long> heard = new HashMap<>();
  private final List<RaftPeerId> followers;
  private final Map<RaftPeerId, CompletableFuture<Boolean>> serving = new HashMap<>();

  /**
   * A snapshot of a follower's progress.
   *
   * @param matchIndex the last index that the follower is known to have
   * @param appliedIndex the last index that the follower is known to have applied
   */
  record Candidate(RaftPeerId id, long matchIndex, long appliedIndex, boolean caughtUp) {}

  /**
   * Captures the current commit and applied indexes of a group that this node leads.
   *
   * @param silenceMaxMs a follower that has been silent for longer is not a candidate
   */
  Successors(RaftServer.Division division, HandOver.Peers peers, long silenceMaxMs) {
    this.division = division;
    this.peers = peers;
    this.silenceMaxMs = silenceMaxMs;
    this.committedIndex = division.getRaftLog().getLastCommittedIndex();
    this.appliedIndex = division.getInfo().getLastAppliedIndex();
    this.followers =
        FollowerProgress.of(division.getInfo()).stream()
            .filter(follower -> follower.silentMs() <= silenceMaxMs)
            .map(FollowerProgress::id)
            .toList();
  }

  /**
   * Whether a takeover is pending: no follower is serving as leader yet, but one may still do so.
   * Each call queries the followers again, except those whose previous query is pending or has
   * failed.
   */
  boolean isTakeOverPending() {
    boolean pending = false;
    for (RaftPeerId id : followers) {
      CompletableFuture<Boolean> answer =
          serving.computeIfAbsent(id, it -> peers.serves(it, division.getMemberId().getGroupId()));
      if (!answer.isDone()) {
        pending = true;
      } else if (!answer.isCompletedExceptionally()) {
        if (answer.join()) {
          return false;
        }
        serving.remove(id);
        pending = true;
      }
    }
    return pending;
  }

  /**
   * The best follower that has not been tried; empty if no follower is responsive. Once all have
   * been tried, all become eligible again.
   */
  Optional<Candidate> best() {
    List<Candidate> candidates = candidates();
    if (candidates.stream().allMatch(candidate -> tried.contains(candidate.id()))) {
      tried.clear();
    }
    return candidates.stream()
        .filter(candidate -> !tried.contains(candidate.id()))
        .max(
            Comparator.comparing(Candidate::caughtUp)
                .thenComparing(candidate -> candidate.matchIndex() >= committedIndex)
                .thenComparingLong(Candidate::appliedIndex)
                .thenComparingLong(Candidate::matchIndex));
  }

  /** The given follower; empty if it is unknown or unresponsive. */
  Optional<Candidate> of(RaftPeerId follower) {
    return candidates().stream().filter(candidate -> candidate.id().equals(follower)).findFirst();
  }

  /**
   * Whether some responsive voter has this node's whole log, and so could get this node's vote if
   * this node stepped down.
   */
  boolean anyVoterHasWholeLog() {
    try {
      long lastIndex = division.getRaftLog().getNextIndex() - 1;
      return candidates().stream()
          .anyMatch(candidate -> isVoter(candidate.id()) && candidate.matchIndex() >= lastIndex);
    } catch (IllegalStateException closed) {
      return false;
    }
  }

  /** Whether any follower of this node is a non-voter. Unresponsive followers count too. */
  boolean anyIsNoVoter() {
    return FollowerProgress.of(division.getInfo()).stream()
        .anyMatch(follower -> !isVoter(follower.id()));
  }

  private boolean isVoter(RaftPeerId id) {
    return division.getRaftConf().getCurrentPeers().stream()
        .anyMatch(peer -> peer.getId().equals(id));
  }

  /** Marks a follower as tried, so that {@link #best} moves on to the next. */
  void tried(Candidate candidate) {
    tried.add(candidate.id());
  }

  private List<Candidate> candidates() {
    return FollowerProgress.of(division.getInfo()).stream()
        .filter(follower -> follower.silentMs() <= silenceMaxMs)
        .map(follower -> candidate(follower.id(), follower.matchIndex()))
        .toList();
  }

  private Candidate candidate(RaftPeerId id, long matchIndex) {
    long itsApplied = appliedBy(id);
    boolean caughtUp = matchIndex >= committedIndex && itsApplied >= appliedIndex;
    return new Candidate(id, matchIndex, itsApplied, caughtUp);
  }

  /**
   * The applied index that a follower last reported. This method queries the follower again until
   * the follower reaches {@link #appliedIndex} or a query fails.
   */
  private long appliedBy(RaftPeerId id) {
    if (heard.getOrDefault(id, UNKNOWN) < appliedIndex) {
      CompletableFuture<Long> answer =
          asked.computeIfAbsent(id, it -> peers.applied(it, division.getMemberId().getGroupId()));
      if (answer.isDone() && !answer.isCompletedExceptionally()) {
        heard.put(id, answer.join());
        asked.remove(id);
      }
    }
    return heard.getOrDefault(id, UNKNOWN);
  }
}
