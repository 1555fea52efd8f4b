package io.rvi.bench.internal.experiments.jmh;

import io.rvi.bench.internal.documents.ExperimentReport;
import io.rvi.bench.internal.documents.render.Block;
import io.rvi.bench.internal.documents.render.Section;
import io.rvi.bench.internal.figures.RunData;
import io.rvi.bench.internal.figures.description.DescribedFigure;
import io.rvi.bench.internal.figures.description.Measurement;
import io.rvi.bench.internal.judgements.RawCheck;
import io.rvi.bench.internal.stored.meaning.Basis;
import io.rvi.bench.result.FigureId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The figures, tables and score files of a JMH bundle. */
final class JmhReporter implements ExperimentReport {
  private static final String TITLE = "JMH benchmarks";

  @Override
  public List<DescribedFigure> headlineFigures(RunData run) {
    JmhPlan asked = JmhPlan.of(run);
    return Stream.concat(
            JmhResults.of(run).scores().stream().map(score -> describe(score, 0, asked)),
            PooledTail.of(run).stream()
                .map(tail -> describe(tail.score(), tail.operations(), asked)))
        .toList();
  }

  private static DescribedFigure describe(Score score, long pooledOperations, JmhPlan asked) {
    Combination combination = score.entry().combination();

    Measurement how =
        Measurement.ofTrials(
                JmhAnalysis.NAME, score.cell().name(), Math.max(1, score.figure().forks()))
            .onClusters(Math.min(score.entry().forks(), Math.max(1, score.figure().forks())))
            .pooledOver(pooledOperations)
            .on(score.cell())
            .part(score.entry().name())
            .load(run -> ParameterWords.load(combination))
            .under("JMH " + combination.name())
            .with(Basis.Trait.OWN_MARKS);
    // Add these conditions before the parameters, because a citation that is too long drops its
    // last conditions.
    asked.conditions().forEach(how::under);
    ParameterWords.conditions(combination, asked.changedParameters()).forEach(how::under);
    if (score.main().kind().isUnderLoad()) {
      how.with(Basis.Trait.UNDER_LOAD, Basis.Trait.SPEED);
    } else if (score.main().kind() != MainFigure.Kind.TOTAL) {
      how.under(
          Measurement.Condition.FAILURE_DETECTION, Measurement.Condition.SERVICE_KEPT_RUNNING);
    }
    return how.statistic(score.cited(), score.main().meaning() + " (" + score.method() + ").");
  }

  @Override
  public Map<FigureId, String> variants(RunData run) {
    return JmhResults.of(run).variantsInWords(pooled(run));
  }

  private static List<Score> pooled(RunData run) {
    return PooledTail.of(run).stream().map(PooledTail::score).toList();
  }

  @Override
  public void check(RunData run, RawCheck check) {
    JmhResults.of(run).entries().forEach(entry -> new TrialCheck(run, check, entry).verify());
  }

  @Override
  public Map<String, String> files(RunData run) {
    JmhResults results = JmhResults.of(run);
    JmhPlan asked = JmhPlan.of(run);
    return results.planned().isEmpty()
        ? Map.of()
        : Map.of(
            ScoresFile.NAME,
            ScoresFile.json(JmhResults.asPrinted(run).scores(), asked.sharedParameters()),
            VisualizerFile.NAME,
            VisualizerFile.json(results, asked.changedParameters(), asked.sharedParameters()));
  }

  @Override
  public List<String> sources(FigureId id) {
    if (!id.experiment().equals(Score.JMH)) {
      return List.of();
    }
    String benchmark = Pattern.quote(id.metric().split("\\.", 2)[0]);
    return List.of(
        Pattern.quote("raw/" + JmhPlan.FILE),
        "raw/jmh/" + benchmark + "-\\w+/f\\d+/(" + Pattern.quote(id.cell()) + "/)?[^/]+");
  }

  @Override
  public List<Section> tables(RunData run) {
    JmhPlan asked = JmhPlan.of(run);
    List<Block> notes =
        new ArrayList<>(JmhResults.of(run).notes(asked.changedParameters(), pooled(run), true));
    if (!asked.conditions().isEmpty()) {
      notes.add(new Block.Paragraph("JMH ran with " + String.join(", ", asked.conditions()) + "."));
    }
    return notes.isEmpty()
        ? List.of()
        : List.of(new Section(Score.JMH, TITLE, notes).onFirstScreen());
  }
}
