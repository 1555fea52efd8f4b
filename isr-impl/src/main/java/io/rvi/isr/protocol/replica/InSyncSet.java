package io.rvi.isr.protocol.replica;

import io.rvi.isr.protocol.CommonPrefix;
import io.rvi.isr.protocol.Effects;
import io.rvi.isr.protocol.IsrState;
import io.rvi.isr.protocol.Member;
import io.rvi.isr.protocol.Nonce;
import io.rvi.isr.protocol.PartitionState;
import io.rvi.isr.protocol.ReplicaConfig;
import io.rvi.isr.protocol.ReplicaEffect;
import io.rvi.isr.protocol.VersionedState;
import io.rvi.isr.protocol.WriteOutcome;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The ISR of a leader. The leader changes the ISR by compare-and-set, one proposal at a time (R9).
 *
 * <p>If the response to a proposal is lost, the leader does not read the state to learn the
 * outcome. Instead, the leader sends another proposal that expects the same version. At most one of
 * the two proposals can succeed, and the response to the second reveals the outcome. Until then,
 * {@link IsrState#maximal()} includes every ISR that ZooKeeper may hold.
 */
final class InSyncSet {
  private final Member self;
  private final long epoch;
  private final ReplicaConfig config;
  private final String writer;

  private IsrState state;
  // The number in the nonce of the last proposal. It only increases.
  private long proposalNumber;
  // The earliest time for the next proposal or read retry.
  private long retryAtMs;
  // Whether a later epoch is stored. If so, this leader is deposed and stops proposing.
  private boolean superseded;
  // Whether the leader must read the stored state before it proposes again, because a rejection did
  // not return a newer state.
  private boolean mustRead;

  InSyncSet(Member self, VersionedState stored, ReplicaConfig config) {
    this.self = self;
    this.epoch = stored.state().leaderEpoch();
    this.config = config;
    this.writer = self.node() + "." + self.incarnation() + ".e" + epoch;
    this.state = new IsrState.Committed(stored);
  }

  IsrState state() {
    return state;
  }

  /** Whether a new proposal may be made now. */
  boolean mayPropose(long nowMs) {
    if (superseded || mustRead) {
      return false;
    }
    if (state instanceof IsrState.Unresolved unresolved) {
      return !unresolved.inFlight() && nowMs >= retryAtMs;
    }
    return state instanceof IsrState.Committed && nowMs >= retryAtMs;
  }

  /** Whether a proposal's outcome is unknown, so that another proposal must resolve it. */
  boolean isUnresolved() {
    return state instanceof IsrState.Unresolved;
  }

  boolean hasProposed() {
    return proposalNumber > 0;
  }

  /** Proposes a new ISR. Requires {@link #mayPropose}. */
  void propose(List<Member> isr, List<Member> elr, @Nullable CommonPrefix prefix, Effects out) {
    VersionedState stored = state.stored();
    PartitionState before = stored.state();
    if (isr.stream().noneMatch(self::sameStorage)) {
      throw new IllegalStateException("leader " + self + " not in proposed in-sync set " + isr);
    }
    PartitionState proposal =
        new PartitionState(
            before.topicId(),
            before.leader(),
            epoch,
            isr,
            elr,
            before.controllerEpoch(),
            new Nonce(writer, ++proposalNumber),
            before.placement(),
            prefix,
            null);
    state = withProposal(stored, proposal);
    out.add(new ReplicaEffect.ProposeIsr(stored.version(), proposal));
  }

  /** Applies the outcome of the proposal in flight. Outcomes of other proposals are ignored. */
  void answered(Nonce nonce, WriteOutcome outcome, long nowMs, Effects out) {
    boolean awaited = isInFlight() && nonce.equals(last().nonce());
    if (!awaited) {
      return;
    }
    if (outcome instanceof WriteOutcome.Committed committed) {
      state = new IsrState.Committed(new VersionedState(last(), committed.version()));
    } else if (outcome instanceof WriteOutcome.Rejected rejected) {
      refused(rejected, nowMs, out);
    } else {
      state = afterLostAnswer();
      retryAtMs = nowMs + config.times().proposalRetryMs();
    }
  }

  /**
   * Applies a state read from ZooKeeper or sent by the controller, but only if its version is
   * newer. Any other state may be stale, so it cannot show that a proposal has failed (Z2).
   */
  void observe(VersionedState current) {
    if (current.version() <= state.stored().version()) {
      return;
    }
    mustRead = false;
    if (current.state().leaderEpoch() > epoch) {
      superseded = true;
    } else {
      state = new IsrState.Committed(current);
    }
  }

  /** After a rejected proposal, retries reading the state until a read returns a newer version. */
  void tick(long nowMs, Effects out) {
    if (mustRead && !superseded && nowMs >= retryAtMs) {
      retryAtMs = nowMs + config.times().proposalRetryMs();
      out.add(new ReplicaEffect.ReadState());
    }
  }

  private void refused(WriteOutcome.Rejected rejected, long nowMs, Effects out) {
    VersionedState before = state.stored();
    // The rejected proposal can never be applied. However, one of this leader's earlier proposals
    // may have written the newer stored state, so treat the outcome as unknown.
    state = afterLostAnswer();
    if (rejected.current() != null) {
      observe(rejected.current());
    }
    boolean learned = superseded || state.stored().version() > before.version();
    if (!learned) {
      mustRead = true;
      retryAtMs = nowMs + config.times().proposalRetryMs();
      out.add(new ReplicaEffect.ReadState());
    }
  }

  private IsrState afterLostAnswer() {
    return config.rules().unknownStaysPossible()
        ? new IsrState.Unresolved(state.stored(), state.proposals(), false)
        : new IsrState.Committed(state.stored());
  }

  private IsrState withProposal(VersionedState stored, PartitionState proposal) {
    if (state instanceof IsrState.Unresolved unresolved) {
      List<PartitionState> all = new ArrayList<>(unresolved.proposals());
      // Only the membership matters, so drop earlier proposals with the same members.
      all.removeIf(
          earlier -> earlier.isr().equals(proposal.isr()) && earlier.elr().equals(proposal.elr()));
      all.add(proposal);
      return new IsrState.Unresolved(stored, all, true);
    }
    return proposal.isr().size() > state.committed().size()
        ? new IsrState.PendingExpand(stored, proposal)
        : new IsrState.PendingShrink(stored, proposal);
  }

  private boolean isInFlight() {
    if (state instanceof IsrState.Unresolved unresolved) {
      return unresolved.inFlight();
    }
    return !(state instanceof IsrState.Committed);
  }

  private PartitionState last() {
    List<PartitionState> proposals = state.proposals();
    return proposals.get(proposals.size() - 1);
  }
}
