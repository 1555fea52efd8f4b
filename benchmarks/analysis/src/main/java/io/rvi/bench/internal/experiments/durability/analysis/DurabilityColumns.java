package io.rvi.bench.internal.experiments.durability.analysis;

import io.rvi.bench.analysis.internal.RunData;
import io.rvi.bench.analysis.internal.raw.RawCheck;
import io.rvi.bench.experiment.AckAudit;
import io.rvi.bench.experiment.DurabilityEvent.Promise;
import io.rvi.bench.experiment.DurabilityFinding;
import io.rvi.bench.experiment.DurabilityFinding.Trial;
import io.rvi.bench.experiment.DurabilityPlan.WriteBack;
import io.rvi.bench.experiment.DurabilityTable.Row;
import io.rvi.bench.experiment.Figure;
import io.rvi.bench.report.internal.Column;
import io.rvi.bench.report.internal.Columns;
import io.rvi.bench.report.internal.Figures;
import io.rvi.bench.result.internal.csv.Csv;
import java.util.Collection;
import java.util.DoubleSummaryStatistics;
import java.util.Locale;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The columns of the durability tables. */
final class DurabilityColumns {
  private DurabilityColumns() {}

  /** One row per cell and event. */
  static Columns<Row> events(RunData run) {
    Columns<Row> c =
        new Columns<>(row -> "durability/" + row.cell() + "/" + row.event().label() + ".");
    c.about(row -> LossAnswer.name(row.event()).toLowerCase(Locale.ROOT));
    c.show("cell", Row::cell).csv("cell");
    c.show("event", row -> row.event().label()).csv("event");
    c.show("promised", Row::promise).csv("promise").text(DurabilityColumns::promise);
    c.show("trials", Row::trials)
        .csv("trials")
        .cite("trials", "trials")
        .means("Trials of this event that were carried through.")
        .text(row -> Figures.trials(row.trials(), row.voids()));
    c.csv("voids", Row::voids);
    c.show("acked", Row::acked)
        .csv("acked")
        .cite("acked", "records")
        .means("Records acknowledged before the fault.");
    c.show("lost", Row::lost)
        .csv("lost")
        .cite("lost", "records")
        .means("Acknowledged records that the checker found missing or replaced.");

    seconds(c, run, "mean", DoubleSummaryStatistics::getAverage).wide();
    seconds(c, run, "max", DoubleSummaryStatistics::getMax);
    c.csv("lost_most", Row::lostMost);
    c.csv("losing_trials", Row::losing)
        .cite("losing", "trials")
        .means("Trials that lost an acknowledged record.");
    c.show("by payload", Row::countedLost)
        .csv("counted_lost")
        .cite("lost.by-payload", "records")
        .means("Acknowledged records lost, counted independently by their payloads.");
    c.show("by nodes", Row::nodesCountLost)
        .csv("nodes_count_lost")
        .cite("lost.by-nodes", "records")
        .means("Committed records that replicas reported truncating.")
        .text(
            row ->
                row.nodesCountLost() == null
                    ? "-"
                    : row.nodesCountLost() + " to " + row.nodesCountCut())
        .wide();
    c.csv("nodes_count_cut", Row::nodesCountCut);
    addRecovery(c);
    c.show("verdict", Row::broken).csv("broken_trials").text(DurabilityColumns::verdict);
    c.csv("losing_share_max95", Row::losingShareMax95);
    return c;
  }

  /** Whether the log was served and written again after the fault. */
  private static void addRecovery(Columns<Row> c) {
    c.show("unavailable", Row::unavailable)
        .csv("unavailable")
        .cite("unavailable", "records")
        .means("Acknowledged records that were on a disk but not served.");
    c.show("served", Row::served)
        .csv("served")
        .cite("served", "trials")
        .means("Trials in which the whole log was readable afterwards.")
        .text(row -> row.served() + " of " + row.trials());
    c.show("appends again", Row::resumed)
        .csv("resumed")
        .cite("resumed", "trials")
        .means("Trials in which appends were acknowledged again.")
        .text(row -> row.resumed() + " of " + row.trials())
        .wide();
    c.csv("served_without_rest", Row::servedWithoutRest);
    c.csv("tried_without_rest", Row::triedWithoutRest);
    c.show("ms until then", Row::outageMs)
        .csv("outage_p50_ms")
        .cite("outage.p50", "ms")
        .means("Median time until appends were acknowledged again.")
        .text(row -> row.outageMs() == null ? "-" : Long.toString(Math.round(row.outageMs())))
        .wide();
  }

  /** A statistic of the seconds of writes that each trial of a row lost. */
  private static Column<Row> seconds(
      Columns<Row> c,
      RunData run,
      String name,
      ToDoubleFunction<DoubleSummaryStatistics> statistic) {
    return c.show("s lost, " + name, row -> seconds(run, row, statistic))
        .csv("lost_s_" + name)
        .cite("lost-seconds." + name)
        .means(
            "Time from sending the first lost record to acknowledging the last ("
                + name
                + " over trials).");
  }

  private static @Nullable Figure seconds(
      RunData run, Row row, ToDoubleFunction<DoubleSummaryStatistics> statistic) {
    DoubleSummaryStatistics lost =
        run.findings().durability().stream()
            .filter(found -> found.cell().equals(row.cell()) && found.event() == row.event())
            .flatMap(found -> Stream.ofNullable(found.trial()))
            .flatMap(trial -> Stream.ofNullable(trial.lostSeconds()))
            .mapToDouble(Double::doubleValue)
            .summaryStatistics();
    WriteBack writeBack = Objects.requireNonNull(run.plan().durability()).writeBack();
    String remark =
        writeBack != null && row.promise() == Promise.MAY_BE_LOST
            ? DurabilityTables.writeBackInWords(writeBack)
            : "";
    return lost.getCount() == 0
        ? null
        : Figure.of(statistic.applyAsDouble(lost), "s", (int) lost.getCount()).withRemark(remark);
  }

  private static String promise(Row row) {
    return switch (row.promise()) {
      case KEPT -> "none lost";
      case MAY_BE_LOST -> "may lose";
      case LOST -> "loses";
    };
  }

  /** One row per trial. */
  static Csv<DurabilityFinding> trials() {
    return new Csv<DurabilityFinding>()
        .column("cell", DurabilityFinding::cell)
        .column("event", row -> row.event().label())
        .column("trial", DurabilityFinding::fork)
        .column("seed", DurabilityFinding::seed)
        .column("acknowledging", ifRun(trial -> words(trial.acknowledging())))
        .column("victims", ifRun(trial -> words(trial.victims())))
        .column("acked", ifRun(Trial::acked))
        .column(
            "held_by_victims",
            ifRun(trial -> words(new TreeMap<>(trial.heldByVictims()).entrySet())))
        .column("lost", ifRun(trial -> trial.audit().lost()))
        .column("counted_lost", ifRun(Trial::countedLost))
        .column("nodes_count_lost", ifRun(Trial::nodesCountLost))
        .column("nodes_count_cut", ifRun(Trial::nodesCountCut))
        .column("unavailable", ifRun(trial -> trial.audit().unavailable()))
        .column("served_without_rest", ifRun(Trial::servedWithoutRest))
        .column("served", ifRun(Trial::served))
        .column("outage_ms", ifRun(Trial::outageMs))
        .column("verdict", row -> row.trial() == null ? "VOID" : verdict(row.trial().audit()))
        .column("proof", ifRun(trial -> String.join("; ", trial.proofs())))
        .column("failure", DurabilityFinding::failure)
        .column(
            "raw", row -> RawCheck.directory(row.directory(), row.fork()) + "durability.history")
        .column(
            "at_risk",
            ifRun(
                trial -> trial.audit().lastFault() == null ? null : (Long) trial.audit().atRisk()))
        .column("lost_s", ifRun(Trial::lostSeconds));
  }

  private static Csv.Field<DurabilityFinding> ifRun(Csv.Field<Trial> field) {
    return row -> row.trial() == null ? null : field.of(row.trial());
  }

  private static String verdict(Row row) {
    if (row.broken() > 0) {
      return "PROMISE BROKEN";
    }
    return !row.countsAgree()
        ? "COUNTS DIFFER"
        : row.trials() == 0 ? "VOID" : row.lost() > 0 ? "lost, as may be" : "kept";
  }

  private static String verdict(AckAudit audit) {
    return audit.clean() ? "SAFE" : audit.violations().isEmpty() ? "UNAVAILABLE" : "VIOLATED";
  }

  private static String words(Collection<?> items) {
    return String.join(" ", items.stream().map(Object::toString).toList());
  }
}
