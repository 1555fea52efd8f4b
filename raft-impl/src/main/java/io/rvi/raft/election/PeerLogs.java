package io.rvi.raft.election;

import io.rvi.api.NodeId;
import io.rvi.raft.wire.Standing;
import io.rvi.raft.wire.Standing.Role;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;

/**
 * Stores the other nodes' reports about one group, and decides which candidates the local replica
 * may support.
 *
 * <p>If a peer has reported an entry as <b>committed</b>, any candidate that lacks the entry is
 * refused. The refusal stands even if the peer falls silent, and only a later report from that peer
 * can lift it. This rule never blocks a majority of intact replicas, because such a majority always
 * has a member with that entry.
 *
 * <p>A replica that was opened from disk may be an older copy of itself, and so may have forgotten
 * entries that it acknowledged and votes that it cast. The replica is <i>in doubt</i> until it has
 * caught up with a leader. Until then it compares each candidate's log with the log of every
 * responsive peer that could lead. A report need not be fresh, because anything that the replica
 * has forgotten had reached the peers before the replica was opened.
 *
 * <ul>
 *   <li>If a peer's log is merely <b>newer</b>, its extra entries may have been acknowledged, but
 *       usually they are uncommitted. The replica <i>defers</i> to that peer: it refuses the
 *       candidate for a limited time, which is long enough for a healthy peer to win. This timer
 *       pauses while the peer leads, and restarts whenever entries arrive.
 *   <li>If a peer's log is <b>unknown</b>, the replica waits a limited time for the peer's report.
 * </ul>
 *
 * <p>All nodes are asked, because an older copy may not know the current voters. Times are
 * monotonic. Thread-safe.
 */
final class PeerLogs {
  /**
   * How long a silent node is waited for. After that it counts as crashed, so that a majority can
   * still elect a leader.
   */
  static final Duration PATIENCE = Duration.ofSeconds(3);

  /**
   * How long to wait for a peer to open its log. The wait is limited because the peer's disk may
   * hang, or the peer may keep crashing.
   */
  static final Duration OPENING_MAX = Duration.ofSeconds(30);

  /** How long a report counts as evidence that its peer is running. */
  static final Duration FRESH = Duration.ofMillis(500);

  /**
   * The minimum time before the same {@code Arrival} may again restart the wait for silent nodes
   * and the wait for a peer with a newer log. Without this limit, a peer that keeps crashing would
   * extend both waits each time it returns.
   */
  static final Duration RENEWAL_INTERVAL = Duration.ofMinutes(1);

  /**
   * The minimum number of voting rounds for which the replica defers to a peer with a newer log,
   * even if this node has a long pause.
   */
  private static final int DEFERRED_ROUNDS_MIN = 4;

  private final Set<NodeId> peers;
  private final Map<NodeId, Report> reports = new TreeMap<>();

  /**
   * Each peer's commit point (the last entry that it knows to be committed), as last reported.
   * Unlike {@link #reports}, this map and {@link #logEnds} keep their entries when a peer falls
   * silent.
   */
  private final Map<NodeId, TermIndex> committed = new TreeMap<>();

  private final Map<NodeId, TermIndex> logEnds = new HashMap<>();

  /** The end of the local log at the last call of {@code review}. */
  private @Nullable TermIndex ownLast;

  /** The recorded arrivals. A peer's arrivals are removed when the peer falls silent. */
  private final Set<Arrival> present = new HashSet<>();

  /** When each arrival last restarted the waits. */
  private final Map<Arrival, Long> renewedNanos = new HashMap<>();

  /**
   * The peers that count as crashed, because a request to them failed after {@link #PATIENCE} had
   * elapsed.
   */
  private final Set<NodeId> crashed = new HashSet<>();

  /**
   * When each peer first reported that it is opening its log. A restart of the peer does not reset
   * this time.
   */
  private final Map<NodeId, Long> openingSinceNanos = new HashMap<>();

  private boolean inDoubt;

  /** When the wait for silent nodes began. It restarts whenever another replica appears. */
  private long waitingSinceNanos;

  /** How long this replica has refused candidates only because a peer has a newer log. */
  private long deferredNanos;

  private OptionalLong lastDeferredNanos = OptionalLong.empty();
  private boolean defers = true;

  /**
   * The state that this replica must catch up with, which is the first report received from the
   * newest leader. Later reports from that leader do not replace it, so that the replica can catch
   * up even under load.
   */
  private @Nullable Standing goal;

  /**
   * The event that a peer's replica has appeared, either still opening or fully open. The two
   * states count as separate events, because the peer starts its own waits only once its replica is
   * open.
   */
  private record Arrival(NodeId peer, boolean open) {}

  private record Report(Standing standing, long atNanos, boolean failedSince) {}

  /**
   * Why a candidate is not supported.
   *
   * @param term the term that the candidate must reach or exceed, or 0 if the objection is not
   *     about the term
   * @param text the cause and the remedy
   */
  record Objection(long term, String text) {}

  PeerLogs(Set<NodeId> peers, boolean inDoubt, long nowNanos) {
    this.peers = new TreeSet<>(peers);
    this.inDoubt = inDoubt;
    this.waitingSinceNanos = nowNanos;
  }

  synchronized boolean isInDoubt() {
    return inDoubt;
  }

  synchronized void heard(NodeId peer, Standing standing, long nowNanos) {
    reports.put(peer, new Report(standing, nowNanos, false));
    crashed.remove(peer);
    // Ignore an empty commit point from a peer that is still opening its log, because the peer may
    // not have read its commit point yet.
    if (standing.role() != Role.OPENING || !standing.committed().equals(Standing.NO_ENTRY)) {
      committed(peer, standing.committed());
    }
    if (standing.role() == Role.OPENING) {
      openingSinceNanos.putIfAbsent(peer, nowNanos);
    } else if (standing.last().compareTo(standing.committed()) >= 0) {
      logEnds.put(peer, standing.last()); // A closed replica reports only its commit point.
    }
    boolean hasReplica = standing.role() != Role.ABSENT && standing.role() != Role.PLANNED;
    if (hasReplica && !isStuckOpening(peer, standing, nowNanos)) {
      arrived(new Arrival(peer, standing.role() != Role.OPENING), nowNanos);
    }
    if (standing.role() == Role.LEADER && (goal == null || standing.term() > goal.term())) {
      goal = standing;
    }
  }

  /** Records a peer's commit point: the last entry that it holds and knows to be committed. */
  synchronized void committed(NodeId peer, TermIndex entry) {
    committed.put(peer, entry);
  }

  /**
   * Records a peer's vote request. The request serves as the peer's report if this node cannot
   * connect to that peer.
   */
  synchronized void campaigned(NodeId peer, TermIndex last, long nowNanos) {
    Report known = reports.get(peer);
    if (inDoubt && (known == null || known.failedSince())) {
      Standing voter = new Standing(Role.VOTER, last.getTerm(), last.getTerm(), last.getIndex());
      reports.put(peer, new Report(voter, nowNanos, true));
    }
    logEnds.put(peer, last);
  }

  /** Where a peer's log ended at its last report, however long ago that was. */
  synchronized Optional<TermIndex> logEnd(NodeId peer) {
    return Optional.ofNullable(logEnds.get(peer));
  }

  synchronized void contacted(NodeId peer, long nowNanos) {
    arrived(new Arrival(peer, true), nowNanos);
  }

  private void arrived(Arrival arrival, long nowNanos) {
    Long renewed = renewedNanos.get(arrival);
    if (present.add(arrival)
        && (renewed == null || nowNanos - renewed > RENEWAL_INTERVAL.toNanos())) {
      renewedNanos.put(arrival, nowNanos);
      waitingSinceNanos = nowNanos;
      crashed.clear();
      restartDeference();
    }
  }

  private void restartDeference() {
    deferredNanos = 0;
    lastDeferredNanos = OptionalLong.empty();
    defers = true;
  }

  /**
   * Handles the arrival of new entries. Restarts the timer for deferring to a newer log, and marks
   * the reports of peers with newer logs as fresh. On a slow link, such a peer can seem silent,
   * because its replies queue behind the entries that it sends.
   */
  private void entriesArrived(TermIndex last, long nowNanos) {
    restartDeference();
    reports.replaceAll(
        (peer, report) ->
            report.standing().last().compareTo(last) > 0
                ? new Report(report.standing(), nowNanos, report.failedSince())
                : report);
  }

  /**
   * Records that a request to a peer has failed. The peer's last report stays valid for {@link
   * #PATIENCE}.
   */
  synchronized void unanswered(NodeId peer, long nowNanos) {
    Report last = reports.get(peer);
    if (last != null && nowNanos - last.atNanos() > PATIENCE.toNanos()) {
      reports.remove(peer);
      present.removeIf(arrival -> arrival.peer().equals(peer));
    } else if (last != null) {
      reports.put(peer, new Report(last.standing(), last.atNanos(), true));
    }
    if (nowNanos - waitingSinceNanos > PATIENCE.toNanos()) {
      crashed.add(peer);
    }
  }

  /**
   * Clears the in-doubt state if the replica is the leader. Also clears it once the replica has
   * caught up with a leader, no peer's report is awaited, and no peer has reported a later term.
   *
   * @param own the state of the local replica
   */
  synchronized void review(Standing own, long nowNanos) {
    if (ownLast != null && !ownLast.equals(own.last())) {
      entriesArrived(own.last(), nowNanos);
    }
    ownLast = own.last();
    Standing leader = goal;
    boolean caughtUp =
        leader != null
            && own.lastTerm() == leader.term()
            && own.lastIndex() >= leader.lastIndex()
            && awaited(nowNanos).isEmpty()
            && reports.values().stream().allMatch(r -> r.standing().term() <= leader.term());
    inDoubt &= !caughtUp && own.role() != Role.LEADER;
  }

  /**
   * Checks a candidate, which may be the local replica, against the other nodes' logs.
   *
   * @param last the candidate's last entry
   * @param voters the voters according to the local log
   */
  synchronized Optional<Objection> toLog(TermIndex last, Set<NodeId> voters, long nowNanos) {
    Optional<NodeId> witness = witness(last);
    if (witness.isPresent()) {
      return objection(
          witness.get()
              + " has a newer log and must lead; check its status and its links to the other"
              + " replicas, and keep its data, because it holds acknowledged records that others lack"
              + (reports.containsKey(witness.get())
                  ? ""
                  : "; if it is gone for good, restart this node to give them up"));
    }
    if (!inDoubt) {
      return Optional.empty();
    }
    List<NodeId> awaited = awaited(nowNanos);
    if (!awaited.isEmpty()) {
      return objection(
          awaited + " may have a newer log; wait until they have started and opened it");
    }
    return ahead(last, voters)
        .filter(peer -> defers)
        .flatMap(peer -> objection(peer + " has a newer log and gets a few seconds to win; wait"));
  }

  private static Optional<Objection> objection(String text) {
    return Optional.of(new Objection(0, text));
  }

  /**
   * Counts a vote request towards the time limit for deferring to a newer log. The request counts
   * only if there is no other objection to the candidate, because only then has the peer with the
   * newer log had an equal chance to win.
   */
  synchronized void countDeference(
      TermIndex last, Set<NodeId> voters, long limitNanos, long nowNanos) {
    if (!inDoubt
        || !defers
        || ahead(last, voters).isEmpty()
        || witness(last).isPresent()
        || newerThan(last, (peer, standing) -> standing.role() == Role.LEADER).isPresent()
        || !awaited(nowNanos).isEmpty()
        || peersMayAwaitAnOpening(nowNanos)) {
      return;
    }
    long gapNanos = nowNanos - lastDeferredNanos.orElse(nowNanos);
    deferredNanos += Math.min(gapNanos, limitNanos / DEFERRED_ROUNDS_MIN);
    lastDeferredNanos = OptionalLong.of(nowNanos);
    defers = deferredNanos < limitNanos;
  }

  /**
   * Whether other peers may still be waiting for a replica that is stuck opening its log. A peer
   * that started later than this replica also stops waiting later.
   */
  private boolean peersMayAwaitAnOpening(long nowNanos) {
    return nowNanos - waitingSinceNanos < OPENING_MAX.toNanos()
        && !having(List.copyOf(peers), Set.of(Role.OPENING)).isEmpty();
  }

  /** Finds a peer that could lead and whose log is newer than a log that ends at {@code last}. */
  private Optional<NodeId> ahead(TermIndex last, Set<NodeId> voters) {
    return newerThan(last, (peer, standing) -> couldLead(standing, voters.contains(peer)));
  }

  /** Finds a peer whose commit point is later than {@code last}. */
  private Optional<NodeId> witness(TermIndex last) {
    return committed.entrySet().stream()
        .filter(peer -> peer.getValue().compareTo(last) > 0)
        .map(Map.Entry::getKey)
        .findFirst();
  }

  /**
   * Finds a peer whose log proves that a sole voter's log, which ends at {@code last}, is an older
   * copy. A peer that was added as the second voter is proof only if its log ends in a later term.
   * Within the same term, that peer may simply have entries that the sole voter sent but never
   * flushed. Such entries cannot be from a later term, because a leader changes the voters only
   * after a commit in its own term.
   */
  synchronized Optional<NodeId> supersedingSoleVoter(TermIndex last) {
    return newerThan(
            last,
            (peer, standing) ->
                standing.role() == Role.SECOND_VOTER
                    ? standing.lastTerm() > last.getTerm()
                    : couldLead(standing, true))
        .or(() -> witness(last));
  }

  /**
   * Whether all the given peers have responded recently, one of them is the leader, and the others
   * are in-sync voters.
   */
  synchronized boolean areHealthy(List<NodeId> nodes, long nowNanos) {
    Standing leader = goal;
    if (leader == null) {
      return false;
    }
    List<Role> roles =
        nodes.stream()
            .flatMap(node -> Optional.ofNullable(reports.get(node)).stream())
            .filter(
                report -> !report.failedSince() && nowNanos - report.atNanos() <= FRESH.toNanos())
            .map(Report::standing)
            .filter(
                peer -> peer.term() == leader.term() && peer.last().compareTo(leader.last()) >= 0)
            .map(Standing::role)
            .filter(role -> role == Role.LEADER || role == Role.VOTER)
            .toList();
    return roles.size() == nodes.size() && roles.contains(Role.LEADER);
  }

  /**
   * Finds a peer that satisfies {@code counts} and whose log is newer than a log that ends at
   * {@code last}.
   */
  private Optional<NodeId> newerThan(TermIndex last, BiPredicate<NodeId, Standing> counts) {
    return reports.entrySet().stream()
        .filter(peer -> counts.test(peer.getKey(), peer.getValue().standing()))
        .filter(peer -> peer.getValue().standing().last().compareTo(last) > 0)
        .map(Map.Entry::getKey)
        .findFirst();
  }

  /**
   * Checks the term of an election. While the replica is in doubt, returns an objection if the
   * peers' reports show that the term has passed or has already had a leader.
   */
  synchronized Optional<Objection> toTerm(long term) {
    return reports.values().stream()
        .map(Report::standing)
        .filter(
            peer ->
                inDoubt
                    && (peer.term() > term || (peer.term() == term && peer.role() == Role.LEADER)))
        .map(Standing::term)
        .findFirst()
        .or(
            () ->
                logEnds.values().stream()
                    .map(TermIndex::getTerm)
                    .filter(led -> inDoubt && led >= term)
                    .findFirst())
        .map(known -> new Objection(known, "term " + term + " is over"));
  }

  /**
   * Whether a new term may repeat one that this replica has forgotten. That is possible while the
   * replica is in doubt, knows no leader, and has not learned where some voter's log ends.
   */
  synchronized boolean mayReuseATerm(Set<NodeId> voters) {
    return inDoubt
        && goal == null
        && peers.stream().filter(voters::contains).anyMatch(peer -> !logEnds.containsKey(peer));
  }

  /** Whether a peer has reported a commit, and so has been running with its data. */
  synchronized boolean hasCommits(NodeId peer) {
    return committed.getOrDefault(peer, Standing.NO_ENTRY).getIndex() >= 0;
  }

  /**
   * Explains why the given voters, which include the local replica, have no leader, and gives the
   * remedy.
   *
   * @param previous the voters before an unfinished change, of which an election also needs a
   *     majority; empty if no change is in progress
   */
  synchronized String explain(
      TermIndex last, Set<NodeId> voters, Set<NodeId> previous, long nowNanos) {
    List<String> shortages = new ArrayList<>();
    shortage(voters, voters).ifPresent(text -> shortages.add("the voters " + text));
    if (!previous.isEmpty()) {
      shortage(previous, voters)
          .ifPresent(
              text ->
                  shortages.add("a voter change is unfinished, and the previous voters " + text));
    }
    if (!shortages.isEmpty()) {
      return String.join("; ", shortages);
    }
    return toLog(last, voters, nowNanos)
        .map(Objection::text)
        .orElse(
            "a majority responds but elects nobody; check their links and disks, or raise failureDetection");
  }

  /**
   * Says why no majority of {@code nodes} can vote. The result is empty if one can.
   *
   * @param nodes the current voters or the previous ones
   * @param voters the current voters
   */
  private Optional<String> shortage(Set<NodeId> nodes, Set<NodeId> voters) {
    List<NodeId> others = peers.stream().filter(nodes::contains).toList();
    List<NodeId> silent = others.stream().filter(peer -> !reports.containsKey(peer)).toList();
    // A replica that is being removed reports itself as a non-voter, but still votes.
    List<NodeId> leaving =
        having(others, Set.of(Role.NON_VOTER)).stream()
            .filter(peer -> !voters.contains(peer))
            .toList();
    List<NodeId> without =
        having(others, Set.of(Role.ABSENT, Role.NON_VOTER)).stream()
            .filter(peer -> !leaving.contains(peer))
            .toList();
    List<NodeId> opening = having(others, Set.of(Role.PLANNED, Role.OPENING));
    if (2 * (nodes.size() - silent.size() - without.size() - opening.size()) > nodes.size()) {
      return Optional.empty();
    }
    List<String> causes = new ArrayList<>();
    if (!silent.isEmpty()) {
      causes.add("no response from " + silent + " (start them, or repair the links)");
    }
    if (!opening.isEmpty()) {
      causes.add("the replicas on " + opening + " are not open yet (wait, or check their disks)");
    }
    if (!without.isEmpty()) {
      causes.add(
          "no voting replica on " + without + " (see their status; restore lost data directories)");
    }
    return Optional.of(new TreeSet<>(nodes) + " lack a majority: " + String.join(", and ", causes));
  }

  private List<NodeId> having(List<NodeId> nodes, Set<Role> roles) {
    return nodes.stream()
        .filter(
            node -> {
              Report report = reports.get(node);
              return report != null && roles.contains(report.standing().role());
            })
        .toList();
  }

  /**
   * Whether a peer could be elected. Deferring to a replica that cannot be elected would leave the
   * group without a leader.
   */
  private static boolean couldLead(Standing standing, boolean isKnownVoter) {
    return switch (standing.role()) {
      case ABSENT, PLANNED, OPENING, NON_VOTER -> false;
      case SECOND_VOTER, JOINT_VOTER -> isKnownVoter;
      case VOTER, LEADER -> true;
    };
  }

  /**
   * Returns the peers whose logs are unknown and that the replica is still waiting for. Elapsed
   * time alone does not end the wait for a silent peer. A request to the peer must also have
   * failed, because this node may have stalled and never asked it.
   */
  synchronized List<NodeId> awaited(long nowNanos) {
    return peers.stream()
        .filter(
            peer -> {
              Report report = reports.get(peer);
              return report == null
                  ? !crashed.contains(peer)
                  : report.standing().role() == Role.OPENING
                      && !isStuckOpening(peer, report.standing(), nowNanos);
            })
        .toList();
  }

  private boolean isStuckOpening(NodeId peer, Standing standing, long nowNanos) {
    return standing.role() == Role.OPENING
        && nowNanos - openingSinceNanos.getOrDefault(peer, nowNanos) > OPENING_MAX.toNanos();
  }
}
