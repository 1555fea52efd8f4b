package io.rvi.isr.protocol.controller;

import static io.rvi.isr.protocol.Fixtures.M1;
import static io.rvi.isr.protocol.Fixtures.M2;
import static io.rvi.isr.protocol.Fixtures.M3;
import static io.rvi.isr.protocol.Fixtures.N1;
import static io.rvi.isr.protocol.Fixtures.N2;
import static io.rvi.isr.protocol.Fixtures.N3;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.NodeId;
import io.rvi.isr.protocol.Member;
import io.rvi.isr.protocol.controller.ControllerEffect.AdminResult;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class TopicCreationTest {
  private static final ControllerConfig CONFIG = ControllerConfig.withDefaults(2);

  private final ControllerCore controller = new ControllerCore(CONFIG, List.of(N1, N2, N3));
  private final List<ControllerEffect> effects = new ArrayList<>();
  private long nowMs = 1_000;

  @Test
  void shouldWaitForANodeThatHasJustLostItsSession() {
    // given
    inOffice(M1, M2, M3);
    handle(new ControllerEvent.RegistrationsRead(List.of(M1, M2)));

    // when
    create(6, 2);

    // then
    assertThat(effects)
        .containsExactly(
            new ControllerEffect.AnswerAdmin(
                9, AdminResult.NOT_NOW, "not registered at the moment: [n3]"));
    handle(new ControllerEvent.RegistrationsRead(List.of(M1, M2, M3)));
    create(6, 2);
    assertThat(replicaCounts()).containsOnly(4);
  }

  @Test
  void shouldGiveAMissingNodeItsShareWhereTheOthersCanDoWithoutIt() {
    // given
    inOffice(M1, M3);
    nowMs += CONFIG.absenceMs();

    // when
    create(3, 3);

    // then
    assertThat(replicaCounts()).containsOnly(3);
    assertThat(written().states())
        .allMatch(state -> state.isr().size() == 2 && !state.leader().equals(N2));
  }

  @Test
  void shouldUseRegisteredNodesWhereAMissingOneWouldKeepAppendsOut() {
    // given
    inOffice(M1, M3);
    nowMs += CONFIG.absenceMs();

    // when
    create(3, 2);

    // then
    assertThat(written().assignment().replicas())
        .allSatisfy(one -> assertThat(one).containsExactlyInAnyOrder(N1, N3));
  }

  @Test
  void shouldNotCreateWhatCouldTakeNoAppends() {
    // given
    inOffice(M1);
    nowMs += CONFIG.absenceMs();

    // when
    create(1, 3);

    // then
    assertThat(effects)
        .containsExactly(
            new ControllerEffect.AnswerAdmin(
                9, AdminResult.NOT_NOW, "3 replicas need more nodes; registered are [n1]"));
  }

  private void inOffice(Member... registered) {
    handle(new ControllerEvent.Won(4));
    handle(new ControllerEvent.ClusterRead(List.of(registered), List.of(), Map.of()));
  }

  private void create(int partitions, int replicas) {
    handle(new ControllerEvent.CreateTopic(9, "new", new UUID(5, 5), partitions, replicas));
  }

  private void handle(ControllerEvent event) {
    effects.clear();
    controller.handle(event, nowMs, effects);
  }

  private ControllerEffect.WriteTopic written() {
    assertThat(effects).singleElement().isInstanceOf(ControllerEffect.WriteTopic.class);
    return (ControllerEffect.WriteTopic) effects.get(0);
  }

  private List<Integer> replicaCounts() {
    List<NodeId> all = written().assignment().replicas().stream().flatMap(List::stream).toList();
    return List.of(N1, N2, N3).stream().map(node -> Collections.frequency(all, node)).toList();
  }
}
