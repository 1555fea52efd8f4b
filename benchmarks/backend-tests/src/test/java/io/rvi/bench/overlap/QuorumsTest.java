package io.rvi.bench.overlap;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.NodeId;
import io.rvi.bench.host.Party;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests which partitions must make progress. In these tests, partition p has a replica on every
 * node except node p + 1.
 */
final class QuorumsTest {
  private final Quorums quorums = placed(false);

  @Test
  void shouldNeedTwoOfThreeReplicas() {
    assertThat(quorums.partitions(List.of(kill(1)))).containsExactly(0, 1, 2, 3);
    assertThat(quorums.partitions(List.of(kill(1), new Fault.HungDisk(new NodeId(3)))))
        .containsExactly(0, 2);
    assertThat(quorums.partitions(List.of(kill(1), kill(2), kill(3)))).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(Fault.Cut.Style.class)
  void shouldNeedTheSurvivorsToReachEachOther(Fault.Cut.Style style) {
    Fault.Cut cut = new Fault.Cut(List.of(node(2)), List.of(node(3)), style);

    assertThat(quorums.partitions(List.of(cut))).containsExactly(0, 1, 2, 3);
    assertThat(quorums.partitions(List.of(cut, kill(1)))).containsExactly(0, 1, 2);
  }

  @Test
  void shouldExcuseNeitherSlowLinksNorCutProducers() {
    Fault.Cut cut = new Fault.Cut(List.of(node(2)), Layout.PRODUCERS, Fault.Cut.Style.SILENT);

    assertThat(quorums.partitions(List.of(kill(1), cut, new Fault.SlowLinks(new NodeId(3), 1))))
        .containsExactly(0, 1, 2, 3);
  }

  @Test
  void shouldNeedTheSurvivorsToReachZooKeeper() {
    Fault.Cut cut =
        new Fault.Cut(List.of(node(2)), List.of(Party.zooKeeper(1)), Fault.Cut.Style.RESET);

    assertThat(placed(true).partitions(List.of(cut))).containsExactly(0, 1, 2, 3);
    assertThat(placed(true).partitions(List.of(cut, kill(1)))).containsExactly(0, 1);
  }

  @Test
  void shouldNotCountADamagedNodeUntilItHasCaughtUp() {
    quorums.damaged(new NodeId(2));
    assertThat(quorums.partitions(List.of(kill(1)))).containsExactly(0, 1);

    quorums.repaired();
    assertThat(quorums.partitions(List.of(kill(1)))).containsExactly(0, 1, 2, 3);
  }

  @Test
  void shouldAssumeAnyPlacementUntilAReassignmentHasSucceeded() {
    quorums.moving(0, new CompletableFuture<>()).complete(null);
    quorums.moving(1, new CompletableFuture<>()).completeExceptionally(new TimeoutException());
    assertThat(quorums.partitions(List.of(kill(1)))).containsExactly(0, 1, 2, 3);
    assertThat(quorums.partitions(List.of(kill(1), kill(2)))).isEmpty();

    place(quorums);
    assertThat(quorums.partitions(List.of(kill(1), kill(2)))).containsExactly(0);
  }

  private static Quorums placed(boolean zooKeeper) {
    Quorums quorums = new Quorums(zooKeeper);
    place(quorums);
    return quorums;
  }

  private static void place(Quorums quorums) {
    for (int partition = 0; partition < Layout.PARTITIONS; partition++) {
      NodeId spare = Layout.NODES.get(partition);
      quorums.placed(partition, Layout.NODES.stream().filter(node -> !node.equals(spare)).toList());
    }
  }

  private static Fault.Kill kill(int node) {
    return new Fault.Kill(new NodeId(node));
  }

  private static Party node(int node) {
    return Party.node(new NodeId(node));
  }
}
