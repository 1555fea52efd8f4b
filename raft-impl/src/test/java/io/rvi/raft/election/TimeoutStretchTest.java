package io.rvi.raft.election;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the factor by which timeouts are stretched, with a minimum election timeout of 300 ms and
 * an update every 100 ms.
 */
final class TimeoutStretchTest {
  private static final int MANY = TimeoutStretch.REPLICAS_FREE + 1;

  private final TimeoutStretch stretch = new TimeoutStretch(300, 100);

  @Test
  void shouldKeepTheConfiguredTimeoutsWithFewReplicas() {
    List<Long> storm = Collections.nCopies(20, 5_000L);

    assertThat(stretch.next(TimeoutStretch.REPLICAS_FREE, 5_000, storm)).isOne();
  }

  @Test
  void shouldKeepThemThroughShortPausesAndAFewLongElections() {
    assertThat(stretch.next(MANY, 140, Collections.nCopies(7, 5_000L))).isOne();
  }

  @Test
  void shouldOutlastSeveralTimesTheLastPauseUpToALimit() {
    assertThat(stretch.next(MANY, 300, List.of())).isEqualTo(4);
    assertThat(stretch.next(MANY, 60_000, List.of())).isEqualTo(8);
  }

  @Test
  void shouldGiveManyUnfinishedElectionsAsLongAsTheyHaveTaken() {
    assertThat(stretch.next(MANY, 100, Collections.nCopies(8, 900L))).isEqualTo(3);
  }

  @Test
  void shouldReturnToTheConfiguredTimeouts() {
    double factor = stretch.next(MANY, 300, List.of());
    int reviews = 0;
    for (; factor > 1; reviews++) {
      factor = stretch.next(MANY, 100, List.of());
    }

    assertThat(reviews).as("two half-lives").isBetween(599, 601);
  }
}
