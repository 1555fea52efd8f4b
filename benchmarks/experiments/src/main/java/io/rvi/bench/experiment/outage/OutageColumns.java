package io.rvi.bench.experiment.outage;

import static io.rvi.bench.analysis.Figures.ms;

import io.rvi.bench.analysis.Figures;
import io.rvi.bench.analysis.TrialRow;
import io.rvi.bench.bundle.Csv;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.finding.OutageFinding;
import io.rvi.bench.finding.OutageFinding.Gap;
import io.rvi.bench.finding.OutageFinding.Setup;
import io.rvi.bench.finding.OutageFinding.Trial;
import io.rvi.bench.plan.OutageEvent;
import io.rvi.bench.plan.Scenarios;
import io.rvi.bench.report.Columns;
import io.rvi.bench.verify.RawCheck;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The columns of the outage tables. */
final class OutageColumns {
  private OutageColumns() {}

  /**
   * Returns the columns of a table with one row per cell and event type. The events are compared
   * with the given control trials.
   */
  static Columns<OutageRow> events(Control control) {
    Columns<OutageRow> c = new Columns<>(OutageColumns::prefix);
    c.about(row -> Scenarios.describe(row.event()));
    c.show("cell", OutageRow::cell).csv("cell");
    c.show("event", row -> row.event().label()).csv("event");
    c.csv("detection_ms", OutageRow::detectionMs);
    c.show("trials", OutageRow::trials)
        .csv("trials")
        .cite("trials", "trials")
        .means("Trials of this event that count.")
        .text(row -> Figures.trials(row.trials(), row.voids()));
    c.csv("voids", OutageRow::voids);
    c.csv("resumed", OutageRow::resumed);
    c.show("median (interval)", OutageRow::outage)
        .csv("p50_ms")
        .cite("p50")
        .means("Median of the longest gap in writes.")
        .likeControlIf(control::explains)
        .withInterval();
    c.csv("p50_low", row -> row.outage().low());
    c.csv("p50_high", row -> row.outage().high());
    c.csv("at_least", row -> row.outage().atLeast());
    c.show("longest", OutageRow::longest)
        .csv("max_ms")
        .cite("max")
        .means("The longest gap in writes of any trial.");
    c.show("median/detection", OutageRow::detections)
        .csv("p50_detections")
        .cite("p50.detections")
        .means("Median outage as a multiple of the failure detection time.");
    c.show("> 3 detections", OutageRow::longOnes)
        .csv("above_3_detections")
        .cite("above-3-detections", "trials")
        .outOf("trials")
        .means("Trials whose outage exceeded three failure detection times.");
    c.show("recovered", OutageRow::back)
        .csv("back_p50_ms")
        .cite("back.p50")
        .means("Median time from the event until latency was back to normal.")
        .text(row -> orDash(row.back()))
        .wide();
    addPhase(c, "epoch", "the event", OutageRow::toEpoch);
    addPhase(c, "leader", "the new epoch", OutageRow::toLeader);
    addPhase(c, "ack", "the new leader", OutageRow::toAck);
    return c;
  }

  /**
   * Returns the columns of a table with one row per cell and event type. They show the mean outage,
   * split into the failure detection timer and the remaining overhead.
   */
  static Columns<OutageOverheads.Row> overheads() {
    Columns<OutageOverheads.Row> c = new Columns<>(row -> prefix(row.cell(), row.event()));
    c.about(row -> Scenarios.describe(row.event()));
    c.show("cell", OutageOverheads.Row::cell).csv("cell");
    c.show("event", row -> row.event().label()).csv("event");
    addMean(c, "mean", "Mean of the longest gap in writes.", OutageOverheads.Row::mean);
    c.csv("at_least", row -> row.mean().atLeast());
    c.show("waits for", OutageOverheads.Row::timerName).csv("timer");
    c.show("timer", OutageOverheads.Row::timer)
        .csv("timer_ms")
        .cite("timer")
        .means(
            "Mean time until the detector that writes wait for fires, computed from the settings.");
    addMean(c, "overhead", "Mean outage minus the detection timer.", OutageOverheads.Row::overhead);
    return c;
  }

  private static void addMean(
      Columns<OutageOverheads.Row> c,
      String name,
      String meaning,
      Function<OutageOverheads.Row, Figure> mean) {
    c.show(name + " (interval)", mean::apply)
        .csv(name + "_ms")
        .cite(name)
        .means(meaning)
        .withInterval();
    c.csv(name + "_low", row -> mean.apply(row).low());
    c.csv(name + "_high", row -> mean.apply(row).high());
  }

  /**
   * Adds a column for one phase of a failover. Only events that remove the leader have such phases.
   */
  private static void addPhase(
      Columns<OutageRow> c, String name, String start, Function<OutageRow, Figure> time) {
    c.show("to " + name, time::apply)
        .csv("to_" + name + "_p50_ms")
        .citeAs(
            "to-" + name + ".p50",
            row -> Optional.of(row).filter(one -> one.event().takesTheLeader()).map(time))
        .means("Median time from " + start + " until the next " + name + ".")
        .text(time.andThen(OutageColumns::orDash))
        .wide();
  }

  private static String prefix(OutageRow row) {
    return prefix(row.cell(), row.event());
  }

  private static String prefix(String cell, OutageEvent event) {
    return "outage/" + cell + "/" + event.label() + ".";
  }

  /**
   * Shows a dash for a figure that does not apply to the event, so that it does not look missing.
   */
  private static String orDash(Figure figure) {
    return figure.value() == null ? "-" : figure.text();
  }

  /** Returns CSV text with one row per trial. */
  static String trialsCsv(List<OutageFinding> clusters) {
    Csv<TrialRow<OutageFinding, Trial>> csv =
        new Csv<TrialRow<OutageFinding, Trial>>()
            .column("cell", row -> row.cluster().cell())
            .column("fork", row -> row.cluster().fork())
            .column("trial", TrialRow::number)
            .column("event", row -> row.trial().event().label())
            .column("seed", row -> row.cluster().seed())
            .column("what", row -> row.trial().what())
            .column("proof", row -> row.trial().proof())
            .column("void", row -> row.trial().voidBecause())
            .column("victim_controlled", row -> row.trial().victimControlled())
            .column("injected_ms", row -> ms(row.trial().times().injectedNs()))
            .column("resumed", ofGap(Gap::ended))
            .column("outage_ms", ofGap(gap -> ms(gap.lengthNs())))
            .column("back_ms", ofGap(gap -> ms(gap.backNs())))
            .column("epoch_ms", row -> msAfter(row.trial(), row.trial().times().epochSeenNs()))
            .column("leader_ms", row -> msAfter(row.trial(), row.trial().times().leaderSeenNs()))
            .column(
                "ack_ms",
                row -> ofGap(gap -> gap.ended() ? msAfter(row.trial(), gap.toNs()) : null).of(row))
            .column("look_every_max_ms", row -> ms(row.trial().times().lookEveryMaxNs()))
            .column("heal_gap_ms", ofGap(gap -> ms(gap.healGapNs())))
            .column("raw", row -> raw(row.cluster()) + "outage.csv.gz")
            .column("settle_restarts", ofSetup(Setup::restarts))
            .column("phase_ms", ofSetup(setup -> ms(setup.phaseNs())))
            .column("timer", ofSetup(Setup::timer))
            .column("timer_ms", ofSetup(Setup::timerMs));
    return csv.text(TrialRow.of(clusters, OutageFinding::trials));
  }

  static String raw(OutageFinding cluster) {
    return RawCheck.directory("outage-" + cluster.cell(), cluster.fork());
  }

  private static Csv.Field<TrialRow<OutageFinding, Trial>> ofGap(Csv.Field<Gap> field) {
    return row -> row.trial().gap() == null ? null : field.of(row.trial().gap());
  }

  private static Csv.Field<TrialRow<OutageFinding, Trial>> ofSetup(Csv.Field<Setup> field) {
    return row -> row.trial().setup() == null ? null : field.of(row.trial().setup());
  }

  private static @Nullable Double msAfter(Trial trial, @Nullable Long timeNs) {
    return timeNs == null ? null : ms(timeNs - trial.times().injectedNs());
  }
}
