package io.rvi.isr.protocol;

import io.rvi.api.Flush;
import io.rvi.api.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The phase in which an elected replica compares its log with the other replicas' logs before it
 * leads (R21).
 *
 * <p>A restarted replica cannot tell from its own log whether the log has lost its tail. If the
 * replica lost committed records, its log is a strict prefix of the log of every intact electable
 * replica. One such replica is therefore enough to expose the loss. The other replicas report their
 * log ends in their fetches. Those log ends do not change during the comparison: a follower that
 * fetches in this epoch accepts no more records from earlier leaders, and does not truncate while
 * its fetches are refused.
 *
 * <p>Nothing is stored until the outcome is known, so another restart or election simply compares
 * again.
 */
final class LogComparison {
  private static final Comparator<OffsetAndEpoch> COMPLETENESS =
      Comparator.comparingLong(OffsetAndEpoch::epoch).thenComparingLong(OffsetAndEpoch::offset);

  private final ReplicaLog log;
  private final ReplicaConfig config;
  private final Metadata metadata;
  private final PartitionState state;
  private final Map<NodeId, FetchRequest> fetches = new TreeMap<>();
  private final long beganMs;
  // The time at which enough replicas had fetched to meet min.insync.replicas. Until then the
  // partition could not accept appends anyway, so waiting delays none.
  private long writableSinceMs;

  // The replica chosen to take over. Once it is chosen, this replica never leads the epoch, because
  // ZooKeeper may apply the handover even if the response is lost.
  private @Nullable Member successor;
  private @Nullable Nonce inFlight;
  private long attempts;
  private long retryAtMs = Long.MIN_VALUE;

  LogComparison(ReplicaLog log, ReplicaConfig config, Metadata metadata, long nowMs) {
    this.log = log;
    this.config = config;
    this.metadata = metadata;
    state = metadata.current().state();
    beganMs = nowMs;
    writableSinceMs = nowMs;
  }

  /**
   * Whether the elected replica must compare logs, because its log may have lost its tail or the
   * election may have been unclean. An unclean election lists the other candidates as eligible.
   */
  static boolean isNeeded(ReplicaLog log, ReplicaConfig config, PartitionState state) {
    boolean inDoubt = log.isInDoubt() || (config.uncleanElection() && !state.elr().isEmpty());
    return inDoubt && !config.truncation().cutsToHighWatermark();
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
      if (!isWritable()) {
        writableSinceMs = nowMs;
      }
      fetches.put(from.node(), fetch);
    }
  }

  void answered(ReplicaEvent.ProposalAnswered answer, long nowMs) {
    // Any other outcome means that a later epoch is stored. The metadata for that epoch will end
    // this comparison.
    if (answer.nonce().equals(inFlight) && answer.outcome() instanceof WriteOutcome.Unknown) {
      inFlight = null;
      retryAtMs = nowMs + config.times().proposalRetryMs();
    }
  }

  /** Ends a turn; returns the metadata to lead with once this replica may lead. */
  @Nullable Metadata settle(long nowMs, Effects out) {
    if (successor == null) {
      if (!isComplete(nowMs)) {
        return null;
      }
      FetchRequest best =
          fetches.values().stream()
              .filter(this::isMoreComplete)
              .max(Comparator.comparing(LogComparison::end, COMPLETENESS))
              .orElse(null);
      Map<NodeId, OffsetAndEpoch> ends = new TreeMap<>(Map.of(state.leader(), ownEnd()));
      fetches.forEach((node, fetch) -> ends.put(node, end(fetch)));
      NodeId chosen = best == null ? state.leader() : best.follower().node();
      out.add(new ReplicaEffect.LogsCompared(ends, chosen, awaited()));
      if (best == null) {
        log.setInDoubt(false);
        return metadata.withLive(fetches.values().stream().map(FetchRequest::follower).toList());
      }
      successor = best.follower();
    }
    if (inFlight == null && nowMs >= retryAtMs) {
      inFlight = new Nonce(state.leader() + ".e" + state.leaderEpoch(), ++attempts);
      out.add(
          new ReplicaEffect.ProposeIsr(metadata.current().version(), ledBy(successor, inFlight)));
    }
    return null;
  }

  private boolean isComplete(long nowMs) {
    ReplicaConfig.Times times = config.times();
    if (!awaited().isEmpty()) {
      return isWritable() && nowMs - writableSinceMs >= times.recoveryWaitMs();
    }
    long waitMs = config.uncleanElection() ? times.recoveryWaitMs() : times.lagTimeMaxMs();
    return metadata.live().stream().noneMatch(this::isSilent) || nowMs - beganMs >= waitMs;
  }

  /**
   * The electable replicas that have not fetched yet. Empty once any electable replica has fetched,
   * or if this replica's log is not suspected of having lost its tail.
   */
  private List<NodeId> awaited() {
    boolean confirmed =
        !log.isInDoubt()
            || fetches.values().stream().anyMatch(fetch -> state.isElectable(fetch.follower()));
    return confirmed
        ? List.of()
        : state.electable().filter(this::isSilent).map(Member::node).toList();
  }

  private boolean isSilent(Member member) {
    return !member.node().equals(state.leader()) && !fetches.containsKey(member.node());
  }

  private boolean isWritable() {
    return fetches.size() + 1
        >= HighWatermark.required(config.minInsyncReplicas(), metadata.replicas().size());
  }

  /**
   * Whether the sender of a fetch has a more complete log than this replica. A sender that is not
   * electable qualifies only if its log provably extends the most complete electable log.
   */
  private boolean isMoreComplete(FetchRequest fetch) {
    OffsetAndEpoch trusted =
        fetches.values().stream()
            .filter(other -> state.isElectable(other.follower()))
            .map(LogComparison::end)
            .reduce(ownEnd(), BinaryOperator.maxBy(COMPLETENESS));
    if (state.isElectable(fetch.follower())) {
      return COMPLETENESS.compare(end(fetch), ownEnd()) > 0;
    }
    return fetch.fetchOffset() > trusted.offset()
        && (trusted.offset() == 0 || fetch.lastFetchedEpoch() == trusted.epoch());
  }

  private OffsetAndEpoch ownEnd() {
    return new OffsetAndEpoch(log.logEnd(), log.lastEpoch());
  }

  private static OffsetAndEpoch end(FetchRequest fetch) {
    return new OffsetAndEpoch(fetch.fetchOffset(), fetch.lastFetchedEpoch());
  }

  /**
   * The state that hands leadership to {@code next}. This replica leaves the ISR, so that the
   * controller does not move leadership straight back. This replica stays eligible in case the
   * successor has lost its disk in the meantime.
   */
  private PartitionState ledBy(Member next, Nonce nonce) {
    List<Member> isr = new ArrayList<>(state.isr());
    List<Member> elr = new ArrayList<>(state.elr());
    isr.removeIf(member -> member.node().equals(next.node()));
    elr.removeIf(member -> member.node().equals(next.node()));
    isr.remove(state.leaderMember());
    isr.add(next);
    elr.add(state.leaderMember());
    return new PartitionState(
        state.topicId(),
        next.node(),
        state.leaderEpoch() + 1,
        isr,
        elr,
        state.controllerEpoch(),
        nonce,
        state.placement());
  }
}
