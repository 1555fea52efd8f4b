package io.rvi.bench.experiment.durability;

import io.rvi.api.Flush;
import io.rvi.bench.analysis.CellFilter;
import io.rvi.bench.analysis.DescribedFigure;
import io.rvi.bench.analysis.FigureIndex;
import io.rvi.bench.analysis.Figures;
import io.rvi.bench.analysis.Measurement;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.figure.FigureContext.PowerLoss;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.figure.Severity;
import io.rvi.bench.finding.DurabilityFinding;
import io.rvi.bench.finding.Warning;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.DurabilityEvent;
import io.rvi.bench.plan.DurabilityPlan;
import io.rvi.bench.plan.Replication;
import io.rvi.bench.plan.Rules;
import io.rvi.bench.plan.Scenarios;
import io.rvi.bench.render.Block;
import io.rvi.bench.render.Section;
import io.rvi.bench.report.Analysis;
import io.rvi.bench.report.DerivedTables;
import io.rvi.bench.report.ReportData;
import io.rvi.bench.report.Subject;
import io.rvi.bench.stats.Mark;
import io.rvi.bench.verify.CellVerdict;
import io.rvi.bench.verify.RawCheck;
import io.rvi.bench.verify.RunVerdict;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Judges and reports the acknowledged records that were lost to power losses and unsafe settings.
 */
public abstract class DurabilityAnalysis implements Analysis {
  /** The experiment's name in the configuration key {@code experiment}. */
  public static final String NAME = "durability";

  private static final List<String> LEGEND =
      List.of(
          "Each trial uses a fresh cluster. A power loss discards unflushed data and"
              + " kills the processes; unclean-election and truncation only kill"
              + " processes. ack-set: the majority that acknowledged while the others were"
              + " down. last-standing: only the leader acknowledged.",
          "lost: acknowledged records that the checker found missing or replaced. by"
              + " payload: an independent count. by nodes: what replicas reported truncating,"
              + " from committed records to all records. unavailable: on a disk but not"
              + " served. served: trials in which the whole log was readable afterwards.");

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public Optional<Subject> subject() {
    return Optional.of(Subject.POWER_LOSSES);
  }

  @Override
  public void judge(RunData run, RunVerdict verdict) {
    for (DurabilityFinding found : run.findings().durability()) {
      verdict
          .cell(name(), found.cell(), found.directory())
          .part(found.event().label())
          .addIf(found.failure() != null, Severity.DEGRADED, "void trial", found.failure());
    }
    for (DurabilityRow row : rows(run)) {
      String event = row.event().label();
      CellVerdict cell = verdict.cell(name(), row.cell(), row.cell() + ": " + event).part(event);
      cell.addIf(
          row.trials() == 0,
          Severity.INVALID,
          new Warning(Mark.FAILED, "no trial was carried through"));
      if (row.broken() > 0) {
        String label = Mark.PROMISE_BROKEN.label();
        cell.add(
            Severity.UNSAFE,
            Mark.PROMISE_BROKEN,
            label,
            label + " in " + row.broken() + " of " + row.trials() + " trials");
      }
      cell.addIf(!row.countsAgree(), Severity.DEGRADED, "the two counts of lost records differ");
    }
  }

  private static List<DurabilityRow> rows(RunData run) {
    return DurabilityRow.of(run.plan(), run.findings());
  }

  @Override
  public List<DescribedFigure> figures(RunData run) {
    return DurabilityColumns.events(run)
        .described(
            rows(run).stream().filter(row -> row.trials() > 0).toList(), row -> how(run, row));
  }

  private static Measurement how(RunData run, DurabilityRow row) {
    Measurement how =
        Measurement.ofTrials("durability", row.cell(), row.trials())
            .part(row.event().label())
            .servedIn(row.event().label() + ".served")
            .under(Measurement.Condition.FAILURE_DETECTION);
    return row.event().takesPower()
        ? how.after(new PowerLoss(Objects.requireNonNull(run.plan().durability()).writeBack()))
        : how;
  }

  @Override
  public Map<String, String> files(RunData run) {
    List<DurabilityFinding> trials = run.findings().durability();
    return trials.isEmpty()
        ? Map.of()
        : Map.of(
            DerivedTables.DURABILITY, DurabilityColumns.events(run).csvText(rows(run)),
            DerivedTables.DURABILITY_TRIALS, DurabilityColumns.trials().text(trials));
  }

  @Override
  public List<Section> tables(RunData run) {
    List<String> notes = new ArrayList<>();
    for (DurabilityFinding one : run.findings().durability()) {
      notes.addAll(Figures.note(one.directory(), one.fork(), "void", one.failure()));
    }
    notes.addAll(LEGEND);
    List<DurabilityRow> rows = rows(run);
    DurabilityPlan plan = run.plan().durability();
    rows.stream()
        .filter(row -> Scenarios.mixesFailures(row.event()))
        .map(
            row ->
                row.event().label()
                    + ": "
                    + DurabilityColumns.scenario(run, row)
                    + ". The replicas that crashed are intact, and restart last.")
        .distinct()
        .forEach(notes::add);
    if (Rules.of(run.plan()).observesRecovery()) {
      notes.add(
          "erased: acknowledged records that the victims held before the power loss, but not after"
              + " it. without intact: trials in which writes resumed before the intact replicas"
              + " returned. after restart: from the restart that writes needed to the first"
              + " acknowledgement.");
    }
    if (Rules.of(run.plan()).countsRecordsAtRisk()) {
      notes.add(
          "acked: records acknowledged before the fault. s lost: from sending the first lost record to acknowledging the last.");
    }
    if (plan != null && plan.writeBack() != null) {
      notes.add(
          "Where a power loss may lose records, it came within the period after the first write-back ("
              + Scenarios.describe(plan.writeBack())
              + ").");
    }
    if (CellFilter.cells(run.plan()).anyMatch(DurabilityAnalysis::hasOfflinePolicy)) {
      notes.add(
          "To accept a loss after which rvi's ISR stays offline, restart it with"
              + " unclean.leader.election.enable=true.");
    }
    return rows.isEmpty()
        ? List.of()
        : List.of(
            DurabilityColumns.events(run)
                .section("Power loss", "Records lost, by event", rows, notes));
  }

  /**
   * Adds a note if rvi's ISR backend stayed offline because of a policy that is specific to rvi. A
   * reader would otherwise attribute the outage to ISR in general, and so to Kafka.
   */
  @Override
  public List<Block> summary(ReportData data) {
    String policy =
        "If all in-sync replicas lose records, rvi's ISR stays offline by its own policy, whereas Kafka would serve the shortened log.";
    return data.cells().stream().anyMatch(cell -> stayedOfflineByPolicy(cell, data.figures()))
        ? List.of(new Block.Paragraph(policy))
        : List.of();
  }

  private static boolean hasOfflinePolicy(Cell cell) {
    return Replication.of(cell) == Replication.IN_SYNC_SET
        && !cell.has(Cell.Trait.ELECTS_LAST_LEADER)
        && cell.flush() == Flush.NONE;
  }

  /**
   * Whether an ISR cell stayed offline because every in-sync replica lost acknowledged records.
   * Only the three events below can cause that.
   */
  private static boolean stayedOfflineByPolicy(Cell cell, FigureIndex figures) {
    Function<String, Double> count =
        metric ->
            figures
                .measured("durability", cell.name(), metric)
                .map(Figures::value)
                .orElse(Double.NaN);
    return hasOfflinePolicy(cell)
        && Stream.of(DurabilityEvent.ACK_SET, DurabilityEvent.ALL, DurabilityEvent.LAST_STANDING)
            .map(DurabilityEvent::label)
            .anyMatch(id -> count.apply(id + ".served") < count.apply(id + ".trials"));
  }

  @Override
  public List<String> sources(FigureId id) {
    String step = "durability-" + id.cell() + "-" + id.metric().split("\\.", 2)[0];
    return id.experiment().equals("durability")
        ? List.of(RawCheck.files(step, "(durability|acked).*"))
        : List.of();
  }

  @Override
  public void check(RunData run, RawCheck check) {
    for (DurabilityFinding finding : run.findings().durability()) {
      DurabilityFinding.Trial trial = finding.trial();
      if (trial != null) {
        String raw = RawCheck.directory(finding.directory(), finding.fork());
        check.audit(raw + "durability.history", trial.audit());
        check.file(
            raw + "acked.csv", file -> RawCheck.lost(AckFile.lostOf(file), trial.countedLost()));
        Double seconds = trial.lostSeconds();
        if (seconds != null) {
          Path history = run.path(raw + "durability.history");
          check.file(
              raw + "acked.csv",
              file ->
                  RawCheck.expect(
                      AckFile.lostSeconds(file, history) == seconds,
                      "does not show " + seconds + " s of writes lost"));
        }
      }
    }
  }
}
