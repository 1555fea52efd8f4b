package io.rvi.bench.experiment.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.bundle.OperationLines.Line;
import io.rvi.bench.experiment.deployment.DeploymentFinding.Trial;
import io.rvi.bench.experiment.deployment.DeploymentFinding.Victim;
import java.util.List;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests how the stall of one partition is measured. An append is scheduled every 100 time units,
 * and the failure occurs at time 1,000.
 */
final class StallTest {
  private static final long THRESHOLD = 150;
  private static final long FAILS = -1;
  private static final Trial TRIAL =
      new Trial(
          DeploymentPlan.Event.NODE_KILL,
          new Victim(1, List.of(0), List.of()),
          500,
          1_000,
          3_000,
          "");

  private static Stall stall(long phase, LongUnaryOperator ack) {
    List<Line> appends =
        LongStream.iterate(phase, due -> due < 4_000, due -> due + 100)
            .mapToObj(
                due ->
                    ack.applyAsLong(due) == FAILS
                        ? new Line(due, due, due + 1, "unknown")
                        : new Line(due, due, ack.applyAsLong(due), "committed"))
            .toList();
    return Stall.of(appends, TRIAL, THRESHOLD);
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 1, 50, 99})
  void shouldNotDependOnWhenTheNextAppendWasDue(long phase) {
    assertThat(stall(phase, due -> due + 5 <= 1_000 ? due + 5 : Math.max(due + 5, 1_640)))
        .isEqualTo(new Stall(640, true, true));
  }

  @Test
  void shouldGiveTheLongestWaitOfAPartitionThatKeptServing() {
    assertThat(stall(0, due -> due + (due == 1_200 ? 40 : 5)))
        .isEqualTo(new Stall(40, false, true));
  }

  @Test
  void shouldCountALateStallFromItsFirstAppend() {
    assertThat(stall(0, due -> due < 2_000 ? due + 5 : Math.max(due + 5, 2_400)))
        .isEqualTo(new Stall(400, true, true));
  }

  @Test
  void shouldLastUntilTheSlowestProducerIsServed() {
    assertThat(
            stall(
                0,
                due -> due < 1_000 ? due + 5 : Math.max(due + 5, due % 300 == 0 ? 2_500 : 1_640)))
        .isEqualTo(new Stall(2_500 - 1_200, true, true));
  }

  @Test
  void shouldNotAddUpTheWaitsOfASlowPartition() {
    assertThat(stall(0, due -> due + (due >= 1_000 && due < 2_000 ? 280 : 5)))
        .isEqualTo(new Stall(280, true, true));
  }

  @Test
  void shouldNotTakeQuickFailuresForService() {
    assertThat(stall(0, due -> due >= 1_000 && due < 1_800 ? FAILS : due + 5))
        .isEqualTo(new Stall(805, true, true));
  }

  @Test
  void shouldBeALowerBoundIfOnlyTheHealEndedIt() {
    assertThat(stall(0, due -> due < 1_000 ? due + 5 : Math.max(due + 5, 3_500)))
        .isEqualTo(new Stall(2_000, true, false));
  }

  @Test
  void shouldIgnoreWaitsOutsideTheFailure() {
    assertThat(stall(0, due -> due == 600 || due == 3_100 ? due + 300 : due + 5))
        .isEqualTo(new Stall(5, false, true));
  }

  @Test
  void shouldNotTakeAShortWaitThatIsOpenAtTheHealForAStop() {
    assertThat(stall(0, due -> due + (due == 2_900 ? 120 : 5)))
        .isEqualTo(new Stall(100, false, true));
  }
}
