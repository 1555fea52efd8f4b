package io.rvi.bench.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Flush;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.Cell;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests which parts of an estimate follow the speed of the cores. */
final class TimeRangeTest {
  private static final List<Cell> RAFT =
      List.of(new Cell("raft", 3, Flush.NONE, 1024, Topology.PROCESSES, Map.of(), false));

  @Test
  void shouldNotLetTheCoresChangeTheLengthOfALoad() {
    assertThat(TimeRange.ofLoads(3_600, 0, RAFT).explained())
        .isEqualTo("about 60 min on two idle cores.");
  }

  @Test
  void shouldLetOnlyTheWarmUpFollowTheCores() {
    TimeRange range = TimeRange.ofLoads(780, 180, RAFT).times(5);

    assertThat(range.explained())
        .isEqualTo(
            "55 to 65 min on two idle cores, depending on their speed."
                + " Warming up takes 5 to 15 min of that.");
  }
}
