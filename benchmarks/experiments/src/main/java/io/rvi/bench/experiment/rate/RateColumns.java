package io.rvi.bench.experiment.rate;

import static io.rvi.bench.analysis.Figures.ms;

import io.rvi.bench.analysis.Figures;
import io.rvi.bench.analysis.TrialRow;
import io.rvi.bench.bundle.Csv;
import io.rvi.bench.experiment.rate.RateTable.Row;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.finding.RateFinding;
import io.rvi.bench.finding.RateVerdict;
import io.rvi.bench.finding.Warning;
import io.rvi.bench.load.Outcome;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.RateGroups;
import io.rvi.bench.plan.RatePlan;
import io.rvi.bench.report.Columns;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.function.ToIntFunction;

/** The columns of the rate tables. */
final class RateColumns {
  private RateColumns() {}

  /** Returns the columns of a table with one row per cell and rate. */
  static Columns<Row> rates(RateTable table) {
    Columns<Row> c = new Columns<>(row -> "rate/" + row.cell() + "/" + row.rate() + ".");
    c.about(row -> row.rate() + " appends/s");
    c.show("cell", Row::cell).csv("cell");
    c.show("offered", Row::rate)
        .csv("rate")
        .text(row -> row.rate() + "/s" + (row.step() ? " (step)" : ""));
    c.csv("step", Row::step);
    c.show("trials", Row::trials)
        .csv("trials")
        .citeAs("trials", count(Row::trials, "trials"))
        .means("Trials that were offered this rate.");
    c.show("held", Row::held)
        .csv("held")
        .citeAs("held", count(Row::held, "trials"))
        .outOf("trials")
        .means("Trials that kept up with this rate within the p99 bound.")
        .text(RateColumns::held);
    c.csv("missed", Row::missed)
        .citeAs("missed", count(Row::missed, "trials"))
        .outOf("trials")
        .means("Trials that did not reach this rate.");
    c.csv("bracket", row -> bracket(row, table));
    c.show("achieved", Row::achieved)
        .csv("achieved")
        .cite("achieved")
        .means("Appends committed per second at this offered rate.");
    addPercentiles(c);
    c.show("failed", Row::failures)
        .citeAs("failures", count(Row::failures, "records"))
        .means("Appends that failed at this offered rate.");
    c.show("sender late", Row::latenessP99)
        .csv("lateness_p99_ms")
        .cite("lateness.p99")
        .means("The p99 of how late the load generator sent.")
        .wide();
    for (Outcome outcome : Outcome.values()) {
      c.csv(name(outcome), row -> row.outcomes().get(outcome));
    }
    c.show("marks", row -> String.join("; ", row.marks()))
        .csv("marks")
        .text(row -> Figures.markNames(Warning.marks(row.marks())))
        .wide();
    c.show("remark", Row::remark).csv("remark");
    return c;
  }

  private static void addPercentiles(Columns<Row> c) {
    c.show("p50", Row::p50)
        .csv("p50_ms")
        .cite("p50")
        .means("Median append latency at this offered rate.");
    c.csv("p50_low", row -> row.p50().low());
    c.csv("p50_high", row -> row.p50().high());
    c.show("p99", Row::p99)
        .csv("p99_ms")
        .cite("p99")
        .means("The p99 of append latency at this offered rate.");
    c.csv("p99_low", row -> row.p99().low());
    c.csv("p99_high", row -> row.p99().high());
    c.show("p99.9", Row::p999)
        .csv("p999_ms")
        .cite("p99.9")
        .means("The p99.9 of append latency at this offered rate.")
        .wide();
    c.csv("at_least", row -> row.p50().atLeast() || row.p99().atLeast() || row.p999().atLeast());
  }

  /**
   * Returns a function that computes a column's count over the trials at one rate. The function
   * returns empty for a rate that was never offered.
   */
  private static Function<Row, Optional<Figure>> count(ToDoubleFunction<Row> count, String unit) {
    return row ->
        Optional.of(Figure.of(count.applyAsDouble(row), unit, row.trials()))
            .filter(figure -> row.trials() > 0);
  }

  private static String held(Row row) {
    String missed = row.missed() > 0 ? " (" + row.missed() + " missed)" : "";
    return row.trials() == 0 ? "-" : row.held() + missed;
  }

  static String name(Outcome outcome) {
    return outcome.name().toLowerCase(Locale.ROOT);
  }

  /**
   * Returns {@code sustained} for the highest rate that the row's cell sustained, and {@code not
   * sustained} for the next higher rate. Returns an empty string for any other rate.
   */
  private static String bracket(RateTable.Row row, RateTable table) {
    return table.sustained().stream()
        .filter(one -> one.cell().equals(row.cell()))
        .map(
            one ->
                isAt(one.rate(), row) ? "sustained" : isAt(one.next(), row) ? "not sustained" : "")
        .findFirst()
        .orElse("");
  }

  private static boolean isAt(Figure figure, RateTable.Row row) {
    Double value = figure.value();
    return value != null && value == row.rate();
  }

  /**
   * Returns CSV text with one row for each cluster and rate, in the order in which the rates were
   * offered.
   */
  static String trialsCsv(Plan run, RatePlan plan, List<RateFinding> clusters) {
    Csv<TrialRow<RateFinding, RateFinding.OfferedRate>> csv = new Csv<>();
    ToIntFunction<RateFinding.OfferedRate> group = offered -> RateGroups.size(run, offered.rate());
    csv.column("cell", row -> row.cluster().cell())
        .column("fork", row -> row.cluster().fork())
        .column("trial", TrialRow::number)
        .column("rate", row -> row.trial().rate())
        .column("step", row -> row.trial().step())
        .column("verdict", row -> RateVerdict.of(row.trial().load(), plan))
        .column(
            "achieved",
            row -> group.applyAsInt(row.trial()) * row.trial().load().achievedPerSecond())
        .column(
            "intended", row -> group.applyAsInt(row.trial()) * row.trial().load().counts().total())
        .column("p50_ms", row -> ms(row.trial().load().p50().valueNs()))
        .column("p99_ms", row -> ms(row.trial().load().p99().valueNs()))
        .column("p99_carried", row -> row.trial().load().p99().carried())
        .column("p999_ms", row -> ms(row.trial().load().p999().valueNs()))
        .column("p999_carried", row -> row.trial().load().p999().carried())
        .column("at_least", row -> atLeast(row.trial().load()))
        .column("service_p50_ms", row -> ms(row.trial().load().serviceP50Ns()))
        .column("lateness_p99_ms", row -> ms(row.trial().load().latenessP99Ns()));
    for (Outcome outcome : Outcome.values()) {
      csv.column(
          name(outcome),
          row -> group.applyAsInt(row.trial()) * row.trial().load().counts().of(outcome));
    }
    csv.column(
        "raw",
        row -> row.cluster().raw() + RateFinding.OfferedRate.raw(row.trial().rate()) + ".csv.gz");
    return csv.text(TrialRow.of(clusters, RateFinding::offeredRates));
  }

  /**
   * Names the lowest percentile that falls among the failed appends, or returns an empty string if
   * none does.
   */
  private static String atLeast(LoadFinding load) {
    return load.p50().atLeast()
        ? "p50"
        : load.p99().atLeast() ? "p99" : load.p999().atLeast() ? "p99.9" : "";
  }
}
