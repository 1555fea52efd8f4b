package io.rvi.bench.experiment.outage;

import static io.rvi.bench.experiment.outage.DetectionAnalysis.NAME;

import io.rvi.bench.analysis.DescribedFigure;
import io.rvi.bench.analysis.Figures;
import io.rvi.bench.analysis.Measurement;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.analysis.TrialMeans;
import io.rvi.bench.bundle.Csv;
import io.rvi.bench.bundle.OperationTimes;
import io.rvi.bench.experiment.outage.SweepFinding.Level;
import io.rvi.bench.experiment.outage.SweepFinding.Pause;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.figure.Severity;
import io.rvi.bench.finding.OutageFinding;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.render.Section;
import io.rvi.bench.report.Analysis;
import io.rvi.bench.report.Column;
import io.rvi.bench.report.Columns;
import io.rvi.bench.report.Subject;
import io.rvi.bench.verify.RawCheck;
import io.rvi.bench.verify.RunVerdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Judges and reports the trials at each detection time. */
public abstract class DetectionAnalysis implements Analysis {
  public static final String NAME = "detection";

  public static final String PAUSE_KEY = "detectionPause";

  public static final String PAUSES_KEY = "detectionPauses";

  public static final String LEVELS = "detection.csv";
  public static final String PAUSES = "detection-trials.csv";

  /**
   * The metric name for the shortest detection time at and above which no pause caused a false
   * alarm.
   */
  public static final String SHORTEST = "shortest-without-alarm";

  private static final String LEGEND =
      "failovers: pauses after which a new epoch began. evictions: pauses after which the node"
          + " left the in-sync set. false alarms: the share with either; its interval treats"
          + " pauses as independent. stall: the mean of the longest gap in writes around a pause."
          + " outage: the same after a kill, of which the timer is a setting.";

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public Optional<Subject> subject() {
    return Optional.of(Subject.FALSE_ALARMS);
  }

  @Override
  public void judge(RunData run, RunVerdict verdict) {
    for (SweepFinding found : run.stored(NAME, SweepFinding.class)) {
      for (SweepFinding.Level level : found.levels()) {
        String where = "detection " + level.detectionMs() + " ms of " + found.cell();
        verdict
            .cell(NAME, found.cell(), where + ", cluster " + (found.fork() + 1))
            .addTrial(level.failure(), level.audit());
        long voids = level.kills().stream().filter(kill -> kill.gap() == null).count();
        verdict
            .cell(NAME, found.cell(), where)
            .addIf(voids > 0, Severity.DEGRADED, voids + " kills are void");
      }
    }
  }

  /** Wraps the rows, so that {@link RunData#derived} can cache them under this type. */
  private record Rows(List<SweepRow> all) {}

  private record PauseRow(SweepFinding found, Level level, Pause pause) {}

  private static List<SweepFinding> stored(RunData run) {
    return run.stored(NAME, SweepFinding.class);
  }

  private static List<SweepRow> rows(RunData run) {
    return run.derived(
            Rows.class, (plan, found) -> new Rows(SweepRow.of(stored(run), TrialMeans.of(plan))))
        .all();
  }

  /** Returns the prefix of the metric names for one role at one detection time. */
  static String metric(long detectionMs, SweepFinding.Role role) {
    return detectionMs + "ms." + role.label() + ".";
  }

  private static String prefix(SweepRow row) {
    return NAME + "/" + row.cell() + "/" + metric(row.detectionMs(), row.role());
  }

  private static Columns<SweepRow> columns() {
    Columns<SweepRow> c = new Columns<>(DetectionAnalysis::prefix);
    c.about(
        row -> "the " + row.role().label() + ", failure detection " + row.detectionMs() + " ms");
    c.show("cell", SweepRow::cell).csv("cell");
    c.show("victim", row -> row.role().label()).csv("victim");
    c.show("detection", SweepRow::detectionMs)
        .csv("detection_ms")
        .text(row -> row.detectionMs() + " ms")
        .number();
    c.csv("pause_ms", SweepRow::pauseMs);
    c.show("pauses", row -> row.pauses().size()).csv("pauses").number();
    c.show("failovers", row -> row.count(Pause::failover))
        .csv("failovers")
        .citeAs("failovers", row -> Optional.of(row.total(Pause::failover)))
        .means("Pauses of a healthy node after which a new epoch began.")
        .total();
    c.show("evictions", row -> row.count(Pause::eviction))
        .csv("evictions")
        .citeAs("evictions", row -> Optional.of(row.total(Pause::eviction)))
        .means("Pauses after which a healthy node left the in-sync set.")
        .total();
    addWithInterval(c, "false-alarms", "percent", row -> row.share(Pause::isFalseAlarm))
        .means("Share of pauses that were followed by a failover or an eviction.")
        .total()
        .wide();
    addWithInterval(c, "stall", "ms", SweepRow::pauseStall)
        .means("Mean of the longest gap in writes around a pause.")
        .total();
    c.show("kills", SweepRow::kills).csv("kills").number();
    addWithInterval(c, "outage", "ms", SweepRow::outage)
        .means("Mean of the longest gap in writes after a kill.")
        .total()
        .measured((row, pauses) -> how(row, row.kills()));
    c.csv("at_least", row -> row.outage().atLeast());
    c.show("timer", row -> row.crashes().timer())
        .csv("timer_ms")
        .cite("timer")
        .means(
            "Mean time until the detector that writes wait for fires, computed from the settings.")
        .measured((row, pauses) -> how(row, row.kills()));
    return c;
  }

  private static Column<SweepRow> addWithInterval(
      Columns<SweepRow> c, String metric, String unit, Function<SweepRow, Figure> figure) {
    String name = metric.replace('-', '_');
    Column<SweepRow> column =
        c.show(metric.replace('-', ' ') + " (interval)", figure::apply)
            .csv(name + "_" + unit)
            .cite(metric)
            .withInterval();
    c.csv(name + "_low", row -> figure.apply(row).low());
    c.csv(name + "_high", row -> figure.apply(row).high());
    return column;
  }

  @Override
  public List<DescribedFigure> figures(RunData run) {
    return figures(rows(run));
  }

  /**
   * Returns the figures of each row, and the figures that summarize all detection times of a cell.
   */
  public static List<DescribedFigure> figures(List<SweepRow> rows) {
    List<DescribedFigure> figures =
        new ArrayList<>(
            columns()
                .described(
                    rows,
                    row ->
                        how(row, row.pauses().size()).under("pauses of " + row.pauseMs() + "ms")));
    for (String cell : rows.stream().map(SweepRow::cell).distinct().toList()) {
      List<SweepRow> own = rows.stream().filter(row -> row.cell().equals(cell)).toList();
      // Both roles are measured on the same clusters, so count the clusters of only one role.
      int clusters =
          own.stream()
              .filter(row -> row.role() == own.get(0).role())
              .mapToInt(SweepRow::clusters)
              .sum();
      figures.add(
          how(cell, own.stream().mapToInt(row -> row.pauses().size()).sum(), clusters)
              .total(
                  Figures.cite(NAME + "/" + cell + "/" + SHORTEST, shortest(own)),
                  "The shortest detection time at and above which no pause was followed by a false alarm."));
    }
    return figures;
  }

  private static Measurement how(SweepRow row, int trials) {
    return how(row.cell(), trials, row.clusters())
        .under("failure detection " + row.detectionMs() + "ms");
  }

  private static Measurement how(String cell, int trials, int clusters) {
    return Measurement.ofTrials(NAME, cell, trials)
        .onClusters(clusters)
        .load(DetectionAnalysis::load);
  }

  private static String load(RunData run) {
    return run.settings().text("outageRatePerSecond").map(rate -> rate + " appends/s").orElse("");
  }

  /**
   * Returns the shortest detection time without a false alarm. A time qualifies only if every
   * longer time was also tested with pauses and had no false alarm.
   */
  private static Figure shortest(List<SweepRow> rows) {
    long alarmedMs =
        rows.stream()
            .filter(row -> row.pauses().isEmpty() || row.count(Pause::isFalseAlarm) > 0)
            .mapToLong(SweepRow::detectionMs)
            .max()
            .orElse(0);
    return rows.stream()
        .filter(row -> row.detectionMs() > alarmedMs)
        .min(Comparator.comparingLong(SweepRow::detectionMs))
        .map(
            row ->
                Figure.of((double) row.detectionMs(), "ms", row.clusters())
                    .withRemark(
                        "no false alarm in "
                            + row.pauses().size()
                            + " pauses of "
                            + row.pauseMs()
                            + " ms per role"))
        .orElse(Figure.missing("ms", "the longest detection time had false alarms, or no pauses"));
  }

  @Override
  public Map<String, String> files(RunData run) {
    return rows(run).isEmpty()
        ? Map.of()
        : Map.of(LEVELS, columns().csvText(rows(run)), PAUSES, pausesCsv(stored(run)));
  }

  private static String pausesCsv(List<SweepFinding> findings) {
    List<PauseRow> rows = new ArrayList<>();
    for (SweepFinding found : findings) {
      for (Level level : found.levels()) {
        level.pauses().forEach(pause -> rows.add(new PauseRow(found, level, pause)));
      }
    }
    return new Csv<PauseRow>()
        .column("cell", row -> row.found().cell())
        .column("fork", row -> row.found().fork())
        .column("detection_ms", row -> row.level().detectionMs())
        .column("victim", row -> row.pause().role().label())
        .column("node", row -> row.pause().victim())
        .column("phase_ms", row -> Figures.ms(row.pause().phaseNs()))
        .column("paused_ms", row -> Figures.ms(row.pause().pausedNs()))
        .column("pause_ms", row -> Figures.ms(row.pause().resumedNs() - row.pause().pausedNs()))
        .column("stall_ms", row -> Figures.ms(row.pause().stallNs()))
        .column("failover", row -> row.pause().failover())
        .column("eviction", row -> row.pause().eviction())
        .column("raw", row -> raw(row.found(), row.level()) + ".csv.gz")
        .text(rows);
  }

  private static String raw(SweepFinding found, Level level) {
    return RawCheck.directory(found.cell(), found.fork()) + SweepFinding.files(level.detectionMs());
  }

  @Override
  public List<Section> tables(RunData run) {
    List<SweepRow> rows = rows(run);
    if (rows.isEmpty()) {
      return List.of();
    }
    List<String> notes = new ArrayList<>();
    for (SweepFinding found : stored(run)) {
      for (Level level : found.levels()) {
        String where = found.cell() + " at " + level.detectionMs() + " ms";
        notes.addAll(Figures.note(where, found.fork(), "FAILED", level.failure()));
        for (OutageFinding.Trial kill : level.kills()) {
          notes.addAll(Figures.note(where, found.fork(), "kill void", kill.voidBecause()));
        }
      }
    }
    notes.add(LEGEND);
    String caption = "Kills, and pauses of " + rows.get(0).pauseMs() + " ms, by detection timeout";
    return List.of(columns().section("Detection sweep", caption, rows, notes));
  }

  @Override
  public void check(RunData run, RawCheck check) {
    for (SweepFinding found : stored(run)) {
      for (Level level : found.levels()) {
        if (level.audit() != null) {
          String raw = raw(found, level);
          check.audit(raw + ".history", level.audit());
          check.file(
              raw + ".csv.gz", file -> checkGaps(OperationTimes.acksNs(file), level, run.plan()));
        }
      }
    }
  }

  private static List<String> checkGaps(long[] acksNs, Level level, Plan plan) {
    List<String> complaints =
        new ArrayList<>(OutageAnalysis.checkGaps(acksNs, level.kills(), plan));
    for (Pause pause : level.pauses()) {
      long again = OutageAnalysis.longestGapNs(acksNs, pause.pausedNs(), pause.watchedNs());
      String complaint = "the stall around a pause is " + again + " ns, not " + pause.stallNs();
      complaints.addAll(RawCheck.expect(again == pause.stallNs(), complaint));
    }
    return complaints;
  }
}
