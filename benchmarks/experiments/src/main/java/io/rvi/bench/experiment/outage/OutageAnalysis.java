package io.rvi.bench.experiment.outage;

import io.rvi.bench.analysis.DescribedFigure;
import io.rvi.bench.analysis.Figures;
import io.rvi.bench.analysis.Measurement;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.analysis.TrialRow;
import io.rvi.bench.bundle.OperationTimes;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.figure.Severity;
import io.rvi.bench.finding.OutageFinding;
import io.rvi.bench.finding.Warning;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.CellSettings;
import io.rvi.bench.plan.OutageEvent;
import io.rvi.bench.plan.OutagePlan;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Prediction;
import io.rvi.bench.plan.Predictions;
import io.rvi.bench.plan.Rules;
import io.rvi.bench.plan.Scenarios;
import io.rvi.bench.render.Section;
import io.rvi.bench.report.Analysis;
import io.rvi.bench.report.Columns;
import io.rvi.bench.report.DerivedTables;
import io.rvi.bench.report.Subject;
import io.rvi.bench.stats.Mark;
import io.rvi.bench.verify.CellVerdict;
import io.rvi.bench.verify.RawCheck;
import io.rvi.bench.verify.RunVerdict;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Predicts, judges and reports how long writes stop after each type of event. */
public abstract class OutageAnalysis implements Analysis {
  /** The experiment's name in the {@code experiment} setting. */
  public static final String NAME = "outage";

  private static final List<String> LEGEND =
      List.of(
          "An outage is the longest gap between acknowledgements during an event. The"
              + " event none shows the gaps that occur anyway. >= means that writes did not"
              + " resume: in at least half of the trials for a median, in at least one for"
              + " the longest. A cluster's first event hits JVMs that have not failed over"
              + " before.",
          "A median of none means that the event's gaps equal those without a fault: their median is at most a quarter longer, and the longest at most twice as long.",
          "Median times: recovered, from the event until latency was back to normal; to epoch,"
              + " from the event until a replica knew of a newer epoch; to leader, from then until"
              + " that epoch had a leader; to ack, from then until the next acknowledgement.");

  private static final String OVERHEADS = "outage-overheads.csv";

  private static final List<String> OVERHEADS_LEGEND =
      List.of(
          "timer: the mean time until the detector that writes wait for fires, computed from the"
              + " settings in effect. overhead: the mean outage minus the timer. It includes the"
              + " gap that the event none shows. A leader's detector fires after a random time,"
              + " so a few trials can give a negative overhead.");

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public Optional<Subject> subject() {
    return Optional.of(Subject.STALLS);
  }

  @Override
  public List<Prediction> predictions(Plan plan) {
    OutagePlan own = plan.outages();
    return own == null
        ? List.of()
        : own.cells().stream()
            .filter(scope -> OutageEvents.has(own, scope, OutageEvent.LEADER_KILL))
            .map(OutagePlan.Scope::cell)
            .filter(cell -> Predictions.tolerance(cell).writesResume() > 0)
            .filter(cell -> !cell.has(Cell.Trait.NOTICES_KILLS))
            .map(OutageAnalysis::failover)
            .toList();
  }

  private static Prediction failover(Cell cell) {
    return new Prediction(
        cell.name(),
        OutageEvent.LEADER_KILL.label() + ".p50",
        CellSettings.failureDetection(cell).toMillis(),
        "ms",
        "mean failure detection, as set; an election and the client's search come on top");
  }

  @Override
  public void judge(RunData run, RunVerdict verdict) {
    for (OutageFinding found : run.findings().outages()) {
      String where = "outages of " + found.cell() + ", cluster " + (found.fork() + 1);
      verdict.cell(name(), found.cell(), where).addTrial(found.failure(), found.audit());
    }
    for (OutageRow row : rows(run)) {
      String event = row.event().label();
      CellVerdict cell =
          verdict.cell(name(), row.cell(), "outages of " + row.cell() + ": " + event).part(event);
      cell.addIf(
          row.trials() == 0, Severity.INVALID, new Warning(Mark.FAILED, "every trial is void"));
      cell.addIf(
          row.trials() > 0 && row.voids() > 0,
          Severity.DEGRADED,
          row.voids() + " of " + (row.trials() + row.voids()) + " trials are void");
    }
  }

  private static List<OutageOverheads.Row> overheads(RunData run) {
    return run.derived(OutageOverheads.class, OutageOverheads::of).rows();
  }

  private static List<OutageRow> rows(RunData run) {
    return run.rows(OutageRow.class, OutageRow::of);
  }

  private static Columns<OutageRow> events(RunData run) {
    return OutageColumns.events(new Control(run.findings().outages()));
  }

  @Override
  public List<DescribedFigure> headlineFigures(RunData run) {
    List<DescribedFigure> figures =
        new ArrayList<>(
            events(run).described(rows(run), row -> trials(run, row.cell(), row.event())));
    figures.addAll(
        OutageColumns.overheads()
            .described(overheads(run), row -> trials(run, row.cell(), row.event())));
    return figures;
  }

  @Override
  public List<DescribedFigure> figures(RunData run) {
    return TrialRow.of(run.findings().outages(), OutageFinding::trials).stream()
        .map(
            row ->
                how(run, row.cluster().cell(), row.trial().event(), 1)
                    .statistic(
                        figure(row.cluster(), row.number(), row.trial()),
                        "The longest gap in writes of one trial ("
                            + Scenarios.describe(row.trial().event())
                            + ")."))
        .toList();
  }

  /** Describes how an event was measured, counting only the trials that recorded a gap. */
  private static Measurement trials(RunData run, String cell, OutageEvent event) {
    LongSummaryStatistics clusters =
        run.findings().outages().stream()
            .filter(cluster -> cluster.cell().equals(cell))
            .mapToLong(
                cluster ->
                    cluster.trials().stream()
                        .filter(trial -> trial.event() == event && trial.gap() != null)
                        .count())
            .filter(count -> count > 0)
            .summaryStatistics();
    return how(run, cell, event, clusters.getSum()).onClusters(clusters.getCount()).showingShare();
  }

  private static Measurement how(RunData run, String cell, OutageEvent event, long trials) {
    return Measurement.ofTrials("outage", cell, trials)
        .part(event.label())
        .atRate(run.plan().outages(), OutagePlan::ratePerSecond)
        .under(Measurement.Condition.FAILURE_DETECTION);
  }

  private static CitedFigure figure(OutageFinding cluster, int number, OutageFinding.Trial trial) {
    String suffix = String.format(Locale.ROOT, ".f%02d.t%02d", cluster.fork(), number);
    FigureId id = new FigureId("outage", cluster.cell(), trial.event().label() + suffix);
    OutageFinding.Gap gap = trial.gap();
    String why = Objects.requireNonNullElse(trial.voidBecause(), "not observed");
    if (gap == null) {
      return CitedFigure.missing(id, "ms", "void: " + why);
    }
    double ms = gap.lengthNs() / 1e6;
    Figure length = gap.ended() ? Figure.of(ms, "ms", 1) : Figure.atLeast(ms, "ms", 1);
    return new CitedFigure(id, length.withRemark(trial.what()));
  }

  @Override
  public Map<String, String> files(RunData run) {
    Map<String, String> files = new HashMap<>();
    List<OutageFinding> clusters = run.findings().outages();
    if (!clusters.isEmpty()) {
      files.put(DerivedTables.OUTAGES, events(run).csvText(rows(run)));
      files.put(DerivedTables.OUTAGE_TRIALS, OutageColumns.trialsCsv(clusters));
    }
    if (!overheads(run).isEmpty()) {
      files.put(OVERHEADS, OutageColumns.overheads().csvText(overheads(run)));
    }
    return files;
  }

  @Override
  public List<Section> tables(RunData run) {
    List<String> notes = new ArrayList<>();
    for (OutageFinding one : run.findings().outages()) {
      notes.addAll(Figures.note(one.cell(), one.fork(), "FAILED", one.failure()));
      for (OutageFinding.Trial trial : one.trials()) {
        String what = trial.event().label() + " void";
        notes.addAll(Figures.note(one.cell(), one.fork(), what, trial.voidBecause()));
      }
    }
    notes.addAll(LEGEND);
    List<Section> sections = new ArrayList<>();
    if (!run.findings().outages().isEmpty()) {
      sections.add(events(run).section("Outages", "Gaps in writes, by event", rows(run), notes));
    }
    if (!overheads(run).isEmpty()) {
      String caption = "Each mean outage is a detection timer plus an overhead";
      sections.add(
          OutageColumns.overheads()
              .section("Detection timer and overhead", caption, overheads(run), OVERHEADS_LEGEND));
    }
    return sections;
  }

  @Override
  public void check(RunData run, RawCheck check) {
    for (OutageFinding cluster : run.findings().outages()) {
      if (cluster.audit() != null) {
        String raw = OutageColumns.raw(cluster);
        check.audit(raw + "outage.history", cluster.audit());
        check.file(
            raw + "outage.csv.gz",
            file -> checkGaps(OperationTimes.acksNs(file), cluster.trials(), run.plan()));
      }
    }
  }

  /**
   * Returns a complaint for each trial whose stored outage does not match the acknowledgement
   * times.
   */
  public static List<String> checkGaps(long[] acksNs, List<OutageFinding.Trial> trials, Plan plan) {
    List<String> complaints = new ArrayList<>();
    for (OutageFinding.Trial trial : trials) {
      if (trial.gap() != null) {
        long stored = trial.gap().lengthNs();
        // A gap that was open at the end of the observation must end with an acknowledgement.
        long healedNs = trial.times().healedNs();
        long untilNs =
            Rules.of(plan).closesLastGap() && trial.gap().toNs() > healedNs
                ? Arrays.stream(acksNs).filter(ack -> ack > healedNs).findFirst().orElse(healedNs)
                : healedNs;
        long again = longestGapNs(acksNs, trial.times().injectedNs(), untilNs);
        String complaint =
            "the outage after " + trial.what() + " is " + again + " ns, not " + stored;
        complaints.addAll(RawCheck.expect(again == stored, complaint));
      }
    }
    return complaints;
  }

  /**
   * Returns the longest gap between acknowledgements, starting from the last acknowledgement before
   * the event. A gap that has not ended counts up to {@code untilNs}.
   */
  public static long longestGapNs(long[] acksNs, long eventNs, long untilNs) {
    long[] seen = Arrays.stream(acksNs).filter(ack -> ack <= untilNs).toArray();
    int first = (int) Arrays.stream(seen).filter(ack -> ack <= eventNs).count() - 1;
    long longest = untilNs - seen[seen.length - 1];
    for (int i = first; i + 1 < seen.length; i++) {
      longest = Math.max(longest, seen[i + 1] - seen[i]);
    }
    return longest;
  }
}
