package io.rvi.raft.transport;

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
  private static final int MIB = 1 << 20;
  private static final int LIMIT = 16 * MIB;

  private final Budget budget = new Budget(LIMIT);
  private final List<String> granted = new ArrayList<>();

  private Budget.Claim claim(String name, Object owner, long bytes) {
    return budget.claim(owner, bytes, () -> granted.add(name));
  }

  /** Returns the bytes that an owner gets before it has to wait. */
  private long fill(Object owner, int claimBytes) {
    long bytes = 0;
    while (claim("filler", owner, claimBytes).isGranted()) {
      bytes += claimBytes;
    }
    return bytes;
  }

  @Test
  void shouldNotLetASmallClaimOvertakeALargeOneOfItsOwner() {
    Budget.Claim first = claim("first", Budget.ANYONE, LIMIT);
    Budget.Claim large = claim("large", Budget.ANYONE, LIMIT - 1);
    Budget.Claim small = claim("small", Budget.ANYONE, 1);
    assertThat(List.of(first, large, small))
        .extracting(Budget.Claim::isGranted)
        .containsExactly(true, false, false);

    first.release();

    assertThat(granted).containsExactly("large", "small");
    assertThat(budget.isContended()).isFalse();
  }

  @Test
  void shouldNotGrantAClaimThatHasStoppedWaiting() {
    Budget.Claim first = claim("first", Budget.ANYONE, LIMIT);
    Budget.Claim large = claim("large", Budget.ANYONE, LIMIT);
    claim("small", Budget.ANYONE, 1);

    large.release();
    large.release();
    first.release();

    assertThat(granted).containsExactly("small");
  }

  @Test
  void shouldLeaveHalfOfWhatIsFreeWhenAnOwnerIsStuck() {
    assertThat(fill("first", MIB)).isEqualTo(LIMIT / 2);
    assertThat(fill("second", MIB)).isEqualTo(LIMIT / 4);
  }

  @Test
  void shouldGiveAnOwnerItsAllowanceWhileStuckOnesHoldEverything() {
    for (int owner = 0; owner < 100; owner++) {
      fill(owner, MIB);
    }

    assertThat(fill("healthy", 1 << 10)).isEqualTo(Budget.ALLOWANCE_BYTES);
    assertThat(claim("large", "another", 2 * LIMIT).isGranted()).isTrue();
  }

  @Test
  void shouldCountWhatAClaimGrowsBy() {
    Budget.Claim first = claim("first", Budget.ANYONE, 1);
    first.grow(LIMIT - 1);
    claim("second", Budget.ANYONE, 1);
    assertThat(budget.isContended()).isTrue();

    first.release();

    assertThat(budget.hasRoom(LIMIT - 1)).isTrue();
    assertThat(budget.hasRoom(LIMIT)).isFalse();
  }

  static IntStream seeds() {
    return IntStream.range(0, 50);
  }

  private record Open(Budget.Claim claim, int bytes) {}

  @ParameterizedTest
  @MethodSource("seeds")
  void shouldExceedItsLimitByAtMostTheAllowanceAndOneClaimPerOwnerAndGrantAllInTheEnd(int seed) {
    int owners = 3;
    int claimMax = 2 * MIB;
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
          .isLessThanOrEqualTo(LIMIT + owners * (Budget.ALLOWANCE_BYTES + claimMax));
    }
    for (Open oldest : open) {
      assertThat(oldest.claim().isGranted()).isTrue();
      oldest.claim().release();
    }
  }
}
