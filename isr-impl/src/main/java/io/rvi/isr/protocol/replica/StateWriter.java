package io.rvi.isr.protocol.replica;

import io.rvi.isr.protocol.Effects;
import io.rvi.isr.protocol.Nonce;
import io.rvi.isr.protocol.PartitionState;
import io.rvi.isr.protocol.ReplicaConfig;
import io.rvi.isr.protocol.ReplicaEffect;
import io.rvi.isr.protocol.VersionedState;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Writes the partition state when a replica that is not serving needs to begin a new epoch. One
 * proposal is in flight at a time, and the next one waits for the retry interval.
 */
final class StateWriter {
  private final long retryMs;
  private @Nullable Nonce inFlight;
  private long attempts;
  private long retryAtMs = Long.MIN_VALUE;

  StateWriter(ReplicaConfig config) {
    retryMs = config.times().proposalRetryMs();
  }

  /** Proposes a state to replace {@code stored}, unless it is too early for another proposal. */
  void propose(
      String writer,
      VersionedState stored,
      Function<Nonce, PartitionState> next,
      long nowMs,
      Effects out) {
    if (inFlight == null && nowMs >= retryAtMs) {
      Nonce nonce = new Nonce(writer, ++attempts);
      inFlight = nonce;
      out.add(new ReplicaEffect.ProposeIsr(stored.version(), next.apply(nonce)));
    }
  }

  /**
   * Applies the outcome of a proposal, and allows a retry after the retry interval. A retry is
   * unnecessary if the outcome is known, but it is harmless, because it expects a version that is
   * no longer stored.
   */
  void answered(ReplicaEvent.ProposalAnswered answer, long nowMs) {
    if (answer.nonce().equals(inFlight)) {
      inFlight = null;
      retryAtMs = nowMs + retryMs;
    }
  }
}
