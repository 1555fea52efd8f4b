package io.rvi.isr.protocol.replica;

import static io.rvi.isr.protocol.Fixtures.M1;
import static io.rvi.isr.protocol.Fixtures.M2;
import static io.rvi.isr.protocol.Fixtures.M3;
import static io.rvi.isr.protocol.Fixtures.M4;
import static io.rvi.isr.protocol.Fixtures.N1;
import static io.rvi.isr.protocol.Fixtures.N2;
import static io.rvi.isr.protocol.Fixtures.N3;
import static io.rvi.isr.protocol.Fixtures.N4;
import static io.rvi.isr.protocol.Fixtures.PARTITION;
import static io.rvi.isr.protocol.Fixtures.config;
import static io.rvi.isr.protocol.Fixtures.moving;
import static io.rvi.isr.protocol.Fixtures.placed;
import static io.rvi.isr.protocol.Fixtures.state;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Flush;
import io.rvi.isr.protocol.Member;
import io.rvi.isr.protocol.Metadata;
import io.rvi.isr.protocol.Nonce;
import io.rvi.isr.protocol.PartitionState;
import io.rvi.isr.protocol.RecoveredLog;
import io.rvi.isr.protocol.ReplicaConfig;
import io.rvi.isr.protocol.ReplicaEffect;
import io.rvi.isr.protocol.VersionedState;
import io.rvi.isr.protocol.WriteOutcome;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests what a leader and a departing replica do during a reassignment. */
final class ReassignedReplicaTest {
  @Test
  void shouldLetGoWhoLeavesOnlyWhenTheLeaderStaysAndTheTargetIsInSync() {
    Driver leader = new Driver(M1, config(1, Flush.NONE));
    lead(leader, 3, moving(N1, List.of(N1, N4), List.of(N2), M1, M2));
    leader.fetchedBy(M2, 1, 0, -1).pass(10);
    assertThat(leader.all(ReplicaEffect.ProposeIsr.class)).isEmpty();

    // when the new replica has caught up, it joins the ISR before any replica leaves
    leader.fetchedBy(M4, 1, 0, -1);
    ReplicaEffect.ProposeIsr joins = leader.only(ReplicaEffect.ProposeIsr.class);
    assertThat(joins.proposed().isr()).containsExactly(M1, M2, M4);
    leader.turn(
        new ReplicaEvent.ProposalAnswered(joins.proposed().nonce(), new WriteOutcome.Committed(2)));

    // then the departing replica leaves the ISR, and is not added again
    ReplicaEffect.ProposeIsr leaves = leader.only(ReplicaEffect.ProposeIsr.class);
    assertThat(leaves.proposed().isr()).containsExactly(M1, M4);
    assertThat(leaves.proposed().placement()).isEqualTo(joins.proposed().placement());
    leader.turn(
        new ReplicaEvent.ProposalAnswered(
            leaves.proposed().nonce(), new WriteOutcome.Committed(3)));
    leader.fetchedBy(M2, 2, 0, -1);
    assertThat(leader.all(ReplicaEffect.ProposeIsr.class)).isEmpty();
  }

  @Test
  void shouldTakeWhoLeavesBackWhileTheTargetIsNotInSync() {
    Driver leader = new Driver(M1, config(1, Flush.NONE));
    lead(leader, 3, moving(N1, List.of(N1, N4), List.of(N2), M1));

    leader.fetchedBy(M2, 1, 0, -1);

    assertThat(leader.only(ReplicaEffect.ProposeIsr.class).proposed().isr())
        .containsExactly(M1, M2);
  }

  @Test
  void shouldDeleteAReplicaOnlyWhenTheStateThatExcludesItIsConfirmed() {
    Driver replica = new Driver(M3, config(1, Flush.NONE));
    VersionedState away = new VersionedState(moving(N1, List.of(N1, N2), List.of(), M1, M2), 8);

    replica.turn(new ReplicaEvent.StateSeen(away));
    assertThat(replica.only(ReplicaEffect.ConfirmState.class).version()).isEqualTo(8);
    replica.turn(new ReplicaEvent.StateConfirmed(8, false));
    assertThat(replica.all(ReplicaEffect.Removed.class)).isEmpty();

    // when the confirmation is retried
    replica.pass(config(1, Flush.NONE).times().proposalRetryMs());
    replica.only(ReplicaEffect.ConfirmState.class);
    replica.turn(new ReplicaEvent.StateConfirmed(8, true));

    assertThat(replica.only(ReplicaEffect.Removed.class).epoch()).isEqualTo(3);
    assertThat(replica.core.status().role()).isEqualTo(ReplicaStatus.Role.REMOVED);
  }

  /**
   * ZooKeeper was restored to a time before the partition moved to this node, so this replica may
   * be the only copy.
   */
  @Test
  void shouldKeepAReplicaThatTookPartInALaterEpochThanTheStateThatExcludesIt() {
    ReplicaConfig config = config(1, Flush.NONE);
    RecoveredLog empty = RecoveredLog.empty(config);
    RecoveredLog later =
        new RecoveredLog(0, 0, 0, 0, empty.epochs(), empty.producers(), /* acceptedEpoch= */ 7);
    Driver replica = new Driver(M3, later, config);

    replica.turn(
        new ReplicaEvent.StateSeen(
            new VersionedState(moving(N1, 6, List.of(N1, N2), List.of(), M1, M2), 8)));

    assertThat(replica.all(ReplicaEffect.ConfirmState.class)).isEmpty();
  }

  @Test
  void shouldKeepAReplicaThatIsBackByTheTimeOfTheConfirmation() {
    Driver replica = new Driver(M3, config(1, Flush.NONE));
    replica.turn(
        new ReplicaEvent.StateSeen(
            new VersionedState(moving(N1, List.of(N1, N2), List.of(), M1, M2), 8)));

    // when newer metadata makes it a follower before the confirmation arrives
    replica.turn(
        received(M3, new VersionedState(moving(N1, 5, List.of(N1, N3), List.of(), M1), 9)));
    replica.turn(new ReplicaEvent.StateConfirmed(8, true));

    assertThat(replica.all(ReplicaEffect.Removed.class)).isEmpty();
    assertThat(replica.core.status().role()).isEqualTo(ReplicaStatus.Role.FOLLOWER);

    // and the old state is ignored when it is seen again
    replica.turn(
        new ReplicaEvent.StateSeen(
            new VersionedState(moving(N1, List.of(N1, N2), List.of(), M1, M2), 8)));
    assertThat(replica.all(ReplicaEffect.ConfirmState.class)).isEmpty();
  }

  /**
   * Checks that the state of a recreated topic with the same name is ignored (pitfall Z12 in {@code
   * io.rvi.isr.coordination}). The znode versions of such a topic restart at 0, so only the topic
   * id distinguishes the new topic from the old one.
   */
  @Test
  void shouldIgnoreAStateOfAnotherTopicOfTheSameName() {
    PartitionState other =
        new PartitionState(
            new UUID(7, 7), N2, 9, List.of(M2), List.of(), 1, new Nonce("test", 9), null);
    Driver replica = new Driver(M2, config(1, Flush.NONE));

    replica.turn(received(M2, new VersionedState(other, 20)));
    replica.turn(
        new ReplicaEvent.StateSeen(
            new VersionedState(
                new PartitionState(
                    new UUID(7, 7),
                    N1,
                    9,
                    List.of(M1),
                    List.of(),
                    1,
                    new Nonce("test", 9),
                    placed(List.of(N1), List.of())),
                20)));

    assertThat(replica.core.status().role()).isEqualTo(ReplicaStatus.Role.OFFLINE);
    assertThat(replica.all(ReplicaEffect.ConfirmState.class)).isEmpty();
  }

  private static ReplicaEvent received(Member to, VersionedState state) {
    return new ReplicaEvent.MetadataReceived(
        new Metadata(
            PARTITION,
            1,
            to.incarnation(),
            state.state().replicas(List.of()),
            state.state().isr(),
            state));
  }

  private static void lead(Driver leader, long epoch, PartitionState state) {
    leader.turn(received(leader.self, new VersionedState(state, 1)));
    leader.turn(new ReplicaEvent.EpochStartDurable(epoch));
  }
}
