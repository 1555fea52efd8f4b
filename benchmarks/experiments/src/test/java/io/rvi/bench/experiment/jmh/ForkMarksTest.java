package io.rvi.bench.experiment.jmh;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Flush;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.Validity;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Plans;
import io.rvi.bench.plan.Rules;
import io.rvi.bench.stats.Mark;
import io.rvi.bench.testing.Checkout;
import io.rvi.bench.verify.RunVerdict;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Tests which marks of single forks reach a JMH figure and the run's verdict. */
final class ForkMarksTest {
  private static final int FORKS = 5;
  private static final Cell ISR = cell("isr", Flush.GROUP);
  private static final Cell RAFT = cell("raft", Flush.NONE);
  private static final String ISR_P50 = "isr.n3.group.p50";
  private static final String RAFT_P50 = "raft.n3.none.p50";
  private static final String RAFT_P99 = "raft.n3.none.p99";
  private static final String RATIO = "isr.n3.group.p50.against-raft-flush-none";
  private static final Combination PAIRED =
      new Combination(
          "io.rvi.LatencyByReplicas.trial",
          Map.of(Combination.BACKENDS, "isr+raft"),
          List.of(ISR, RAFT),
          FORKS);

  private final ObjectNode secondary = Json.object();

  private static Cell cell(String backend, Flush flush) {
    return new Cell(backend, 3, flush, 1024, Topology.PROCESSES, Map.of(), false);
  }

  /** Reports 1 in the forks from {@code from} up to {@code to}, and nothing in the others. */
  private static void report(ObjectNode metric, int from, int to) {
    ArrayNode forks = metric.put("scoreUnit", "ms").putArray("rawData");
    for (int fork = 0; fork < FORKS; fork++) {
      ArrayNode iterations = forks.addArray();
      if (fork >= from && fork < to) {
        iterations.add(1.0);
      }
    }
  }

  private void mark(Mark mark, int from, int to, String... figures) {
    for (String figure : figures) {
      report(secondary.putObject(Labels.mark(figure, mark)), from, to);
    }
  }

  /** Reports Raft's median in each fork; NaN stands for a fork without one. */
  private void raftMedians(String values) {
    ArrayNode forks = secondary.putObject(RAFT_P50).put("scoreUnit", "ms").putArray("rawData");
    Stream.of(values.split(" ", -1)).map(Double::valueOf).forEach(one -> forks.addArray().add(one));
  }

  private JmhResults results() {
    Stream.of(ISR_P50, RAFT_P50, RAFT_P99, RATIO)
        .filter(figure -> !secondary.has(figure))
        .forEach(figure -> report(secondary.putObject(figure), 0, FORKS));
    ObjectNode entry = Json.object().put("benchmark", PAIRED.benchmark()).put("mode", "ss");
    PAIRED.params().forEach(entry.putObject("params")::put);
    report(entry.putObject("primaryMetric"), 0, FORKS);
    entry.set("secondaryMetrics", secondary);
    return new JmhResults(List.of(PAIRED), Json.object().arrayNode().add(entry));
  }

  private CitedFigure raft(MainFigure main) {
    return results().scores().stream()
        .filter(score -> score.cell().equals(RAFT) && score.main().equals(main))
        .findFirst()
        .orElseThrow()
        .cited();
  }

  private RunVerdict verdict() {
    RunVerdict verdict = new RunVerdict();
    JmhAnalysis.judge(results(), Losses.NONE, verdict);
    return verdict;
  }

  @Test
  void shouldCountAMinorityOfForksButMarkOnlyTheTail() {
    mark(Mark.CPU_STARVED, 1, 3, RAFT_P50, RAFT_P99, RATIO);

    assertThat(raft(MainFigure.P50).marks()).isEmpty();
    assertThat(raft(MainFigure.P50).note()).isEqualTo("CPU STARVED in 2 of 5 forks");
    assertThat(raft(MainFigure.P99).marks()).containsExactly(Mark.CPU_STARVED);
    assertThat(verdict().validity()).isEqualTo(Validity.VALID);
  }

  @ParameterizedTest
  @CsvSource({
    "2 2 2 20 20, 9.2, true",
    "2 2 2 1 1, 1.6, true",
    "NaN 2 2 20 2, 6.5, true",
    "2 2 2 2.6 2.6, 2.24, true",
    "2 2 2 2.4 2.4, 2.16, false",
    "1 2 3 3.5 3.5, 2.6, true"
  })
  void shouldMarkAMeanThatAMinorityOfForksMoved(String values, double mean, boolean isMarked) {
    raftMedians(values);
    mark(Mark.CPU_STARVED, 3, FORKS, RAFT_P50);

    assertThat(raft(MainFigure.P50).value()).isEqualTo(mean);
    assertThat(raft(MainFigure.P50).marks().contains(Mark.CPU_STARVED)).isEqualTo(isMarked);
    assertThat(verdict().validity()).isEqualTo(isMarked ? Validity.DEGRADED : Validity.VALID);
  }

  @Test
  void shouldNotLetForksWithDifferentMarksVouchForEachOther() {
    raftMedians("2 2 2 20 20");
    mark(Mark.LINKS_DELAYED, 0, FORKS, RAFT_P50);
    mark(Mark.NOT_STEADY, 3, 4, RAFT_P50);
    mark(Mark.CPU_STARVED, 4, FORKS, RAFT_P50);

    assertThat(raft(MainFigure.P50).marks()).contains(Mark.NOT_STEADY, Mark.CPU_STARVED);
  }

  /** Returns a published run with one or two starved forks, as if it had today's rules. */
  private static RunData published() {
    LoadSpec loadSpec = LoadSpec.builder(1).measured(Duration.ofSeconds(1)).lossRecords(0).build();
    return new RunData(
        Plans.of("test", 1, 1, loadSpec, List.of(), null),
        new Findings(List.of(), List.of(), List.of(), true),
        Checkout.bundle("20270103T055124Z-71e485e1"));
  }

  @Test
  @Tag("slow")
  void shouldNotMarkRealMediansThatStarvedForksHardlyMoved() {
    assertThat(JmhResults.of(published()).scores())
        .filteredOn(score -> score.main().kind() != MainFigure.Kind.TAIL)
        .map(Score::figure)
        .filteredOn(figure -> !figure.remark().isEmpty())
        .hasSize(8)
        .allMatch(figure -> figure.marks().isEmpty());
  }

  @Test
  @Tag("slow")
  void shouldCountTheMarkedForksOfAPooledTail() {
    assertThat(JmhResults.of(published()).scores())
        .map(Score::cited)
        .filteredOn(p99 -> p99.id().toString().endsWith("raft-n5-group-1024/LatencyByReplicas.p99"))
        .singleElement()
        .satisfies(
            p99 -> {
              assertThat(p99.marks()).contains(Mark.CPU_STARVED);
              assertThat(p99.note())
                  .startsWith("pooled over 4000 operations; CPU STARVED in 2 of 5 forks");
            });
  }

  @ParameterizedTest
  @ValueSource(ints = {3, FORKS})
  void shouldDegradeAStarvedRunAndBlameOnlyTheStarvedCell(int starved) {
    mark(Mark.CPU_STARVED, 0, starved, RAFT_P50, RATIO);

    assertThat(raft(MainFigure.P50).marks()).containsExactly(Mark.CPU_STARVED);
    assertThat(verdict().validity()).isEqualTo(Validity.DEGRADED);
    assertThat(verdict().reasons())
        .containsExactly(
            "raft-n3-none-1024 under LatencyByReplicas: CPU STARVED: in %d of 5 forks"
                .formatted(starved));
  }

  @Test
  void shouldBlameThePairIfOnlyTheirRatioIsMarkedInHalfOfTheForks() {
    mark(Mark.CPU_STARVED, 0, 2, RAFT_P50);
    mark(Mark.CPU_STARVED, 2, 3, ISR_P50);
    mark(Mark.CPU_STARVED, 0, 3, RATIO);

    assertThat(verdict().reasons())
        .singleElement()
        .asString()
        .contains(ISR.name(), "relative to " + RAFT.name(), "in 3 of 5 forks");
  }

  @ParameterizedTest
  @EnumSource(names = {"REPLICA_DROPPED", "NOT_READ_BACK"})
  void shouldNeedOnlyOneForkForAMarkThatOtherForksCannotOutweigh(Mark mark) {
    mark(mark, 4, FORKS, RAFT_P50);

    assertThat(raft(MainFigure.P50).marks()).containsExactly(mark);
  }

  @Test
  void shouldLetOneForkMarkAMedianUnderEarlierRules() {
    mark(Mark.CPU_STARVED, 0, 1, RAFT_P50);
    JmhEntry earlier = new JmhEntry(PAIRED, results().entries().get(0).json(), "", new Rules(18));

    assertThat(earlier.scores())
        .filteredOn(score -> !score.figure().marks().isEmpty())
        .singleElement()
        .matches(score -> score.cell().equals(RAFT) && score.figure().remark().isEmpty());
  }
}
