package io.rvi.isr.protocol.controller;

import static io.rvi.isr.protocol.Fixtures.M1;
import static io.rvi.isr.protocol.Fixtures.M2;
import static io.rvi.isr.protocol.Fixtures.M3;
import static io.rvi.isr.protocol.Fixtures.M4;
import static io.rvi.isr.protocol.Fixtures.N1;
import static io.rvi.isr.protocol.Fixtures.N2;
import static io.rvi.isr.protocol.Fixtures.N3;
import static io.rvi.isr.protocol.Fixtures.N4;
import static io.rvi.isr.protocol.Fixtures.PARTITION;
import static io.rvi.isr.protocol.Fixtures.TOPIC_ID;
import static io.rvi.isr.protocol.Fixtures.moving;
import static io.rvi.isr.protocol.Fixtures.placed;
import static io.rvi.isr.protocol.Fixtures.state;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.api.NodeId;
import io.rvi.isr.protocol.Member;
import io.rvi.isr.protocol.Nonce;
import io.rvi.isr.protocol.PartitionState;
import io.rvi.isr.protocol.VersionedState;
import io.rvi.isr.protocol.WriteOutcome;
import io.rvi.isr.protocol.controller.ControllerEffect.AdminResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests the steps of a reassignment. Each step is derived from the stored partition state. */
final class ReassignmentTest {
  private static final ControllerConfig CONFIG = ControllerConfig.withDefaults(1);
  private static final TopicAssignment TOPIC =
      new TopicAssignment("t", TOPIC_ID, List.of(List.of(N1, N2, N3)));

  private ControllerCore controller = new ControllerCore(CONFIG, List.of(N1, N2));
  private final List<ControllerEffect> effects = new ArrayList<>();
  private final long nowMs = 1_000;

  @Test
  void shouldStoreTheTargetAndKeepEveryoneWhoHoldsThePartition() {
    inOffice(4, state(N1, 3, M1, M2, M3), M1, M2, M3, M4);

    wish(1, N1, N2, N4);

    assertThat(only(ControllerEffect.AnswerAdmin.class).result()).isEqualTo(AdminResult.NOT_NOW);
    PartitionState stored = only(ControllerEffect.WriteState.class).state();
    assertThat(stored.placement()).isEqualTo(placed(List.of(N1, N2, N4), List.of(N3)));
    assertThat(stored.isr()).containsExactly(M1, M2, M3);
    assertThat(stored.leaderEpoch()).isEqualTo(4);
    committed();
    assertThat(all(ControllerEffect.SendMetadata.class))
        .extracting(ControllerEffect.SendMetadata::node)
        .containsExactly(N1, N2, N4, N3);
  }

  @Test
  void shouldNotMoveOnBeforeEveryNewReplicaIsInSync() {
    inOffice(4, moving(N1, List.of(N1, N2, N4), List.of(N3), M1, M2, M3), M1, M2, M3, M4);

    assertThat(all(ControllerEffect.WriteState.class)).isEmpty();
    wish(1, N1, N2, N4);
    assertThat(only(ControllerEffect.AnswerAdmin.class).result()).isEqualTo(AdminResult.NOT_NOW);
    assertThat(only(ControllerEffect.AnswerAdmin.class).detail()).contains("n4");
  }

  @Test
  void shouldMoveLeadershipIntoTheTargetOnceItIsInSync() {
    inOffice(4, moving(N1, List.of(N4, N2), List.of(N1, N3), M1, M2, M3, M4), M1, M2, M3, M4);

    PartitionState stored = only(ControllerEffect.WriteState.class).state();
    assertThat(stored.leader()).isEqualTo(N4);
    assertThat(stored.isr()).containsExactly(M1, M2, M3, M4);
    assertThat(stored.placement()).isEqualTo(placed(List.of(N4, N2), List.of(N1, N3)));
  }

  @Test
  void shouldForgetWhoLeftOnlyWhenTheLeaderHasLetThemGo() {
    inOffice(4, moving(N1, List.of(N1, N4), List.of(N2), M1, M2, M4), M1, M2, M4);
    assertThat(all(ControllerEffect.WriteState.class)).isEmpty();

    handle(
        new ControllerEvent.StateRead(
            PARTITION, new VersionedState(moving(N1, List.of(N1, N4), List.of(N2), M1, M4), 8)));

    PartitionState stored = only(ControllerEffect.WriteState.class).state();
    assertThat(stored.placement()).isEqualTo(placed(List.of(N1, N4), List.of()));
    assertThat(stored.leaderEpoch()).isEqualTo(4);
    committed();
    wish(1, N1, N4);
    assertThat(only(ControllerEffect.AnswerAdmin.class).result()).isEqualTo(AdminResult.DONE);
  }

  @Test
  void shouldBeCarriedOnByTheNextController() {
    inOffice(4, state(N1, 3, M1, M2, M3), M1, M2, M3, M4);
    wish(1, N4);
    PartitionState begun = only(ControllerEffect.WriteState.class).state();

    // when the controller dies, and its successor finds the new replica in sync
    controller = new ControllerCore(CONFIG, List.of(N1, N2));
    PartitionState inSync =
        moving(begun.leader(), List.of(N4), List.of(N1, N2, N3), M1, M2, M3, M4);
    assertThat(begun.placement()).isEqualTo(inSync.placement());
    inOffice(5, inSync, M1, M2, M3, M4);

    assertThat(only(ControllerEffect.WriteState.class).state().leader()).isEqualTo(N4);
  }

  @Test
  void shouldElectAmongAllWhoHoldItWhenTheLeaderDiesMeanwhile() {
    inOffice(4, moving(N1, List.of(N4), List.of(N1, N2), M1, M2), M1, M2, M4);

    handle(new ControllerEvent.RegistrationsRead(List.of(M2, M4)));

    PartitionState stored = only(ControllerEffect.WriteState.class).state();
    assertThat(stored.leader()).isEqualTo(N2);
    assertThat(stored.placement()).isEqualTo(placed(List.of(N4), List.of(N1, N2)));
  }

  @Test
  void shouldReplaceAReassignmentByALaterOne() {
    inOffice(4, moving(N1, List.of(N1, N4), List.of(N2, N3), M1, M2, M3), M1, M2, M3, M4);

    wish(2, N1, N2);

    assertThat(only(ControllerEffect.WriteState.class).state().placement())
        .isEqualTo(placed(List.of(N1, N2), List.of(N4, N3), 2));
    committed();
    wish(1, N1, N4);
    assertThat(only(ControllerEffect.AnswerAdmin.class).detail())
        .contains("superseded", "[n1, n2]");
    assertThat(all(ControllerEffect.WriteState.class)).isEmpty();
  }

  /**
   * The first request names the current replicas as its target, and waits for one of them to catch
   * up. After a second request has superseded it, a retry of the first request must not move the
   * partition back.
   */
  @Test
  void shouldReplaceAWishThatWaitsForAReplicaToBeInSync() {
    inOffice(4, state(N1, 3, M1, M2), M1, M2, M3, M4);
    wish(1, N1, N2, N3);
    assertThat(only(ControllerEffect.AnswerAdmin.class).detail()).contains("[n3] are not in sync");
    assertThat(all(ControllerEffect.WriteState.class)).isEmpty();
    wish(2, N1, N2);
    committed();

    wish(1, N1, N2, N3);

    assertThat(only(ControllerEffect.AnswerAdmin.class).detail())
        .contains("superseded", "[n1, n2]");
    assertThat(all(ControllerEffect.WriteState.class)).isEmpty();
  }

  @Test
  void shouldForgetAWishThatCouldNotBeginOnceALaterOneIsDone() {
    inOffice(4, state(N1, 3, M1, M2, M3), M1, M2, M3);
    wish(1, N1, N4);
    assertThat(only(ControllerEffect.AnswerAdmin.class).detail()).contains("n4");
    wish(2, N1, N2, N3);
    assertThat(only(ControllerEffect.AnswerAdmin.class).result()).isEqualTo(AdminResult.DONE);

    // when the missing node has registered
    handle(new ControllerEvent.RegistrationsRead(List.of(M1, M2, M3, M4)));
    wish(1, N1, N4);

    assertThat(only(ControllerEffect.AnswerAdmin.class).detail()).contains("superseded");
    assertThat(all(ControllerEffect.WriteState.class)).isEmpty();
  }

  /**
   * Checks that when every client retries its reassignment request, the superseded requests are not
   * stored again.
   */
  @Test
  void shouldComeToRestHoweverManyWishesAreRepeated() {
    inOffice(4, state(N1, 3, M1, M2, M3), M1, M2, M3, M4);
    int wishes = 20;
    for (int id = 1; id <= wishes; id++) {
      wish(id, id % 2 == 0 ? new NodeId[] {N1, N4} : new NodeId[] {N2, N4});
      committed();
    }

    for (int id = 1; id < wishes; id++) {
      wish(id, N2, N4);
      assertThat(all(ControllerEffect.WriteState.class)).as("wish %d", id).isEmpty();
    }
  }

  @Test
  void shouldNotComeBackToAReplacedWishUnderANewController() {
    inOffice(4, state(N1, 3, M1, M2, M3), M1, M2, M3, M4);
    wish(1, N1, N4);
    committed();
    wish(2, N2, N4);
    PartitionState stored = only(ControllerEffect.WriteState.class).state();

    controller = new ControllerCore(CONFIG, List.of(N1, N2));
    inOffice(5, stored, M1, M2, M3, M4);
    wish(1, N1, N4);

    assertThat(only(ControllerEffect.AnswerAdmin.class).detail()).contains("superseded");
    assertThat(all(ControllerEffect.WriteState.class)).isEmpty();
  }

  @Test
  void shouldChangeNothingWhenThePartitionLiesAsWishedFor() {
    inOffice(4, state(N1, 3, M1, M2, M3), M1, M2, M3);

    wish(1, N1, N2, N3);

    assertThat(only(ControllerEffect.AnswerAdmin.class).result()).isEqualTo(AdminResult.DONE);
    assertThat(all(ControllerEffect.WriteState.class)).isEmpty();
  }

  @Test
  void shouldMoveBackWhenAWishIsUndoneWhileItIsBeingStored() {
    inOffice(4, state(N1, 3, M1, M2, M3), M1, M2, M3, M4);
    wish(1, N1, N2, N4);
    ControllerEffect.WriteState away = only(ControllerEffect.WriteState.class);

    // when
    wish(2, N1, N2, N3);

    // then the second request is not done yet, and its target replaces the first request's target
    // as soon as the pending write completes
    assertThat(only(ControllerEffect.AnswerAdmin.class).result()).isEqualTo(AdminResult.NOT_NOW);
    handle(
        new ControllerEvent.WriteAnswered(
            away.writeId(), new WriteOutcome.Committed(away.expectedVersion() + 1)));
    assertThat(only(ControllerEffect.WriteState.class).state().placement())
        .isEqualTo(placed(List.of(N1, N2, N3), List.of(N4), 2));
  }

  @Test
  void shouldNotBeginWithANewReplicaOnANodeThatIsDown() {
    inOffice(4, state(N1, 3, M1, M2, M3), M1, M2, M3);

    wish(1, N1, N4);

    assertThat(only(ControllerEffect.AnswerAdmin.class).detail()).contains("n4");
    assertThat(all(ControllerEffect.WriteState.class)).isEmpty();
  }

  @Test
  void shouldHandLeadershipOverAndSayWhenItIsDone() {
    inOffice(4, state(N1, 3, M1, M2), M1, M2, M3);

    transfer(N2);
    assertThat(only(ControllerEffect.WriteState.class).state().leader()).isEqualTo(N2);
    committed();
    transfer(N2);
    assertThat(only(ControllerEffect.AnswerAdmin.class).result()).isEqualTo(AdminResult.DONE);

    // when the target is not in sync, or holds no replica
    transfer(N3);
    assertThat(only(ControllerEffect.AnswerAdmin.class).result()).isEqualTo(AdminResult.NOT_NOW);
    transfer(N4);
    assertThat(only(ControllerEffect.AnswerAdmin.class).result()).isEqualTo(AdminResult.INVALID);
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
    inOffice(4, state(N1, 3, M1, M2), M1, M2);
    handle(new ControllerEvent.StateRead(PARTITION, new VersionedState(other, 20)));
    assertThat(effects).isEmpty();
  }

  @Test
  void shouldRefuseAStateWithAMemberThatIsNotAssigned() {
    assertThatThrownBy(() -> moving(N1, List.of(N1, N2), List.of(), M1, M3))
        .hasMessageContaining("n3")
        .hasMessageContaining("not assigned");
  }

  private void inOffice(long epoch, PartitionState state, Member... registered) {
    handle(new ControllerEvent.Won(epoch));
    handle(
        new ControllerEvent.ClusterRead(
            List.of(registered), List.of(TOPIC), Map.of(PARTITION, new VersionedState(state, 7))));
  }

  private void wish(long id, NodeId... target) {
    handle(new ControllerEvent.Reassign(1, PARTITION, id, List.of(target)));
  }

  private void transfer(NodeId leader) {
    handle(new ControllerEvent.TransferLeadership(2, PARTITION, leader));
  }

  /** Completes the pending state write successfully. */
  private void committed() {
    ControllerEffect.WriteState write = only(ControllerEffect.WriteState.class);
    handle(
        new ControllerEvent.WriteAnswered(
            write.writeId(), new WriteOutcome.Committed(write.expectedVersion() + 1)));
  }

  private void handle(ControllerEvent event) {
    effects.clear();
    controller.handle(event, nowMs, effects);
  }

  private <T extends ControllerEffect> List<T> all(Class<T> type) {
    return effects.stream().filter(type::isInstance).map(type::cast).toList();
  }

  private <T extends ControllerEffect> T only(Class<T> type) {
    List<T> found = all(type);
    assertThat(found).as("one %s in %s", type.getSimpleName(), effects).hasSize(1);
    return found.get(0);
  }
}
