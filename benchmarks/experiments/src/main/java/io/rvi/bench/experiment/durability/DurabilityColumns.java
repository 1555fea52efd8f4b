package io.rvi.bench.experiment.durability;

import io.rvi.bench.analysis.Figures;
import io.rvi.bench.analysis.LoadFigures;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.bundle.Csv;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.finding.AckAudit;
import io.rvi.bench.finding.DurabilityFinding;
import io.rvi.bench.finding.DurabilityFinding.Trial;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.DurabilityEvent.Promise;
import io.rvi.bench.plan.DurabilityPlan.WriteBack;
import io.rvi.bench.plan.Rules;
import io.rvi.bench.plan.Scenarios;
import io.rvi.bench.report.Column;
import io.rvi.bench.report.Columns;
import io.rvi.bench.verify.RawCheck;
import java.util.Collection;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The columns of the durability tables. */
final class DurabilityColumns {
  private DurabilityColumns() {}

  /** The columns of the table with one row per cell and event. */
  static Columns<DurabilityRow> events(RunData run) {
    Columns<DurabilityRow> c =
        new Columns<>(row -> "durability/" + row.cell() + "/" + row.event().label() + ".");
    c.about(row -> scenario(run, row));
    c.show("cell", DurabilityRow::cell).csv("cell");
    c.show("event", row -> row.event().label()).csv("event");
    c.show("promised", DurabilityRow::promise).csv("promise").text(DurabilityColumns::promise);
    c.show("trials", DurabilityRow::trials)
        .csv("trials")
        .cite("trials", "trials")
        .means("Trials of this event that were carried through.")
        .text(row -> Figures.trials(row.trials(), row.voids()));
    c.csv("voids", DurabilityRow::voids);
    c.show("acked", DurabilityRow::acked)
        .csv("acked")
        .cite("acked", "records")
        .means("Records acknowledged before the fault.");
    c.show("lost", DurabilityRow::lost)
        .csv("lost")
        .cite("lost", "records")
        .outOf("acked")
        .means("Acknowledged records that the checker found missing or replaced.");

    seconds(c, run, "mean", DoubleSummaryStatistics::getAverage).wide();
    seconds(c, run, "max", DoubleSummaryStatistics::getMax);
    c.csv("lost_most", row -> row.known(trial -> trial.audit().lost()).reduce(0L, Math::max));
    c.csv("losing_trials", DurabilityRow::losing)
        .cite("losing", "trials")
        .outOf("trials")
        .means("Trials that lost an acknowledged record.");
    c.show("by payload", DurabilityRow::countedLost)
        .csv("counted_lost")
        .cite("lost.by-payload", "records")
        .outOf("acked")
        .means("Acknowledged records lost, counted independently by their payloads.");
    c.show("by nodes", DurabilityRow::nodesCountLost)
        .csv("nodes_count_lost")
        .cite("lost.by-nodes", "records")
        .means("Committed records that replicas reported truncating.")
        .text(
            row ->
                row.nodesCountLost() == null
                    ? "-"
                    : row.nodesCountLost() + " to " + row.nodesCountCut())
        .wide();
    c.csv("nodes_count_cut", DurabilityRow::nodesCountCut);
    addRecovery(c);
    if (Rules.of(run.plan()).observesRecovery()) {
      addErasure(c);
      addResumption(c, run);
    }
    c.show("verdict", DurabilityRow::broken).csv("broken_trials").text(DurabilityColumns::verdict);
    c.csv("losing_share_max95", DurabilityRow::losingShareMax95);
    return c;
  }

  /** Adds the columns that show whether the log could be read and written again after the fault. */
  private static void addRecovery(Columns<DurabilityRow> c) {
    c.show("unavailable", DurabilityRow::unavailable)
        .csv("unavailable")
        .cite("unavailable", "records")
        .outOf("acked")
        .means("Acknowledged records that were on a disk but not served.");
    c.show("served", DurabilityRow::served)
        .csv("served")
        .cite("served", "trials")
        .outOf("trials")
        .means("Trials in which the whole log was readable afterwards.")
        .text(row -> row.served() + " of " + row.trials());
    c.show("appends again", DurabilityRow::resumed)
        .csv("resumed")
        .cite("resumed", "trials")
        .outOf("trials")
        .means("Trials in which appends were acknowledged again.")
        .text(row -> row.resumed() + " of " + row.trials())
        .wide();
    c.csv("served_without_rest", DurabilityRow::servedWithoutRest);
    c.csv("tried_without_rest", DurabilityRow::triedWithoutRest);
    c.show("ms until then", DurabilityRow::outageMs)
        .csv("outage_p50_ms")
        .cite("outage.p50", "ms")
        .means(
            "Median time from the fault until appends were acknowledged again, including the time"
                + " for which the trial kept replicas down.")
        .text(row -> row.outageMs() == null ? "-" : Long.toString(Math.round(row.outageMs())))
        .wide();
  }

  /** Adds the columns that show that a power loss took effect on the victims' disks. */
  private static void addErasure(Columns<DurabilityRow> c) {
    c.show("erased", row -> overErased(row, LongStream::sum))
        .csv("erased")
        .cite("erased", "records")
        .outOf("acked")
        .means(
            "Acknowledged records that the power loss erased from its victims' disks, at least.");
    c.csv("erasing_trials", row -> overErased(row, all -> all.filter(n -> n > 0).count()))
        .cite("erasing", "trials")
        .outOf("trials")
        .means("Trials in which the power loss erased acknowledged records from a victim's disk.");
  }

  private static @Nullable Long overErased(DurabilityRow row, ToLongFunction<LongStream> total) {
    long[] erased = row.known(DurabilityColumns::erased).mapToLong(Long::longValue).toArray();
    return erased.length == 0 ? null : (Long) total.applyAsLong(LongStream.of(erased));
  }

  /**
   * Returns the number of records that the power loss erased from the victims' disks, or null if no
   * victim's log is known both before and after it.
   */
  private static @Nullable Long erased(Trial trial) {
    return trial.heldBefore().entrySet().stream()
        .flatMap(
            before ->
                Stream.ofNullable(trial.heldByVictims().get(before.getKey()))
                    .filter(after -> after >= 0)
                    .map(after -> Math.max(0, before.getValue() - after)))
        .reduce(Long::sum)
        .orElse(null);
  }

  /** Adds the columns that show which restart let writes resume, and how soon. */
  private static void addResumption(Columns<DurabilityRow> c, RunData run) {
    c.show("without intact", row -> ifTried(row, row.servedWithoutRest()))
        .cite("resumed.without-intact", "trials")
        .outOf("trials")
        .means("Trials in which writes resumed while the intact replicas were still down.")
        .wide();
    c.csv("resumed_with_intact", row -> ifTried(row, row.resumed() - row.servedWithoutRest()))
        .cite("resumed.with-intact", "trials")
        .outOf("trials")
        .means("Trials in which writes stopped until the intact replicas were back.");
    c.show("after restart", row -> afterRestart(run, row))
        .csv("after_restart_p50_ms")
        .cite("resumed.after-restart.p50")
        .means(
            "Median time from restarting the replicas that writes needed to the first"
                + " acknowledgement, including the start of their processes.")
        .wide();
  }

  private static @Nullable Integer ifTried(DurabilityRow row, int trials) {
    return row.triedWithoutRest() == 0 ? null : (Integer) trials;
  }

  private static @Nullable Figure afterRestart(RunData run, DurabilityRow row) {
    List<Long> times = row.known(Trial::resumedMs).toList();
    return times.isEmpty()
        ? null
        : new LoadFigures(run.plan()).median(times, Long::doubleValue, "ms");
  }

  /** Describes a row's event in words. */
  static String scenario(RunData run, DurabilityRow row) {
    Cell cell = row.planned();
    return Scenarios.describe(row.event(), cell.replicas(), cell.minInSync(), Rules.of(run.plan()));
  }

  /**
   * Adds a column for the seconds of lost writes, summarized over a row's trials by the given
   * statistic.
   */
  private static Column<DurabilityRow> seconds(
      Columns<DurabilityRow> c,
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
      RunData run, DurabilityRow row, ToDoubleFunction<DoubleSummaryStatistics> statistic) {
    DoubleSummaryStatistics lost =
        row.known(Trial::lostSeconds).mapToDouble(Double::doubleValue).summaryStatistics();
    WriteBack writeBack = Objects.requireNonNull(run.plan().durability()).writeBack();
    String remark =
        writeBack != null && row.promise() == Promise.MAY_BE_LOST
            ? Scenarios.describe(writeBack)
            : "";
    return lost.getCount() == 0
        ? null
        : Figure.of(statistic.applyAsDouble(lost), "s", (int) lost.getCount()).withRemark(remark);
  }

  private static String promise(DurabilityRow row) {
    return switch (row.promise()) {
      case KEPT -> "none lost";
      case MAY_BE_LOST -> "may lose";
      case LOST -> "loses";
    };
  }

  /** The columns of the CSV file with one row per trial. */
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
        .column("lost_s", ifRun(Trial::lostSeconds))
        .column("held_before", ifRun(trial -> words(new TreeMap<>(trial.heldBefore()).entrySet())))
        .column("erased", ifRun(DurabilityColumns::erased))
        .column("after_restart_ms", ifRun(Trial::resumedMs));
  }

  private static Csv.Field<DurabilityFinding> ifRun(Csv.Field<Trial> field) {
    return row -> row.trial() == null ? null : field.of(row.trial());
  }

  private static String verdict(DurabilityRow row) {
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
