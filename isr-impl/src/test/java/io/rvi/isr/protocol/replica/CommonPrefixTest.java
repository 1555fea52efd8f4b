package io.rvi.isr.protocol.replica;

import static io.rvi.isr.protocol.Fixtures.M1;
import static io.rvi.isr.protocol.Fixtures.M2;
import static io.rvi.isr.protocol.Fixtures.M3;
import static io.rvi.isr.protocol.Fixtures.N1;
import static io.rvi.isr.protocol.Fixtures.N2;
import static io.rvi.isr.protocol.Fixtures.N3;
import static io.rvi.isr.protocol.Fixtures.TOPIC_ID;
import static io.rvi.isr.protocol.Fixtures.batch;
import static io.rvi.isr.protocol.Fixtures.config;
import static io.rvi.isr.protocol.Fixtures.metadata;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Flush;
import io.rvi.api.NodeId;
import io.rvi.isr.protocol.CommonPrefix;
import io.rvi.isr.protocol.EpochHistory;
import io.rvi.isr.protocol.Fixtures;
import io.rvi.isr.protocol.Member;
import io.rvi.isr.protocol.Metadata;
import io.rvi.isr.protocol.Nonce;
import io.rvi.isr.protocol.OffsetAndEpoch;
import io.rvi.isr.protocol.PartitionState;
import io.rvi.isr.protocol.ProducerState;
import io.rvi.isr.protocol.RecoveredLog;
import io.rvi.isr.protocol.ReplicaConfig;
import io.rvi.isr.protocol.ReplicaEffect;
import io.rvi.isr.protocol.VersionedState;
import io.rvi.isr.protocol.WriteOutcome;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Tests how replicas store and use the {@code CommonPrefix}, the log prefix that every electable
 * replica must hold (rule R23 in {@code isr-impl/README.md}). Node 1 has 50 records of epoch 2, and
 * knows that 40 of them are committed.
 */
final class CommonPrefixTest {
  private static final long WAIT_MS = ReplicaConfig.Times.RECOVERY_WAIT_MS;

  private static Driver replica(int minInsync) {
    EpochHistory epochs = EpochHistory.recover(List.of(new OffsetAndEpoch(0, 2)), List.of(), 50);
    RecoveredLog log = new RecoveredLog(0, 50, 50, 40, epochs, new ProducerState(1, 1), 2);
    return new Driver(M1, log, config(minInsync, Flush.NONE));
  }

  /** Restarts node 1 and elects it in epoch 9, with all nodes running. */
  private static Driver elected(@Nullable CommonPrefix prefix, Member... isr) {
    PartitionState state =
        new PartitionState(
            TOPIC_ID, N1, 9, List.of(isr), List.of(), 1, new Nonce("test", 1), null, prefix, null);
    Metadata metadata = metadata(M1, new VersionedState(state, 1), M1, M2, M3);
    return replica(1)
        .turn(new ReplicaEvent.Restarted(), new ReplicaEvent.MetadataReceived(metadata));
  }

  private static PartitionState proposed(Driver replica) {
    return replica.only(ReplicaEffect.ProposeIsr.class).proposed();
  }

  @Test
  void shouldCommitRecordsOfThePreviousEpochWithoutAWrite() {
    Driver leader = replica(1).lead(3, M1, M2).fetchedBy(M2, 1, 50, 2);

    assertThat(leader.core.status().highWatermark()).isEqualTo(50);
    assertThat(leader.all(ReplicaEffect.ProposeIsr.class)).isEmpty();
  }

  @Test
  void shouldStoreThePrefixBeforeCommittingAcrossASkippedEpoch() {
    Driver leader = replica(1).lead(4, M1, M2).fetchedBy(M2, 1, 50, 2);
    PartitionState next = proposed(leader);
    assertThat(leader.core.status().highWatermark()).isEqualTo(40);
    assertThat(next.prefix()).isEqualTo(new CommonPrefix(50, 2, 4));

    leader.turn(new ReplicaEvent.ProposalAnswered(next.nonce(), new WriteOutcome.Committed(2)));

    assertThat(leader.core.status().highWatermark()).isEqualTo(50);
  }

  @Test
  void shouldStopWritingThePrefixOnceTheIsrIsTooSmallToCommit() {
    Driver leader = replica(2).lead(4, M1, M2).fetchedBy(M2, 1, 50, 2);
    leader.turn(
        new ReplicaEvent.ProposalAnswered(proposed(leader).nonce(), new WriteOutcome.Unknown()));
    leader.turn(new ReplicaEvent.SessionChanged(false));
    for (int tick = 0; tick < 100; tick++) {
      leader.pass(Fixtures.LAG_MAX_MS / 10);
    }
    PartitionState shrunk = proposed(leader.turn(new ReplicaEvent.SessionChanged(true)));
    assertThat(shrunk.isr()).containsExactly(M1);

    leader.turn(new ReplicaEvent.ProposalAnswered(shrunk.nonce(), new WriteOutcome.Committed(2)));

    assertThat(leader.all(ReplicaEffect.ProposeIsr.class)).isEmpty();
  }

  @Test
  void shouldCommitBehindARecordOfItsOwnEpochWithoutZooKeeper() {
    Driver leader = replica(1).lead(4, M1, M2).produce(1, batch(7, 0, 1)).fetchedBy(M2, 1, 51, 4);

    assertThat(leader.core.status().highWatermark()).isEqualTo(51);
  }

  @Test
  void shouldNotYieldToAnOldCopyThatEndsInASkippedEpoch() {
    Driver replica = elected(new CommonPrefix(50, 2, 4), M1, M2, M3);

    replica.fetchedBy(M2, 1, 70, 3).fetchedBy(M3, 1, 50, 2);

    assertThat(replica.core.isrState()).isNotNull();
  }

  @Test
  void shouldYieldToAnOutOfSyncReplicaThatHoldsThePrefix() {
    Driver replica = elected(new CommonPrefix(60, 5, 5), M1);

    replica.fetchedBy(M2, 1, 80, 3).fetchedBy(M3, 1, 60, 5);

    assertThat(proposed(replica).leader()).isEqualTo(N3);
  }

  @Test
  void shouldStoreAMissingPrefixOnceTheIsrHoldsTheInheritedRecords() {
    Driver leader = replica(1).leadWithoutPrefix(3, M1, M2);
    assertThat(leader.all(ReplicaEffect.ProposeIsr.class)).isEmpty();

    PartitionState next = proposed(leader.fetchedBy(M2, 1, 50, 2).pass(1));
    leader.turn(new ReplicaEvent.ProposalAnswered(next.nonce(), new WriteOutcome.Committed(2)));

    assertThat(next.prefix()).isEqualTo(new CommonPrefix(50, 2, 3));
    assertThat(leader.pass(1).all(ReplicaEffect.ProposeIsr.class)).isEmpty();
  }

  @Test
  void shouldWaitOnlyForTheReportsOfElectableReplicasWhileThereIsNoPrefix() {
    Map<NodeId, OffsetAndEpoch> report = Map.of(N3, new OffsetAndEpoch(60, 2));
    Driver late = elected(null, M1, M2);
    Driver electable = elected(null, M1, M2, M3);

    for (Driver replica : List.of(late, electable)) {
      replica.core.commitsReported(report);
      replica.fetchedBy(M2, 1, 50, 2).pass(WAIT_MS);
    }

    assertThat(late.core.isrState()).isNotNull();
    assertThat(electable.core.isrState()).isNull();
  }

  @Test
  void shouldNotBringBackRecordsThatWereGivenUp() {
    for (Driver replica :
        List.of(elected(null, M1, M2), elected(new CommonPrefix(50, 2, 4), M1, M2))) {
      replica.fetchedBy(M3, 1, 70, 2).fetchedBy(M2, 1, 50, 2);

      assertThat(replica.core.isrState()).isNotNull();
    }
  }

  @Test
  void shouldStillTakeTheLogOfAnOutOfSyncReplicaThatMayHaveCommittedRecords() {
    for (Driver replica :
        List.of(
            elected(null, M1),
            elected(new CommonPrefix(50, 2, 2), M1, M2),
            elected(new CommonPrefix(60, 2, 4), M1, M2))) {
      replica.fetchedBy(M3, 1, 70, 2).fetchedBy(M2, 1, 50, 2);

      assertThat(proposed(replica).leader()).isEqualTo(N3);
    }
  }

  @Test
  void shouldNeverLeadWithoutThePrefix() {
    Driver replica = elected(new CommonPrefix(60, 5, 5), M1);

    replica.fetchedBy(M2, 1, 59, 5).pass(100 * WAIT_MS);

    assertThat(replica.all(ReplicaEffect.ProposeIsr.class)).isEmpty();
    assertThat(replica.core.obstacle())
        .isEqualTo(new Obstacle(Obstacle.Kind.INCOMPLETE_LOG, List.of(N3)));
  }

  @Test
  void shouldPreferAnElectableReplicaThatIsCutOffToAnOutOfSyncOne() {
    Driver replica = elected(new CommonPrefix(60, 5, 5), M1, M2);

    replica.fetchedBy(M3, 1, 60, 5).pass(100 * WAIT_MS);

    assertThat(proposed(replica).leader()).isEqualTo(N2);
    assertThat(proposed(replica).electable()).containsExactly(M2);
  }
}
