package io.rvi.isr.protocol.replica;

import io.rvi.api.Flush;
import io.rvi.api.NodeId;
import io.rvi.isr.protocol.CommonPrefix;
import io.rvi.isr.protocol.Effects;
import io.rvi.isr.protocol.FetchRequest;
import io.rvi.isr.protocol.HighWatermark;
import io.rvi.isr.protocol.Member;
import io.rvi.isr.protocol.Metadata;
import io.rvi.isr.protocol.Nonce;
import io.rvi.isr.protocol.OffsetAndEpoch;
import io.rvi.isr.protocol.PartitionState;
import io.rvi.isr.protocol.ReplicaConfig;
import io.rvi.isr.protocol.ReplicaEffect;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The phase in which an elected replica compares its log with the other replicas' logs before it
 * leads (R21). Logs are ranked by their last epoch, and then by their end offset. A replica is
 * <em>electable</em> if it is in the ISR or among the eligible leader replicas.
 *
 * <p>A restarted replica cannot tell from its own disk whether its log is complete or an outdated
 * copy. A log that lacks committed records either lacks the stored {@link CommonPrefix} or ranks
 * below the log of every intact electable replica. One intact electable replica is therefore enough
 * to expose the loss. The other replicas report their log ends in their fetches. Those log ends do
 * not change during the comparison: a follower that fetches in this epoch accepts no more records
 * from earlier leaders, and does not truncate while its fetches are refused.
 *
 * <p>Timeouts end the wait for replicas that are absent or cannot be fetched from. However, even
 * after a timeout, a log is never chosen if it lacks a record that any node has reported as
 * committed (R26), apart from the reports that {@code reports()} leaves out. Nodes report their
 * commit points through ZooKeeper and in answer to probes; see {@code KnownCommits}.
 *
 * <p>The first comparison after a restart that enabled unclean elections is a <em>recovery</em>
 * (R27). It finds the prefix still stored, and erases it in the write that names the chosen
 * replica. Every electable log may be an old copy then, so a recovery treats all replicas alike.
 * Later comparisons must not do so: without the prefix, they cannot tell a newer log from one that
 * ends in uncommitted records of a skipped epoch (see {@link PrefixRule}).
 *
 * <p>Nothing is stored until the outcome is known, so the comparison simply starts again after
 * another restart or election.
 */
final class LogComparison {
  static final Comparator<OffsetAndEpoch> COMPLETENESS =
      Comparator.comparingLong(OffsetAndEpoch::epoch).thenComparingLong(OffsetAndEpoch::offset);

  /**
   * A running replica counts as cut off once it has been silent for this multiple of {@code
   * lagTimeMaxMs}.
   */
  private static final int CUT_OFF_LAG_LIMITS = 4;

  private final ReplicaLog log;
  private final ReplicaConfig config;
  private final PartitionState state;
  private final @Nullable CommonPrefix prefix;
  // The stored prefix if this comparison is a recovery, and null otherwise. A recovery prefers the
  // logs that hold this prefix, but does not insist on it.
  private final @Nullable CommonPrefix toErase;
  private final boolean incomplete;
  private final Map<NodeId, FetchRequest> fetches = new TreeMap<>();
  private final Set<NodeId> appeared = new HashSet<>();
  private final Set<Member> unreachable;
  private final StateWriter writer;
  private final KnownCommits commits;
  private Metadata metadata;
  private long probeAtMs;

  // The last time that another replica appeared, either by registering or by fetching. All timeouts
  // are measured from this time. They therefore exclude the period in which too few replicas were
  // present to commit an append anyway. They also do not expire just before an intact replica that
  // has appeared is able to fetch.
  private long changedMs;

  // The replica chosen to lead the next epoch. Once a successor is chosen, the local replica never
  // leads the current epoch, because ZooKeeper may apply the handover even if the response is lost.
  private @Nullable Member successor;

  // The prefix to store with the successor.
  private @Nullable CommonPrefix successorPrefix;

  LogComparison(
      ReplicaLog log,
      ReplicaConfig config,
      Metadata metadata,
      Set<Member> unreachable,
      KnownCommits commits,
      long nowMs) {
    this.unreachable = unreachable;
    this.log = log;
    this.commits = commits;
    commits.beginProbing();
    probeAtMs = nowMs + config.times().fetchBackoffMs();
    this.config = config;
    this.metadata = metadata;
    state = metadata.current().state();
    prefix = PrefixRule.appliesTo(config) ? state.prefix() : null;
    boolean mayRecover = config.uncleanElection() && log.isInDoubt() && state.restored() == null;
    toErase = mayRecover ? state.prefix() : null;
    incomplete = prefix != null && !log.holds(prefix);
    writer = new StateWriter(config);
    metadata.live().forEach(member -> appeared.add(member.node()));
    changedMs = nowMs;
  }

  /**
   * Whether the elected replica must compare logs before it leads. A comparison is needed if the
   * replica's log or the state in ZooKeeper may be out of date, or if the election may have been
   * unclean. An unclean election lists the other candidates as eligible, so a non-empty eligible
   * list may indicate such an election.
   */
  boolean isNeeded() {
    boolean inDoubt = log.isInDoubt() || lacksCommitted() || mayBeUnclean();
    return state.restored() != null || (inDoubt && !config.truncation().cutsToHighWatermark());
  }

  private boolean mayBeUnclean() {
    return config.uncleanElection() && !state.elr().isEmpty();
  }

  /** Applies a newer list of the running replicas. */
  void running(List<Member> live, long nowMs) {
    // Each node counts only once, so that a node that keeps restarting cannot prolong the wait
    // forever.
    if (appeared.addAll(live.stream().map(Member::node).toList())) {
      changedMs = nowMs;
    }
    metadata = metadata.withLive(live);
  }

  void fetched(FetchRequest fetch, long nowMs) {
    Member from = fetch.follower();
    FetchRequest known = fetches.get(from.node());
    boolean current =
        fetch.topicId().equals(state.topicId())
            && fetch.leaderEpoch() == state.leaderEpoch()
            && metadata.replicas().contains(from.node())
            && (known == null || known.follower().incarnation() <= from.incarnation());
    // A handover can add a non-electable replica to the ISR. With fsync enabled, that replica's log
    // must be durable first.
    boolean flushed = config.flush() == Flush.NONE || fetch.durableOffset() == fetch.fetchOffset();
    if (current && (flushed || state.isElectable(from))) {
      changedMs = known == null ? nowMs : changedMs;
      fetches.put(from.node(), fetch);
      commits.logEndsAt(from.node(), end(fetch));
    }
  }

  /**
   * Restarts the wait if no other replica has confirmed this log yet. Called when evidence may be
   * delayed: records from an earlier leader are still arriving, or the reports in ZooKeeper cannot
   * be read.
   */
  void keepWaiting(long nowMs) {
    changedMs = awaited().isEmpty() ? changedMs : nowMs;
  }

  void answered(ReplicaEvent.ProposalAnswered answer, long nowMs) {
    writer.answered(answer, nowMs);
  }

  /**
   * Returns what the comparison is waiting for, or null if leadership is being handed to a
   * successor.
   */
  @Nullable Obstacle obstacle() {
    if (successor != null) {
      return null;
    }
    if (state.restored() != null && !silent().isEmpty()) {
      return new Obstacle(Obstacle.Kind.RESTORED_STATE, silent());
    }
    if (!incomplete && lacksCommitted()) {
      Map<NodeId, OffsetAndEpoch> missing = reports();
      missing.values().removeIf(log::holds);
      return new Obstacle(Obstacle.Kind.COMMITTED_ELSEWHERE, List.copyOf(missing.keySet()));
    }
    Obstacle.Kind kind = incomplete ? Obstacle.Kind.INCOMPLETE_LOG : Obstacle.Kind.UNCONFIRMED_LOG;
    return new Obstacle(kind, silent());
  }

  /**
   * Advances the comparison after each batch of events. Returns the metadata for the new leader
   * once this replica may lead, and null otherwise.
   */
  @Nullable Metadata settle(long nowMs, boolean connected, Effects out) {
    if (!connected) {
      keepWaiting(nowMs);
    }
    Member self = state.leaderMember();
    if (successor == null) {
      Member chosen = isComplete(nowMs) ? mostComplete() : null;
      if (chosen != null && isFitToLead(chosen)) {
        report(chosen, out);
      }
      // A recovery leaves the log in doubt, so that it starts again if its write is not applied.
      if (self.equals(chosen) && toErase == null) {
        log.setInDoubt(false);
        if (state.restored() == null) {
          return metadata.withLive(fetches.values().stream().map(FetchRequest::follower).toList());
        }
      }
      successor = chosen == null ? beyondCut(nowMs) : chosen;
      // A recovery that has chosen no log passes to the successor.
      successorPrefix = chosen == null && toErase != null ? toErase : prefix;
    }
    Member next = successor;
    if (next != null) {
      writer.propose(
          state.leader() + ".e" + state.leaderEpoch(),
          metadata.current(),
          nonce -> next.equals(self) ? recovered(nonce) : ledBy(next, nonce),
          nowMs,
          out);
    } else if (nowMs >= probeAtMs) {
      probe(nowMs, out);
    }
    return null;
  }

  private void probe(long nowMs, Effects out) {
    probeAtMs = nowMs + config.times().fetchWaitMaxMs();
    int partition = metadata.partition().partition();
    for (NodeId node : silent()) {
      out.add(new ReplicaEffect.SendFetch(node, FetchRequest.probe(state, partition, node)));
    }
  }

  /**
   * Returns the commit points that the other replicas have reported, leaving out the reports that
   * this comparison may ignore.
   */
  private Map<NodeId, OffsetAndEpoch> reports() {
    boolean binding = PrefixRule.appliesTo(config) && state.restored() == null;
    Map<NodeId, OffsetAndEpoch> reports = commits.of(binding ? metadata.replicas() : List.of());
    reports.remove(state.leader());
    // Drop a node's report if its fetch shows that the node no longer has the reported records.
    fetches.forEach(
        (node, fetch) ->
            reports.computeIfPresent(
                node, (same, report) -> reaches(fetch, report) ? report : null));
    // Ignore reports from earlier epochs, because a later leader has kept all surviving records of
    // those epochs. Any record that this later leader did not keep was deliberately discarded, and
    // a replica that still has such a record halts.
    long firstEpoch = Math.max(log.lastEpoch(), prefix == null ? 0 : prefix.leaderEpoch());
    reports.values().removeIf(report -> report.epoch() < firstEpoch);
    // Before an unclean election can discard records, a write erases the stored prefix. Until a new
    // prefix is stored, only the electable replicas are known to have taken part in that election,
    // so only their reports count.
    if (prefix == null) {
      reports.keySet().retainAll(state.electable().map(Member::node).toList());
    }
    return reports;
  }

  /**
   * Returns the newest reported commit point. It covers the records of all other reports, except
   * for records that were deliberately discarded before the newest report was made.
   */
  private OffsetAndEpoch committed() {
    return reports().values().stream().reduce(commits.own(), BinaryOperator.maxBy(COMPLETENESS));
  }

  private boolean lacksCommitted() {
    return incomplete || !log.holds(committed());
  }

  private static boolean reaches(FetchRequest fetch, OffsetAndEpoch position) {
    return COMPLETENESS.compare(end(fetch), position) >= 0;
  }

  /**
   * Whether the partition can resume from the chosen replica's log. If not, that replica is only
   * the next one to check its own log, and nothing has been given up.
   */
  private boolean isFitToLead(Member chosen) {
    FetchRequest fetch = fetches.get(chosen.node());
    return fetch == null || isCandidate(fetch); // Only the local replica has not fetched.
  }

  private void report(Member chosen, Effects out) {
    List<NodeId> missed = mayBeUnclean() || awaitsProbes() ? silent() : awaited();
    out.add(new ReplicaEffect.LogsCompared(ends(), chosen.node(), missed));
  }

  private boolean isComplete(long nowMs) {
    ReplicaConfig.Times times = config.times();
    boolean waited = nowMs - changedMs >= times.recoveryWaitMs();
    if (state.restored() != null) {
      boolean durable = log.counted() == log.logEnd();
      return durable && (silent().isEmpty() || (waited && config.uncleanElection()));
    }
    if (!awaited().isEmpty()) {
      // A recovery also awaits others once an electable replica has fetched, but not for good.
      return waited && (isWritable() || electableFetches().findAny().isPresent());
    }
    // A fetch from a replica that is not listed as running shows that the list may be out of date.
    boolean listIsCurrent =
        silent().isEmpty()
            || nowMs - changedMs >= times.lagTimeMaxMs()
            || fetches.values().stream().allMatch(one -> metadata.live().contains(one.follower()));
    // A replica that has lost only its ZooKeeper connection is not listed as running, but may know
    // of more committed records than all the others.
    boolean probed = !awaitsProbes() || nowMs - changedMs >= times.lagTimeMaxMs();
    // With unclean elections enabled, no report protects the records of a running replica that the
    // list omits. A controller with such a list may even have replaced the replica that a recovery
    // chose.
    boolean runningIsSilent =
        metadata.live().stream().anyMatch(this::isSilent)
            || (config.uncleanElection() && commits.anyAnswers(silent()));
    return waited || (probed && listIsCurrent && !runningIsSilent);
  }

  /**
   * Returns the replicas whose fetches the comparison is still waiting for. The list is empty once
   * any electable replica has fetched, or if this replica's log is not suspected of being
   * incomplete. Replicas that are not electable are listed too, because they may have records that
   * the only electable replica has lost. In a recovery, an electable replica confirms nothing,
   * because its log may be an old copy too.
   */
  private List<NodeId> awaited() {
    boolean confirmed =
        (!log.isInDoubt() && !incomplete)
            || (toErase == null && electableFetches().findAny().isPresent());
    return confirmed ? List.of() : silent();
  }

  private boolean awaitsProbes() {
    return log.isInDoubt() && !commits.hasProbed(silent());
  }

  private List<NodeId> silent() {
    return metadata.replicas().stream().filter(this::isSilent).toList();
  }

  private boolean isSilent(Member member) {
    return isSilent(member.node());
  }

  private boolean isSilent(NodeId node) {
    return !node.equals(state.leader()) && !fetches.containsKey(node);
  }

  private boolean isWritable() {
    return fetches.size() + 1 >= required();
  }

  private int required() {
    return HighWatermark.required(config.minInsyncReplicas(), metadata.replicas().size());
  }

  private Stream<FetchRequest> electableFetches() {
    return fetches.values().stream().filter(fetch -> state.isElectable(fetch.follower()));
  }

  /** The replica that should lead, or null if none is known to have every committed record. */
  private @Nullable Member mostComplete() {
    if (state.restored() != null) {
      return incomplete ? null : state.leaderMember(); // A fetch means its sender accepts this log.
    }
    Member witness = electableFetches().map(FetchRequest::follower).findFirst().orElse(null);
    if (incomplete && witness == null && state.electable().count() > 1) {
      return null; // An absent electable replica may be ahead of all that have fetched.
    }
    Member self = lacksCommitted() ? null : state.leaderMember();
    return fetches.values().stream()
        .filter(this::isCandidate)
        .filter(fetch -> !isPassedOver(fetch))
        .max(
            Comparator.comparing((FetchRequest fetch) -> rank(end(fetch)), COMPLETENESS)
                .thenComparing(fetch -> state.isElectable(fetch.follower())))
        .map(FetchRequest::follower)
        // If this log is incomplete and no other log is provably complete, hand leadership to an
        // electable replica that has fetched. That replica checks its own log once it is elected.
        .orElse(incomplete ? witness : self);
  }

  private boolean isCandidate(FetchRequest fetch) {
    return isMoreComplete(fetch) && reaches(fetch, committed()) && !mayHoldGivenUp(fetch);
  }

  /**
   * Whether to disregard the longer log of a replica that is not electable. The log is disregarded
   * if an unclean election may have discarded its extra records, and the local replica does not
   * need them. If the other replica became leader, it would report those records as committed again
   * while it had the only copy. If it then crashed, all remaining replicas would be blocked.
   *
   * <p>The longer log is not disregarded if no prefix is stored and the local replica is the only
   * electable one, because no other log could then reveal that the local log has lost records.
   */
  private boolean mayHoldGivenUp(FetchRequest fetch) {
    if (!PrefixRule.appliesTo(config) || state.isElectable(fetch.follower()) || lacksCommitted()) {
      return false;
    }
    return prefix == null
        ? state.electable().count() > 1
        : fetch.lastFetchedEpoch() < prefix.leaderEpoch();
  }

  /**
   * Whether to disregard a more complete log because it cannot be fetched. This is allowed only if
   * this replica or a reachable electable replica has all records that are known to be committed,
   * because those records must never be discarded.
   */
  private boolean isPassedOver(FetchRequest fetch) {
    return unreachable.contains(fetch.follower())
        && (!lacksCommitted()
            || electableFetches()
                .anyMatch(other -> !unreachable.contains(other.follower()) && isCandidate(other)));
  }

  /**
   * Whether the sender of a fetch has a more complete log than this replica. Without a stored
   * prefix, a sender that is not electable qualifies only if its log provably extends the most
   * complete log among the electable replicas.
   */
  private boolean isMoreComplete(FetchRequest fetch) {
    boolean higher = COMPLETENESS.compare(rank(end(fetch)), rank(ownEnd())) > 0;
    if (prefix != null) {
      return prefix.isProvenBy(end(fetch)) && (higher || incomplete);
    }
    if (toErase != null) {
      boolean proven = toErase.isProvenBy(end(fetch));
      if (log.holds(toErase)) {
        return proven && higher;
      }
      return proven
          || (higher
              && fetches.values().stream().map(LogComparison::end).noneMatch(toErase::isProvenBy));
    }
    if (state.isElectable(fetch.follower())) {
      return higher;
    }
    OffsetAndEpoch trusted =
        electableFetches()
            .map(LogComparison::end)
            .reduce(ownEnd(), BinaryOperator.maxBy(COMPLETENESS));
    return fetch.fetchOffset() > trusted.offset()
        && (trusted.offset() == 0 || fetch.lastFetchedEpoch() == trusted.epoch());
  }

  /** In a recovery, an epoch that is known to have committed nothing gives a log no advantage. */
  private OffsetAndEpoch rank(OffsetAndEpoch end) {
    return toErase != null && toErase.skips(end.epoch())
        ? new OffsetAndEpoch(end.offset(), toErase.lastEpoch())
        : end;
  }

  /**
   * Removes the replicas that a recovery has rejected although their logs end in a later epoch than
   * the chosen one. If they stayed electable, the next comparison, which has no prefix to go by,
   * would prefer them.
   */
  private List<Member> withoutRejected(List<Member> members, NodeId chosen) {
    if (toErase == null || successorPrefix != null) {
      return members;
    }
    Map<NodeId, OffsetAndEpoch> ends = ends();
    OffsetAndEpoch kept = Objects.requireNonNull(ends.get(chosen));
    return members.stream()
        .filter(member -> ends.getOrDefault(member.node(), kept).epoch() <= kept.epoch())
        .toList();
  }

  private Map<NodeId, OffsetAndEpoch> ends() {
    Map<NodeId, OffsetAndEpoch> ends = new TreeMap<>(Map.of(state.leader(), ownEnd()));
    fetches.forEach((node, fetch) -> ends.put(node, end(fetch)));
    return ends;
  }

  /**
   * Returns a running electable replica to hand leadership to, or null if no handover is due (R25).
   * A handover is due if this replica is cut off from replicas that it needs in order to serve, and
   * those replicas are numerous enough to serve without it. If this replica lacks committed
   * records, one cut-off replica is enough, because that replica may be able to reach the followers
   * that have fetched from this one.
   */
  private @Nullable Member beyondCut(long nowMs) {
    boolean stuck =
        (lacksCommitted() || !isWritable())
            && nowMs - changedMs >= CUT_OFF_LAG_LIMITS * config.times().lagTimeMaxMs();
    List<Member> beyond = metadata.live().stream().filter(this::isSilent).toList();
    return stuck && (lacksCommitted() || beyond.size() >= required())
        ? beyond.stream().filter(state::isElectable).findFirst().orElse(null)
        : null;
  }

  private OffsetAndEpoch ownEnd() {
    return new OffsetAndEpoch(log.logEnd(), log.lastEpoch());
  }

  private static OffsetAndEpoch end(FetchRequest fetch) {
    return new OffsetAndEpoch(fetch.fetchOffset(), fetch.lastFetchedEpoch());
  }

  /**
   * Returns the partition state in which this replica leads the next epoch. After ZooKeeper was
   * restored, the state stores this replica's whole log as the common prefix. Otherwise it only
   * erases the prefix.
   */
  private PartitionState recovered(Nonce nonce) {
    if (toErase != null) {
      return successorState(state.leader(), state.isr(), state.elr(), nonce, null);
    }
    long epoch = state.leaderEpoch() + 1;
    CommonPrefix whole = new PrefixRule(log, config, epoch).next(state, log.logEnd());
    return successorState(state.leader(), state.isr(), List.of(), nonce, whole);
  }

  /**
   * Returns the partition state that hands leadership to {@code next}. This replica leaves the ISR,
   * so that the controller does not move leadership straight back. This replica normally stays
   * eligible, in case the successor has lost its disk in the meantime. It does not stay eligible if
   * both logs may be incomplete, because the two replicas would then hand leadership back and forth
   * forever.
   */
  private PartitionState ledBy(Member next, Nonce nonce) {
    List<Member> isr = new ArrayList<>(state.isr());
    List<Member> elr = new ArrayList<>(state.elr());
    isr.removeIf(member -> member.node().equals(next.node()));
    elr.removeIf(member -> member.node().equals(next.node()));
    isr.remove(state.leaderMember());
    isr.add(next);
    FetchRequest proof = fetches.get(next.node());
    if (!incomplete || (proof != null && isMoreComplete(proof))) {
      elr.add(state.leaderMember());
    }
    return successorState(next.node(), isr, elr, nonce, successorPrefix);
  }

  private PartitionState successorState(
      NodeId leader, List<Member> isr, List<Member> elr, Nonce nonce, @Nullable CommonPrefix held) {
    return new PartitionState(
        state.topicId(),
        leader,
        state.leaderEpoch() + 1,
        withoutRejected(isr, leader),
        withoutRejected(elr, leader),
        state.controllerEpoch(),
        nonce,
        state.placement(),
        held,
        null);
  }
}
