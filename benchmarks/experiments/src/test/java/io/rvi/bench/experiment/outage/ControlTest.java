package io.rvi.bench.experiment.outage;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.analysis.DescribedFigure;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.OutageFinding;
import io.rvi.bench.finding.OutageFinding.Trial;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.OutageEvent;
import io.rvi.bench.plan.Plans;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests when a stall is judged to be no longer than the gaps between acknowledgements that occur
 * without a fault. In the synthetic test data, a plus sign marks a gap that did not end.
 */
final class ControlTest {

  private static final String QUIET = "15 16 16 17 18";
  private static final String STALLED = "690 695 700 705 710";

  @ParameterizedTest
  @CsvSource({
    "15 16 16 17 18, 14 15 20 21 36, true, both margins are met exactly",
    "15 16 16 17 18, 14 15 21 21 21, false, the median is longer",
    "15 16 16 17 18, 14 15 16 17 37, false, one trial stalled",
    "15 16 16 17 18, 14 15 16 17 18+, false, writes did not resume",
    "15 16 16 17 18, 14 15 16 17, false, too few trials",
    "15 16 16 17 85, 60 65 70 75 80, false, a disturbed control excuses no stall",
    "16 200, 60 65 70 75 80, false, nor does it with two trials",
    "16 17, 14 15 16 17 18, true, two control trials suffice",
    "16, 14 15 16 17 18, false, one does not"
  })
  void shouldFindNoStallOnlyWithinTheMargins(
      String control, String kills, boolean isNone, String why) {
    assertThat(withoutStall(cluster("a", control, kills))).as(why).hasSize(isNone ? 1 : 0);
  }

  @Test
  void shouldSwapTheFindingWithTheData() {
    assertThat(withoutStall(cluster("a", QUIET, STALLED), cluster("b", QUIET, QUIET)))
        .containsExactly("outage/b/follower-kill.p50 none (16 ms)");
    assertThat(withoutStall(cluster("a", QUIET, QUIET), cluster("b", QUIET, STALLED)))
        .containsExactly("outage/a/follower-kill.p50 none (16 ms)");
  }

  @Test
  void shouldNotUseTheControlOfAnotherCell() {
    assertThat(withoutStall(cluster("a", QUIET, STALLED), cluster("b", STALLED, "1"))).isEmpty();
  }

  private static List<String> withoutStall(OutageFinding... clusters) {
    LoadSpec loadSpec =
        LoadSpec.builder(200).resumeMax(Duration.ofSeconds(5)).lossRecords(0).build();
    RunData run =
        new RunData(
            Plans.of("test", 1, 1, loadSpec, List.of(), null),
            new Findings(List.of(), List.of(), List.of(clusters), true),
            null);
    return DescribedFigure.figures(new OutageExperiment().headlineFigures(run)).stream()
        .filter(CitedFigure::likeControl)
        .map(figure -> figure.id() + " " + figure.shortText())
        .toList();
  }

  private static OutageFinding cluster(String cell, String controlMs, String killsMs) {
    List<Trial> trials =
        Stream.concat(
                trials(OutageEvent.NONE, controlMs), trials(OutageEvent.FOLLOWER_KILL, killsMs))
            .toList();
    return new OutageFinding(cell, 0, 1, 600, trials, null, null, null);
  }

  private static Stream<Trial> trials(OutageEvent event, String gapsMs) {
    OutageFinding.Times times = new OutageFinding.Times(0, 0, 0, 0, null, null, null);
    return Stream.of(gapsMs.split(" ", -1))
        .map(
            ms ->
                new OutageFinding.Gap(
                    0,
                    Long.parseLong(ms.replace("+", "")) * 1_000_000,
                    !ms.endsWith("+"),
                    1,
                    null,
                    null))
        .map(gap -> new Trial(event, "made up", "made up", null, false, times, gap, null));
  }
}
