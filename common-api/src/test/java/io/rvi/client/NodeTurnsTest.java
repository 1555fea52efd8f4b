package io.rvi.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests how sixteen partitions take turns sending to one node, on a simulated clock. */
final class NodeTurnsTest {
  private static final long TOLERANCE = 40;
  private static final long FAST = 1;
  private static final long SLOW = 100;

  private boolean mayLimit = true;
  private final NodeTurns node = new NodeTurns(Duration.ofNanos(TOLERANCE), () -> mayLimit);
  private final List<Integer> granted = new ArrayList<>();
  private final List<NodeTurns.Turn> turns =
      IntStream.range(0, 16).mapToObj(i -> node.new Turn(() -> granted.add(i))).toList();
  private long now;

  /**
   * Makes all partitions ask for permission to send at the same time, and returns how many are
   * admitted.
   */
  private long round(long responseTime) {
    long admitted = turns.stream().filter(NodeTurns.Turn::take).count();
    long sent = now;
    now += responseTime;
    for (int i = 0; i < admitted; i++) {
      node.responded(sent, now);
    }
    turns.forEach(NodeTurns.Turn::release);
    granted.clear();
    return admitted;
  }

  private List<Long> rounds(int count, long responseTime) {
    return IntStream.range(0, count).mapToObj(i -> round(responseTime)).toList();
  }

  private void overload() {
    round(FAST);
    rounds(3, SLOW);
  }

  @Test
  void shouldNotLimitADistantNode() {
    assertThat(rounds(10, 10 * SLOW)).containsOnly(16L);
  }

  @Test
  void shouldNotLimitANodeWhoseResponseTimeOnlyVaries() {
    Random random = new Random(1);
    turns.forEach(NodeTurns.Turn::take);

    for (int i = 0; i < 10_000; i++) {
      long sent = now;
      now += random.nextInt(4) == 0 ? SLOW : FAST;
      node.responded(sent, now);
    }
    turns.forEach(NodeTurns.Turn::release);

    assertThat(round(FAST)).isEqualTo(16);
    assertThat(turns).allMatch(NodeTurns.Turn::mayPipeline);
  }

  @Test
  void shouldNotLimitAClientWithFewPartitions() {
    mayLimit = false;
    overload();

    assertThat(round(SLOW)).isEqualTo(16);
    assertThat(turns).allMatch(NodeTurns.Turn::mayPipeline);
  }

  @Test
  void shouldPipelineOnlyWithATurnThatNobodyWaitsFor() {
    overload();
    turns.subList(0, 2).forEach(NodeTurns.Turn::take);
    assertThat(turns.subList(0, 3))
        .map(NodeTurns.Turn::mayPipeline)
        .containsExactly(true, true, false);

    turns.get(2).take();

    assertThat(turns).noneMatch(NodeTurns.Turn::mayPipeline);
  }

  @Test
  void shouldHalveTheLimitOncePerSlowRound() {
    round(FAST);

    assertThat(rounds(4, SLOW)).containsExactly(16L, 8L, 4L, 2L);
  }

  @Test
  void shouldLiftTheLimitWhenTheNodeRecovers() {
    overload();

    assertThat(rounds(20, FAST)).isSorted().startsWith(2L).endsWith(16L);
  }

  @Test
  void shouldLiftTheLimitIfTheNodeIsAsSlowWithoutLoad() {
    overload();

    assertThat(rounds(20, SLOW)).isSorted().startsWith(2L).endsWith(16L);
  }

  @Test
  void shouldGrantTurnsInTheOrderOfArrival() {
    overload();
    turns.subList(0, 4).forEach(NodeTurns.Turn::take);

    assertThat(turns.get(0).take()).as("a second turn ahead of those that wait").isFalse();
    assertThat(turns.get(2).take()).isTrue();
    turns.get(1).release();
    turns.get(2).release();

    assertThat(granted).containsExactly(2, 3, 0);
    assertThat(turns.get(0).take()).isTrue();
  }

  @Test
  void shouldPassOnATurnThatWasGrantedButNotUsed() {
    overload();
    turns.subList(0, 5).forEach(NodeTurns.Turn::take);

    turns.get(3).release();
    turns.get(0).release();
    turns.get(2).release();

    assertThat(granted).containsExactly(2, 4);
  }

  @Test
  void shouldNotLetStalledPartitionsHoldUpTheOthers() {
    overload();
    turns.forEach(NodeTurns.Turn::take);

    turns.get(0).stalled();
    turns.get(0).stalled();
    turns.get(1).stalled();

    assertThat(granted).containsExactly(2, 3, 4, 5);
  }
}
