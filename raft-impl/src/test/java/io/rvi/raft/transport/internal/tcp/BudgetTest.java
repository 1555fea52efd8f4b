package io.rvi.raft.transport.internal.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the order and the limit of a {@link Budget}. */
final class BudgetTest {
  private static final int LIMIT = 100;

  private final Budget budget = new Budget(LIMIT);
  private final List<String> granted = new ArrayList<>();

  private Budget.Claim claim(String name, Object owner, long bytes) {
    return budget.claim(owner, bytes, () -> granted.add(name));
  }

  @Test
  void shouldNotLetASmallClaimOvertakeALargeOne() {
    Budget.Claim first = claim("first", Budget.ANYONE, 60);
    Budget.Claim large = claim("large", Budget.ANYONE, 60);
    Budget.Claim small = claim("small", Budget.ANYONE, 1);
    assertThat(List.of(first, large, small))
        .extracting(Budget.Claim::isGranted)
        .containsExactly(true, false, false);

    first.release();

    assertThat(granted).containsExactly("large", "small");
    assertThat(budget.isContended()).isFalse();
  }

  @Test
  void shouldGrantTheNextClaimWhenOneStopsWaiting() {
    claim("first", Budget.ANYONE, 60);
    Budget.Claim large = claim("large", Budget.ANYONE, 60);
    claim("small", Budget.ANYONE, 40);

    large.release();
    large.release();

    assertThat(granted).containsExactly("small");
    assertThat(claim("beyond", Budget.ANYONE, 1).isGranted()).isFalse();
  }

  @Test
  void shouldServeAnOwnerWhileAStuckOneHoldsEverything() {
    claim("stuck", "a", LIMIT);
    claim("stuck again", "a", 1);
    Budget.Claim first = claim("first", "b", 2 * LIMIT);
    claim("second", "b", 10);
    claim("third", "b", 10);
    assertThat(first.isGranted()).isTrue();

    first.release();

    assertThat(granted).containsExactly("second");
  }

  @Test
  void shouldCountWhatAClaimGrowsBy() {
    Budget.Claim first = claim("first", Budget.ANYONE, 1);
    first.grow(LIMIT - 1);
    claim("second", Budget.ANYONE, 1);
    assertThat(budget.isContended()).isTrue();

    first.release();

    assertThat(claim("rest", Budget.ANYONE, LIMIT - 1).isGranted()).isTrue();
  }

  static IntStream seeds() {
    return IntStream.range(0, 50);
  }

  private record Open(Budget.Claim claim, int bytes) {}

  @ParameterizedTest
  @MethodSource("seeds")
  void shouldExceedItsLimitByAtMostOneClaimPerOwnerAndGrantAllInTheEnd(int seed) {
    int owners = 3;
    int claimMax = 40;
    Random random = new Random(seed);
    List<Open> open = new ArrayList<>();
    for (int step = 0; step < 300; step++) {
      if (open.isEmpty() || random.nextInt(5) < 3) {
        int bytes = 1 + random.nextInt(claimMax);
        open.add(new Open(claim("any", random.nextInt(owners), bytes), bytes));
      } else {
        open.remove(random.nextInt(open.size())).claim().release();
      }
      assertThat(open.stream().filter(one -> one.claim().isGranted()).mapToInt(Open::bytes).sum())
          .isLessThanOrEqualTo(LIMIT + owners * claimMax);
    }
    for (Open oldest : open) {
      assertThat(oldest.claim().isGranted()).isTrue();
      oldest.claim().release();
    }
  }
}
