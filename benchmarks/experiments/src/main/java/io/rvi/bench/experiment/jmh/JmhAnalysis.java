package io.rvi.bench.experiment.jmh;

import io.rvi.bench.analysis.DescribedFigure;
import io.rvi.bench.analysis.Figures;
import io.rvi.bench.analysis.Measurement;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.figure.Basis;
import io.rvi.bench.figure.DecisionTable;
import io.rvi.bench.figure.FigureContext.Role;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.figure.Problem;
import io.rvi.bench.figure.Severity;
import io.rvi.bench.finding.Warning;
import io.rvi.bench.model.Tolerance;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Predictions;
import io.rvi.bench.render.Block;
import io.rvi.bench.render.Section;
import io.rvi.bench.report.Analysis;
import io.rvi.bench.report.EndToEnd;
import io.rvi.bench.report.MissedLoads;
import io.rvi.bench.stats.Mark;
import io.rvi.bench.verify.CellVerdict;
import io.rvi.bench.verify.RawCheck;
import io.rvi.bench.verify.RunVerdict;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Judges and reports the scores of JMH benchmarks. */
public abstract class JmhAnalysis implements Analysis {
  /**
   * The experiment's name. It cannot be {@code jmh}, which is already a command and a configuration
   * key.
   */
  public static final String NAME = "jmh-results";

  private static final String TITLE = "JMH benchmarks";

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public void judge(RunData run, RunVerdict verdict) {
    judge(
        JmhResults.of(run),
        run.read("raw/" + Losses.FILE, Losses.class).orElse(Losses.NONE),
        verdict);
  }

  /**
   * Counts the forks. If a fork had been removed from JMH's results, {@link #check} would mistake
   * its samples for warm-up samples.
   */
  @Override
  public List<String> omissions(RunData run) {
    JmhResults results = JmhResults.of(run);
    return results.planned().stream().anyMatch(one -> failedForks(results, one) > 0)
        ? List.of("raw/jmh.json: lacks a planned fork")
        : List.of();
  }

  private static int failedForks(JmhResults results, Combination one) {
    return one.forks()
        - results.entriesOf(one).stream().mapToInt(JmhEntry::completeForks).min().orElse(0);
  }

  /**
   * Adds the problems in a JMH command's results to a verdict. This also works for a command that
   * wrote no bundle.
   */
  public static void judge(JmhResults results, Losses losses, RunVerdict verdict) {
    Set<String> unplanned = new HashSet<>(losses.cells());
    for (Combination one : results.planned()) {
      List<JmhEntry> entries = results.entriesOf(one);
      int failed = failedForks(results, one);
      for (Cell cell : one.cells()) {
        CellVerdict judged =
            of(verdict, cell, results.title(one), one.name() + results.variant(one));
        judged.addIf(
            failed > 0,
            Severity.INVALID,
            new Warning(
                Mark.FAILED, failed + " of " + Figures.count(one.forks(), "fork", "forks")));
        String name =
            Losses.name(Combination.directory(one.benchmark(), one.params()), cell.name());
        unplanned.remove(name);
        // Skip a loss that the disk-loss trial reported, because that loss has its own, more
        // specific mark.
        judged.addIf(
            losses.cells().contains(name)
                && entries.stream().noneMatch(entry -> entry.isSet(Labels.UNEXPLAINED_LOSS)),
            Severity.UNSAFE,
            new Warning(Mark.PROMISE_BROKEN));
      }
    }
    verdict.addIf(
        !unplanned.isEmpty(), Severity.UNSAFE, "a warm-up benchmark lost acknowledged records");
    results.entries().forEach(entry -> judge(results, entry, verdict));
    results.scores().forEach(score -> judge(results, score, verdict));
  }

  private static void judge(JmhResults results, JmhEntry entry, RunVerdict verdict) {
    for (Cell measured : entry.combination().cells()) {
      CellVerdict cell = of(verdict, measured, results.title(entry.combination()), entry.name());
      cell.addIf(entry.isSet(Labels.VIOLATIONS), Severity.UNSAFE, new Warning(Mark.PROMISE_BROKEN));
      cell.addIf(
          entry.isSet(Labels.UNEXPLAINED_LOSS),
          Severity.UNSAFE,
          new Warning(Mark.PROMISE_BROKEN_BY_LOSSES));
      cell.addIf(
          entry.isSet(Labels.UNAVAILABLE),
          Severity.INVALID,
          new Warning(Mark.FAILED, "acknowledged records could not be read back"));
      cell.addIf(
          entry.isSet(EndToEnd.UNRECEIVED), Severity.DEGRADED, "some records reached no consumer");
      cell.addIfApart(
          entry.isSet(Labels.of(measured, entry.combination().cells(), Labels.UNPAIRED)));
    }
  }

  private static boolean contradictsTheory(Score score) {
    Tolerance theory = Predictions.tolerance(score.cell());
    int expected =
        Map.of(
                MainFigure.CRASHES, theory.writesResume(),
                MainFigure.DISK_LOSSES, theory.permanentLoss(),
                MainFigure.DISK_LOSSES_IN_SYNC, theory.permanentLossFull())
            .getOrDefault(score.main(), Predictions.NO_THEORY);
    Double measured = score.figure().value();
    return expected != Predictions.NO_THEORY && measured != null && measured != expected;
  }

  private static void judge(JmhResults results, Score score, RunVerdict verdict) {
    JmhEntry entry = score.entry();
    CellVerdict cell = of(verdict, score.cell(), results.title(entry.combination()), entry.name());
    MainFigure.Kind kind = score.main().kind();
    if (kind != MainFigure.Kind.TAIL) {
      addMarks(results, score, verdict);
    }
    cell.addIf(
        contradictsTheory(score),
        Severity.CONTRADICTED,
        "the failures survived contradict the declared protocol");
    cell.addIf(score.entry().isUndecided(), Severity.DEGRADED, "crashes undecided");
    cell.addIf(
        score.main().equals(MainFigure.LOST) && Figures.value(score.cited()) > 0,
        Severity.UNSAFE,
        new Warning(Mark.PROMISE_BROKEN));
    int needed = entry.forksNeeded();
    if (kind.isUnderLoad() && entry.forks() < needed) {
      String text = DecisionTable.PREVIEW + ", fewer than " + needed + " forks";
      verdict.add(new Problem(Severity.DEGRADED, Problem.Scope.LOADS, null, text, text));
    }
  }

  private static void addMarks(JmhResults results, Score score, RunVerdict verdict) {
    JmhEntry entry = score.entry();
    String title = results.title(entry.combination());
    List<Mark> marks = new ArrayList<>(score.figure().marks());
    if (!entry.rules().countsMarkedForks()) {
      of(verdict, score.cell(), title, entry.name()).addMarks(marks);
      return;
    }
    // A ratio has the marks of both its medians, each of which answers for its own. The other marks
    // belong to the pair.
    for (Cell other : Labels.denominators(score.cell(), entry.combination().cells())) {
      if (score.main().equals(MainFigure.against(score.cell(), other))) {
        entry.scores().stream()
            .filter(one -> one.main().equals(MainFigure.P50))
            .filter(one -> one.cell().equals(score.cell()) || one.cell().equals(other))
            .forEach(median -> marks.removeAll(median.figure().marks()));
        title += ", relative to " + other.name();
      }
    }
    ForkMarks forks = entry.marks(score.cell(), score.main());
    CellVerdict cell = of(verdict, score.cell(), title, entry.name());
    marks.forEach(
        mark -> cell.addIf(true, Severity.DEGRADED, new Warning(mark, forks.share(mark))));
  }

  /**
   * Returns the verdict for one cell. {@code title} names the benchmark and its variant for
   * display, and {@code part} names them in figure ids.
   */
  private static CellVerdict of(RunVerdict verdict, Cell cell, String title, String part) {
    return verdict.cell(NAME, cell.name(), cell.name() + " under " + title).part(part);
  }

  @Override
  public List<DescribedFigure> headlineFigures(RunData run) {
    JmhPlan asked = JmhPlan.of(run);
    return Stream.concat(
            JmhResults.of(run).scores().stream()
                .map(score -> describe(score, score.pooledOperations(), asked)),
            PooledTail.of(run).stream()
                .map(tail -> describe(tail.score(), tail.operations(), asked)))
        .toList();
  }

  private static DescribedFigure describe(Score score, long pooledOperations, JmhPlan asked) {
    Combination combination = score.entry().combination();
    int size = Math.max(1, score.figure().forks());
    int forks = score.entry().forks();
    Measurement how =
        Measurement.of(score.sampleUnit(), NAME, score.cell().name(), size)
            .onClusters(Math.min(forks, size))
            .pooledOver(pooledOperations)
            .on(score.cell())
            .part(score.entry().name())
            .load(run -> ParameterWords.load(combination))
            .under("JMH " + combination.name())
            .as(score.main().role())
            .with(Basis.Trait.OWN_MARKS);
    Optional.ofNullable(score.main().against()).ifPresent(how::against);
    // Add these conditions before the parameters, because a citation that is too long drops its
    // last conditions.
    asked.conditions().forEach(how::under);
    if (score.main().role() != Role.BASELINE && score.entry().sharesServerJvm(score.cell())) {
      how.under(Basis.SERVER_JVM);
    }
    boolean hasOwnLength =
        combination.isPaired()
            && score.main().role() == Role.BASELINE
            && score.entry().rules().dividesFewForks();
    (hasOwnLength
            ? ParameterWords.withoutLength(combination, asked.changedParameters())
            : ParameterWords.conditions(combination, asked.changedParameters()))
        .forEach(how::under);
    if (score.main().kind().isUnderLoad()) {
      how.with(Basis.Trait.UNDER_LOAD, Basis.Trait.SPEED).under(Measurement.Condition.LINK_DELAY);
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
            ScoresFile.json(
                JmhResults.asPrinted(run).scores(), asked.sharedParameters(run.settings())),
            VisualizerFile.NAME,
            VisualizerFile.json(
                results, asked.changedParameters(), asked.sharedParameters(run.settings())));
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
    List<Section> sections = new ArrayList<>(missedLoads(run).sections("Missed rates"));
    if (!notes.isEmpty()) {
      sections.add(new Section(Score.JMH, TITLE, notes).onFirstScreen());
    }
    return sections;
  }

  private static MissedLoads missedLoads(RunData run) {
    JmhResults results = JmhResults.of(run);
    MissedLoads missed =
        new MissedLoads(
            results.planned().stream().flatMap(one -> one.cells().stream()).toList(), false);
    for (JmhEntry entry : results.entries()) {
      entry.combination().cells().stream()
          .filter(entry::missedRate)
          .forEach(cell -> missed.add(cell, PooledTail.loads(run, entry, cell)));
    }
    return missed;
  }
}
