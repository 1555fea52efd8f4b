package io.rvi.bench.experiment.rate;

import io.rvi.bench.analysis.DescribedFigure;
import io.rvi.bench.analysis.ExportedLoad;
import io.rvi.bench.analysis.Figures;
import io.rvi.bench.analysis.Measurement;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.analysis.SharedClusters;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.figure.Basis;
import io.rvi.bench.figure.Digits;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.finding.RateFinding;
import io.rvi.bench.finding.RateVerdict;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Layouts;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.RateGroups;
import io.rvi.bench.plan.RatePlan;
import io.rvi.bench.plan.Repetitions;
import io.rvi.bench.plan.Rules;
import io.rvi.bench.plan.Workload.Layout;
import io.rvi.bench.render.Section;
import io.rvi.bench.report.Analysis;
import io.rvi.bench.report.DerivedTables;
import io.rvi.bench.report.EndToEnd;
import io.rvi.bench.report.Subject;
import io.rvi.bench.stats.Mark;
import io.rvi.bench.verify.CellVerdict;
import io.rvi.bench.verify.RawCheck;
import io.rvi.bench.verify.RunVerdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Judges and reports latency against offered rate, and the highest rate sustained. */
public abstract class RateAnalysis implements Analysis {
  /** The experiment's name in the {@code experiment} setting. */
  public static final String NAME = "rate";

  /** The metric name of the highest sustained rate. */
  static final String SUSTAINED = "sustained";

  /** The metric name of the next higher rate that was tried. */
  static final String NEXT = SUSTAINED + ".next";

  /** The metric name for the median, over the clusters, of the highest sustained rate. */
  static final String MEDIAN = SUSTAINED + ".median";

  /** The metric name of the highest p99 that a sustained rate may have. */
  static final String BOUND = "sustained.bound";

  private static final String TITLE = "Rates under a bound on p99";

  private static final String METHOD =
      ", and is offered each rate in turn. The first third of each load is"
          + " discarded. Times are medians over trials, and failed appends count as"
          + " infinitely slow. n/a: too few samples, or a trial missed the rate. sender"
          + " late: the load generator's p99 lateness.";

  private static final String HELD =
      "held: trials that kept up with the rate and stayed within the p99 bound. A"
          + " rate is sustained if every trial held it or, not having been offered it, a"
          + " higher one.";

  private static final String FOLLOW_UP =
      "Where it could, a trial took over the cluster or the JVMs of a latency repetition after its bursts, beside that repetition's idle clusters.";

  private static final String SHORT_STEPS =
      Mark.SHORT_STEPS.label()
          + ": each rate was offered for less than "
          + RateGroups.STEP_MIN.toSeconds()
          + " s, so a single pause can decide whether it held. Raise rateTime to measure a capacity.";
  private static final String GROUPS =
      "Above 10,000/s, appends are sent in groups, about one per millisecond. A group's appends count with the time and outcome of the whole group.";

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public Optional<Subject> subject() {
    return Optional.of(Subject.RATES);
  }

  @Override
  public boolean usesWorkloadKeys() {
    return true;
  }

  @Override
  public void judge(RunData run, RunVerdict verdict) {
    for (RateFinding found : run.findings().rate()) {
      CellVerdict cell =
          verdict.cell(
              name(), found.cell(), "rate, " + found.cell() + ", cluster " + (found.fork() + 1));
      cell.addTrial(found.failure(), null);
      RatePlan plan = run.plan().rate();
      Predicate<LoadFinding> isOverload =
          load ->
              plan != null
                  && Rules.of(run.plan()).groupsHighRates()
                  && RateVerdict.of(load, plan) != RateVerdict.HELD;
      List<LoadFinding> loads =
          found.offeredRates().stream().map(RateFinding.OfferedRate::load).toList();
      cell.addAudits(loads.stream().filter(isOverload.negate()).toList(), "loads");
      cell.addAuditsOfOverloads(loads.stream().filter(isOverload).toList());
    }
    for (RateTable.Sustained one : run.derived(RateTable.class, RateTable::of).sustained()) {
      verdict.cell(name(), one.cell(), "rate, " + one.cell()).addMarks(one.rate().marks());
    }
    SustainedRate.medians(run.plan(), run.findings())
        .forEach(
            (cell, median) -> verdict.cell(name(), cell, "rate, " + cell).addMarks(median.marks()));
  }

  @Override
  public List<DescribedFigure> figures(RunData run) {
    List<DescribedFigure> figures = new ArrayList<>(figures(table(run)));
    SustainedRate.medians(run.plan(), run.findings())
        .forEach(
            (cell, median) ->
                figures.add(
                    bounded(table(run), cell)
                        .statistic(
                            Figures.cite(
                                "rate/" + cell + "/" + MEDIAN,
                                SustainedRate.limited(run.plan(), median)),
                            "The median of each cluster's highest rate within the p99 bound. Its interval includes the step to the next rate tried.")));
    figures.addAll(endToEnd(run).figures());
    return figures;
  }

  private static RateTable table(RunData run) {
    return SustainedRate.limited(run.plan(), run.derived(RateTable.class, RateTable::of));
  }

  private static EndToEnd endToEnd(RunData run) {
    EndToEnd table = new EndToEnd(run.plan());
    for (RateTable.Row row : table(run).rows()) {
      table.add(
          "rate/" + row.cell() + "/" + row.rate() + ".",
          row.cell(),
          run.findings().rate().stream()
              .filter(found -> found.cell().equals(row.cell()))
              .flatMap(found -> found.offeredRates().stream())
              .filter(offered -> offered.rate() == row.rate())
              .map(RateFinding.OfferedRate::load)
              .toList(),
          () -> how(row));
    }
    return table;
  }

  /** Returns the figures of a rate table. */
  public static List<DescribedFigure> figures(RateTable table) {
    List<DescribedFigure> figures =
        new ArrayList<>(RateColumns.rates(table).described(table.rows(), RateAnalysis::how));
    Figure bound =
        Figure.of(table.latencyMaxMs(), "ms", 0).withRemark("as asked for, not measured");
    for (RateTable.Sustained one : table.sustained()) {
      String prefix = "rate/" + one.cell() + "/";
      Measurement how = bounded(table, one.cell());
      figures.add(
          how.statistic(
              Figures.cite(prefix + SUSTAINED, one.rate()),
              "The highest offered rate that every trial held within the p99 bound."));
      figures.add(
          how.statistic(
              Figures.cite(prefix + NEXT, one.next()),
              "The next higher rate that was tried, and not sustained."));
      figures.add(
          how.theory(
              Figures.cite(prefix + BOUND, bound), "The p99 that a sustained rate may have."));
    }
    return figures;
  }

  /**
   * Whether a sweep could take over the JVMs of a latency repetition. This follows from the cells,
   * because a stored plan is read without its steps.
   */
  private static boolean followsLatency(Plan run) {
    SharedClusters sharing = new SharedClusters(run);
    Repetitions repetitions = Repetitions.of(run);
    List<Cell> swept = run.rate() == null ? List.of() : run.rate().cells();
    return repetitions.sharesClusters()
        && run.cells().stream()
            .filter(repetitions::loads)
            .anyMatch(loaded -> swept.stream().anyMatch(cell -> sharing.hosts(loaded, cell)));
  }

  private static Measurement bounded(RateTable table, String cell) {
    int trials =
        table.rows().stream()
            .filter(row -> row.cell().equals(cell))
            .mapToInt(RateTable.Row::trials)
            .max()
            .orElse(0);
    return how(cell, trials)
        .load(
            run ->
                "p99 limit " + Digits.plain(table.latencyMaxMs()) + "ms" + step(run.plan().rate()));
  }

  private static String step(@Nullable RatePlan plan) {
    return plan == null ? "" : " in steps of " + Digits.plain(plan.length().toMillis() / 1e3) + "s";
  }

  private static Measurement how(RateTable.Row row) {
    return how(row.cell(), row.trials()).atRate(row.rate());
  }

  private static Measurement how(String cell, int trials) {
    return Measurement.ofTrials("rate", cell, trials)
        .with(Basis.Trait.UNDER_LOAD, Basis.Trait.SPEED, Basis.Trait.OWN_MARKS)
        .under(Measurement.Condition.WORKLOAD);
  }

  @Override
  public Map<String, String> files(RunData run) {
    if (run.findings().rate().isEmpty()) {
      return Map.of();
    }
    RateTable table =
        Rules.of(run.plan()).limitsClaimsToSamples()
            ? table(run)
            : run.derived(RateTable.class, RateTable::of);
    RatePlan plan = Objects.requireNonNull(run.plan().rate());
    return Map.of(
        DerivedTables.RATES, RateColumns.rates(table).csvText(table.rows()),
        DerivedTables.RATES_JSON, RunFiles.write(table),
        DerivedTables.RATE_TRIALS, RateColumns.trialsCsv(run.plan(), plan, run.findings().rate()));
  }

  @Override
  public List<Section> tables(RunData run) {
    if (run.findings().rate().isEmpty()) {
      return List.of();
    }
    RateTable table = table(run);
    List<String> notes = new ArrayList<>();
    for (RateFinding one : run.findings().rate()) {
      notes.addAll(Figures.note(one.cell(), one.fork(), "FAILED", one.failure()));
    }
    for (RateTable.Sustained one : table.sustained()) {
      if (!one.rate().remark().isEmpty()) {
        notes.add(one.cell() + ", sustained rate: " + one.rate().remark());
      }
      one.marks().forEach(mark -> notes.add(one.cell() + ": " + mark));
    }
    String warmed = Rules.of(run.plan()).adaptsWarmUp() ? "warmed up" : "warmed at full speed";
    notes.addAll(List.of("Each trial uses a fresh cluster, " + warmed + METHOD, HELD));
    if (SustainedRate.hasShortSteps(run.plan())) {
      notes.add(SHORT_STEPS);
    }
    if (followsLatency(run.plan())) {
      notes.add(FOLLOW_UP);
    }
    if (table.rows().stream().anyMatch(row -> RateGroups.size(run.plan(), row.rate()) > 1)) {
      notes.add(GROUPS);
    }
    Layout layout = Layouts.of(run.plan().loadSpec());
    if (!layout.equals(Layout.SINGLE)) {
      String consumers =
          layout.consumers() == 0 ? "" : " A rate is also missed if the consumers fall behind.";
      notes.add("Workload: " + Layouts.inWords(layout) + "." + consumers);
    }
    List<Section> sections = new ArrayList<>();
    String caption = "The p99 bound is " + Digits.plain(table.latencyMaxMs()) + " ms";
    sections.add(RateColumns.rates(table).section(TITLE, caption, table.rows(), notes));
    sections.addAll(endToEnd(run).sections("End-to-end latency by rate"));
    return sections;
  }

  @Override
  public List<String> sources(FigureId id) {
    String rate = id.metric().split("\\.", 2)[0];
    String names = rate.matches("\\d+") ? "rung-" + rate + "\\..*" : "rung-.*";
    return id.experiment().equals("rate")
        ? List.of(RawCheck.files("rate-" + id.cell(), names))
        : List.of();
  }

  @Override
  public void check(RunData run, RawCheck check) {
    RatePlan plan = run.plan().rate();
    if (plan != null) {
      run.findings().rate().forEach(new RateCheck(run.plan(), plan, check)::verify);
    } else if (!run.findings().rate().isEmpty()) {
      check.complain(RunFiles.PLAN, "has no rates, but " + RunFiles.FINDINGS + " does");
    }
  }

  @Override
  public Optional<ExportedLoad> exportedLoad(Plan plan, String name) {
    return Optional.ofNullable(plan.rate())
        .filter(own -> name.matches("rung-\\d{1,6}"))
        .map(
            own ->
                new ExportedLoad(
                    own.uncounted(),
                    own.counted(),
                    Layouts.of(plan.loadSpec()),
                    false,
                    RateGroups.size(plan, Integer.parseInt(name.substring("rung-".length())))));
  }
}
