package io.rvi.bench.internal.experiments.jmh;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Flush;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.internal.judgements.RunVerdict;
import io.rvi.bench.internal.stored.plan.Rules;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.result.Json;
import io.rvi.bench.result.Validity;
import io.rvi.bench.stats.Mark;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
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

  private JmhResults results() {
    Stream.of(ISR_P50, RAFT_P50, RAFT_P99, RATIO)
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
  @EnumSource(names = {"SATURATED", "REPLICA_DROPPED", "NOT_READ_BACK"})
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
