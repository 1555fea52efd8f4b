package io.rvi.bench.internal.experiments.durability.report;

import io.rvi.bench.experiment.DurabilityEvent.Promise;
import io.rvi.bench.experiment.DurabilityFinding;
import io.rvi.bench.experiment.DurabilityTable;
import io.rvi.bench.internal.analysis.RunData;
import io.rvi.bench.internal.document.Block;
import io.rvi.bench.internal.document.Section;
import io.rvi.bench.internal.experiments.durability.AckLedger;
import io.rvi.bench.internal.experiments.durability.DurabilityTables;
import io.rvi.bench.internal.raw.RawCheck;
import io.rvi.bench.internal.report.ExperimentReport;
import io.rvi.bench.internal.report.Figures;
import io.rvi.bench.internal.report.Question;
import io.rvi.bench.internal.report.Question.Answer;
import io.rvi.bench.internal.report.ReportData;
import io.rvi.bench.report.DerivedTables;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.result.FigureId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Reports which acknowledged records power losses and unsafe settings took. */
public final class DurabilityReporter implements ExperimentReport {
  private static final String ID = "power-loss";
  private static final List<String> LEGEND =
      List.of(
          "Each trial on a fresh cluster. Power loss: the processes die and what no fsync had"
              + " brought to disk is gone, on real file systems; unclean-election and truncation"
              + " kill only. ack-set: the majority that acked while the others were down;"
              + " acker-with-laggards: one of it loses power, the rest of it dies, and the one"
              + " elects with those that were down; last-standing: the leader alone acked.",
          "lost: acked records that are nowhere or were replaced, by the checker; by payload:"
              + " counted apart from it; by nodes: what replicas said they cut after an unclean"
              + " election, what they knew to be committed and all of it. unavailable: on some"
              + " disk, and not served in the end. served: trials in which the whole log was read"
              + " afterwards.");

  private static List<DurabilityTable.Row> rows(RunData run) {
    return run.derived(DurabilityTable.class, DurabilityTables::of).rows();
  }

  @Override
  public List<CitedFigure> figures(RunData run) {
    return DurabilityColumns.events()
        .figures(rows(run).stream().filter(row -> row.trials() > 0).toList());
  }

  @Override
  public Map<String, String> files(RunData run) {
    List<DurabilityFinding> trials = run.findings().durability();
    return trials.isEmpty()
        ? Map.of()
        : Map.of(
            DerivedTables.DURABILITY, DurabilityColumns.events().csvText(rows(run)),
            DerivedTables.DURABILITY_TRIALS, DurabilityColumns.trials().text(trials));
  }

  @Override
  public List<Section> tables(RunData run) {
    List<String> notes = new ArrayList<>();
    for (DurabilityFinding one : run.findings().durability()) {
      notes.addAll(Figures.note(one.directory(), one.fork(), "void", one.failure()));
    }
    notes.addAll(LEGEND);
    List<DurabilityTable.Row> rows = rows(run);
    return rows.isEmpty()
        ? List.of()
        : List.of(DurabilityColumns.events().section("Power loss", finding(rows), rows, notes));
  }

  private static String finding(List<DurabilityTable.Row> rows) {
    List<String> words = new ArrayList<>();
    for (boolean isKept : new boolean[] {true, false}) {
      List<DurabilityTable.Row> own =
          rows.stream().filter(row -> (row.promise() == Promise.KEPT) == isKept).toList();
      if (!own.isEmpty()) {
        words.add(
            String.format(
                Locale.ROOT,
                "%s: %d of %d acked records lost",
                isKept ? "Where none may be lost" : "Where records may be lost",
                own.stream().mapToLong(DurabilityTable.Row::lost).sum(),
                own.stream().mapToLong(DurabilityTable.Row::acked).sum()));
      }
    }
    return String.join(". ", words);
  }

  @Override
  public List<Block> charts(ReportData data) {
    String reason =
        "Not measured in this run; experiment durability does. L in the decision table is the"
            + " permanent loss of replicas.";
    return data.tables().stream().anyMatch(section -> section.id().equals(ID))
        ? List.of()
        : List.of(ReportData.leftOut(ID, "What power loss takes, with and without fsync", reason));
  }

  @Override
  public List<Answer> answers(ReportData data) {
    return List.of(
        Question.LOSS.answer(new LossAnswer(data).words(), "tolerance or durability", ID));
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
            raw + "acked.csv", file -> RawCheck.lost(AckLedger.lostOf(file), trial.countedLost()));
      }
    }
  }
}
