package io.rvi.isr.protocol.replica;

import static io.rvi.isr.protocol.Fixtures.PARTITION;
import static io.rvi.isr.protocol.Fixtures.TOPIC_ID;
import static io.rvi.isr.protocol.Fixtures.metadata;

import io.rvi.isr.protocol.CommonPrefix;
import io.rvi.isr.protocol.Effects;
import io.rvi.isr.protocol.FetchRequest;
import io.rvi.isr.protocol.Member;
import io.rvi.isr.protocol.Nonce;
import io.rvi.isr.protocol.PartitionState;
import io.rvi.isr.protocol.RecordBatch;
import io.rvi.isr.protocol.RecoveredLog;
import io.rvi.isr.protocol.ReplicaConfig;
import io.rvi.isr.protocol.ReplicaEffect;
import io.rvi.isr.protocol.VersionedState;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Drives a replica and collects its effects. Its disk completes every request at once. */
final class Driver {
  final ReplicaCore core;
  final Member self;
  final List<ReplicaEffect> effects = new ArrayList<>();
  long nowMs = 10_000;
  boolean turnWanted;
  boolean acceptsEpochs = true;

  Driver(Member self, ReplicaConfig config) {
    this(self, RecoveredLog.empty(config), config);
  }

  Driver(Member self, RecoveredLog log, ReplicaConfig config) {
    this.self = self;
    core = new ReplicaCore(self, PARTITION, TOPIC_ID, log, config);
    Effects out = new Effects();
    core.start(nowMs, out);
    core.settle(nowMs, out);
  }

  /**
   * Runs one turn, in which the replica handles the given events and then emits the effects that
   * depend on all of them together. Only the effects of the latest turn are kept.
   */
  Driver turn(ReplicaEvent... events) {
    Effects out = new Effects();
    for (ReplicaEvent event : events) {
      core.handle(event, nowMs, out);
    }
    core.settle(nowMs, out);
    effects.clear();
    gather(out);
    all(ReplicaEffect.PersistAcceptedEpoch.class).forEach(this::accept);
    return this;
  }

  /**
   * Tells the replica that the leader epoch in which it follows is now on disk. The resulting
   * effects are added to those of the current turn.
   */
  private void accept(ReplicaEffect.PersistAcceptedEpoch accepted) {
    if (acceptsEpochs) {
      Effects out = new Effects();
      core.handle(new ReplicaEvent.AcceptedEpochDurable(accepted.epoch()), nowMs, out);
      core.settle(nowMs, out);
      gather(out);
    }
  }

  private void gather(Effects out) {
    turnWanted = out.isTurnWanted();
    effects.addAll(out.persist());
    effects.addAll(out.send());
    effects.addAll(out.acknowledge());
  }

  /** Makes the replica the serving leader of an epoch. */
  Driver lead(long epoch, Member... isr) {
    return lead(CommonPrefix.EMPTY, epoch, isr);
  }

  /**
   * Makes the replica the serving leader of an epoch whose state has no {@code CommonPrefix}. No
   * prefix is stored while unclean elections are enabled, so such a state exists just after they
   * have been disabled again.
   */
  Driver leadWithoutPrefix(long epoch, Member... isr) {
    return lead(null, epoch, isr);
  }

  private Driver lead(@Nullable CommonPrefix prefix, long epoch, Member... isr) {
    Nonce nonce = new Nonce("test", epoch);
    PartitionState state =
        new PartitionState(
            TOPIC_ID, self.node(), epoch, List.of(isr), List.of(), 1, nonce, null, prefix, null);
    turn(new ReplicaEvent.MetadataReceived(metadata(self, new VersionedState(state, 1), isr)));
    return turn(new ReplicaEvent.EpochStartDurable(epoch));
  }

  Driver fetchedBy(Member follower, long correlationId, long offset, long lastEpoch) {
    return fetchedBy(follower, correlationId, offset, offset, lastEpoch, 0);
  }

  Driver fetchedBy(
      Member follower, long correlationId, long offset, long durable, long lastEpoch, long round) {
    return fetched(follower, correlationId, offset, durable, lastEpoch, round, false);
  }

  /** Delivers a pipelined fetch, whose response must start where the previous one ends. */
  Driver continuedBy(Member follower, long correlationId, long offset, long lastEpoch) {
    return fetched(follower, correlationId, offset, offset, lastEpoch, 0, true);
  }

  private Driver fetched(
      Member follower,
      long correlationId,
      long offset,
      long durable,
      long lastEpoch,
      long round,
      boolean continuing) {
    FetchRequest request =
        new FetchRequest(
            TOPIC_ID,
            0,
            follower,
            core.status().leaderEpoch(),
            correlationId,
            offset,
            durable,
            lastEpoch,
            round,
            false,
            continuing,
            100);
    return turn(new ReplicaEvent.FetchReceived(follower.node().value(), request));
  }

  Driver produce(long requestId, RecordBatch batch) {
    return turn(new ReplicaEvent.Produce(requestId, batch, 0, nowMs + 5_000));
  }

  Driver pass(long ms) {
    nowMs += ms;
    return turn(new ReplicaEvent.Tick());
  }

  <T extends ReplicaEffect> List<T> all(Class<T> type) {
    return effects.stream().filter(type::isInstance).map(type::cast).toList();
  }

  <T extends ReplicaEffect> T only(Class<T> type) {
    List<T> found = all(type);
    if (found.size() != 1) {
      throw new AssertionError("one " + type.getSimpleName() + " in " + effects);
    }
    return found.get(0);
  }
}
