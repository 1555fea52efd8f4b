package io.rvi.bench.attach;

import io.rvi.bench.analysis.DescribedFigure;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.attach.AttachPlan.Fact;
import io.rvi.bench.attach.TargetFindings.OfferedRate;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.figure.Severity;
import io.rvi.bench.finding.AuditMarks;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.finding.Warning;
import io.rvi.bench.plan.RatePlan;
import io.rvi.bench.render.Section;
import io.rvi.bench.render.Sentence;
import io.rvi.bench.report.Analysis;
import io.rvi.bench.report.Columns;
import io.rvi.bench.report.Subject;
import io.rvi.bench.stats.Mark;
import io.rvi.bench.verify.CellVerdict;
import io.rvi.bench.verify.RawCheck;
import io.rvi.bench.verify.RunVerdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Judges and reports what was measured on existing clusters, and reports their configuration.
 * Theory predicts nothing for these clusters.
 */
public final class AttachAnalysis implements Analysis {
  public static final String NAME = "attach";

  private static final String NO_EVIDENCE =
      "no broker or in-sync set changed, and no stall was long enough to confirm it";

  static final String LOST = "records.lost";
  static final String UNREAD = "records.unread";
  static final String INTACT = "records.intact";

  private static final String SOURCES =
      "Reported: the cluster said so. Declared: your files say so, or leave the client's default.";

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public Optional<Subject> subject() {
    return Optional.of(Subject.EXISTING_CLUSTERS);
  }

  @Override
  public void judge(RunData run, RunVerdict verdict) {
    List<Measured> targets = Measured.of(run);
    // A maintenance counts as confirmed if it was seen on any target. It usually affects only one
    // target, and the other targets serve as the control group.
    boolean sawAnything = StallTrial.of(run).stream().anyMatch(StallTrial::isConfirmed);
    for (Measured one : targets) {
      CellVerdict cell = verdict.cell(NAME, one.name(), one.name());
      cell.addTrial(one.found().failure(), null);
      for (LoadFinding.Records records : one.found().records()) {
        for (Warning warning :
            AuditMarks.warnings(new LoadFinding.Audit(records, List.of(), List.of()), "a load")) {
          boolean isLoss = warning.mark() == Mark.PROMISE_BROKEN;
          cell.addIf(true, isLoss ? Severity.UNSAFE : Severity.DEGRADED, warning);
        }
      }
      cell.addIf(
          one.found().throttled(),
          Severity.DEGRADED,
          new Warning(Mark.QUOTA, "the cluster throttled the load; lower ratePerSecond"));
      if (!one.found().throttled()) {
        cell.part(LatencyTables.PART).addMarks(LatencyTables.p50(one).marks());
      }
      List<Integer> idle = Objects.requireNonNullElse(one.found().idle(), List.of());
      cell.addIf(
          !idle.isEmpty(),
          Severity.DEGRADED,
          "the load did not cover every broker",
          TimelineEntry.brokers(idle, " led no partition in at least one load"));
      one.found().loads().forEach(cell.part(LatencyTables.PART)::addConsumers);
      StallTrial.of(one)
          .forEach(trial -> judge(trial, sawAnything, cell.part(trial.found().label())));
    }
  }

  private static void judge(StallTrial trial, boolean sawAnything, CellVerdict cell) {
    Disturbance.Commands commands = trial.found().commands();
    cell.addIf(
        trial.found().throttled(),
        Severity.DEGRADED,
        new Warning(Mark.QUOTA, "the cluster throttled the load, which ended the trial"));
    cell.addIf(
        trial.isSenderLate(),
        Severity.DEGRADED,
        new Warning(Mark.SENDER_LATE, "rvi itself was paused during the longest stall"));
    Disturbance.Course course = trial.found().course();
    boolean isUnknown = course != null && course.isHealthUnknown() && course.damage() == null;
    cell.addIf(isUnknown, Severity.DEGRADED, "the cluster did not report its health at the end");
    cell.addIf(
        trial.found().endedDegraded() && !isUnknown,
        Severity.DEGRADED,
        "the cluster did not recover",
        course == null ? null : course.damage());
    if (commands == null) {
      List<Integer> unwatched = course == null ? List.of() : course.unwatched();
      cell.addIf(
          !unwatched.isEmpty(),
          Severity.DEGRADED,
          "the watch did not cover every broker",
          TimelineEntry.brokers(unwatched, " led no partition"));
      cell.addIf(!sawAnything, Severity.DEGRADED, "maintenance unconfirmed", NO_EVIDENCE);
      return;
    }
    cell.addIf(!trial.isConfirmed(), Severity.DEGRADED, "fault unconfirmed", NO_EVIDENCE);
    cell.addIf(
        commands.faultExitCode() != 0,
        Severity.DEGRADED,
        "the fault command failed",
        "exit code " + commands.faultExitCode());
    cell.addIf(
        commands.healExitCode() != 0,
        Severity.DEGRADED,
        "the heal command failed",
        "exit code " + commands.healExitCode());
  }

  private static Columns<Measured> records() {
    Columns<Measured> c = new Columns<>(Measured::prefix);
    c.show("cluster", Measured::name);
    c.show("read back", one -> one.records(LoadFinding.Records::intact))
        .cite(INTACT, "records")
        .means("The acknowledged records of all loads that were read back intact.");
    c.show("lost", one -> one.records(LoadFinding.Records::lost))
        .cite(LOST, "records")
        .means("The acknowledged records of all loads that were missing or different.");
    c.show("removed by retention", one -> one.records(LoadFinding.Records::expired)).number();
    c.show("unreadable", one -> one.records(LoadFinding.Records::unread))
        .cite(UNREAD, "records")
        .means("The acknowledged records of all loads that could be neither read nor shown lost.");
    return c;
  }

  @Override
  public List<DescribedFigure> headlineFigures(RunData run) {
    List<Measured> targets = Measured.of(run);
    return Stream.of(
            new LatencyTables(targets).figures(),
            new SweepTables(targets).figures(),
            new StallTables(targets).headlineFigures(),
            records()
                .described(
                    targets, one -> one.trials(one.found().records().size()).load(any -> "")))
        .flatMap(List::stream)
        .toList();
  }

  @Override
  public List<DescribedFigure> figures(RunData run) {
    return new StallTables(Measured.of(run)).partitionFigures();
  }

  @Override
  public List<Section> tables(RunData run) {
    List<Measured> targets = Measured.of(run);
    if (targets.isEmpty()) {
      return List.of();
    }
    List<Section> sections = new ArrayList<>(List.of(facts(targets)));
    sections.addAll(new LatencyTables(targets).sections());
    sections.addAll(new SweepTables(targets).sections());
    sections.addAll(new StallTables(targets).sections());
    sections.add(records().section("Records", "All acknowledged records", targets, List.of()));
    sections.addAll(new StallTables(targets).supportingSections());
    return sections;
  }

  /** Every target has the same facts, in the same order. */
  private static Section facts(List<Measured> targets) {
    List<Fact> first = targets.get(0).target().facts();
    Columns<Integer> c = new Columns<>();
    c.show("fact", i -> first.get(i).name());
    targets.forEach(one -> c.show(one.name(), i -> words(one.target().facts().get(i))));
    List<Integer> rows = IntStream.range(0, first.size()).boxed().toList();
    String trips =
        Sentence.names(
            targets.stream()
                .map(
                    one ->
                        Figure.of(one.target().requestNs() / 1e6, "ms", 1).text()
                            + " on "
                            + one.name()));
    return c.section(
        "Clusters",
        "What is known of each cluster",
        rows,
        List.of(SOURCES, "From a cold client, a metadata request took " + trips + "."));
  }

  private static String words(Fact fact) {
    String source = fact.source().name().toLowerCase(Locale.ROOT);
    return fact.value().isEmpty() ? source : fact.value() + " (" + source + ")";
  }

  @Override
  public void check(RunData run, RawCheck check) {
    long leadInNs = run.plan().loadSpec().warmUp().toNanos();
    for (Measured one : Measured.of(run)) {
      List<LoadFinding> loads = one.found().loads();
      for (int fork = 0; fork < loads.size(); fork++) {
        check.load(one.raw(fork, TargetFindings.LOAD), loads.get(fork), leadInNs);
        check.endToEnd(one.raw(fork, TargetFindings.LOAD), loads.get(fork), leadInNs);
      }
      for (OfferedRate offered : one.found().sweep()) {
        RatePlan sweep = Objects.requireNonNull(one.plan().sweep());
        LoadFinding load = offered.load();
        if (load != null) {
          check.load(
              one.raw(0, OfferedRate.file(offered.rate())), load, sweep.uncounted().toNanos());
        }
      }
    }
  }

  @Override
  public List<String> sources(FigureId id) {
    return id.experiment().equals(AttachAnalysis.NAME)
        ? List.of("raw/" + Pattern.quote(id.cell()) + "/.*")
        : List.of();
  }
}
