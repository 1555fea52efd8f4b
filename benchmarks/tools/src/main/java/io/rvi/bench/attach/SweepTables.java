package io.rvi.bench.attach;

import io.rvi.bench.analysis.DescribedFigure;
import io.rvi.bench.analysis.LoadFigures;
import io.rvi.bench.attach.TargetFindings.OfferedRate;
import io.rvi.bench.figure.Basis;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.finding.RateVerdict;
import io.rvi.bench.load.Outcome;
import io.rvi.bench.load.Percentile;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.RateGroups;
import io.rvi.bench.plan.RatePlan;
import io.rvi.bench.render.Section;
import io.rvi.bench.report.Columns;
import io.rvi.bench.stats.Mark;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The tables that show the rates that each existing cluster was offered, and the highest rate that
 * it sustained.
 */
record SweepTables(List<Measured> targets) {
  static final String SUSTAINED = "sweep.sustained";

  private static final String UNIT = "records/s";

  private record Row(Measured of, OfferedRate offered) {
    RatePlan plan() {
      return Objects.requireNonNull(of.plan().sweep());
    }

    boolean isHeld() {
      LoadFinding load = offered.load();
      return load != null && RateVerdict.of(load, plan()) == RateVerdict.HELD;
    }

    /** Whether rvi's own producer refused appends. */
    boolean isClientLimited() {
      return offered.load() != null && offered.load().counts().of(Outcome.NOT_COMMITTED) > 0;
    }

    String outcome() {
      if (!isHeld() && isClientLimited()) {
        return "limited by rvi's producer";
      }
      LoadFinding load = offered.load();
      if (load == null) {
        return offered.throttled() ? "throttled by a quota" : "missed";
      }
      return switch (RateVerdict.of(load, plan())) {
        case HELD -> "sustained";
        case ABOVE_BOUND -> "p99 above " + plan().latencyMax().toMillis() + " ms";
        case MISSED -> "missed";
      };
    }

    Figure percentile(Function<LoadFinding, Percentile> which) {
      LoadFinding load = offered.load();
      return load == null
          ? Figure.missing("ms", outcome())
          : new LoadFigures(of.run().plan()).percentile(List.of(load), which);
    }
  }

  private static List<Row> rows(Measured one) {
    return one.found().sweep().stream().map(offered -> new Row(one, offered)).toList();
  }

  private List<Row> rows() {
    return targets.stream().flatMap(one -> rows(one).stream()).toList();
  }

  private List<Measured> swept() {
    return targets.stream().filter(one -> !one.found().sweep().isEmpty()).toList();
  }

  /**
   * Returns the highest rate that the cluster sustained. This is only a lower bound if the sweep
   * was ended by the rate cap, a quota or the client rather than by the cluster.
   */
  private static Figure sustained(Measured one) {
    List<Row> rows = rows(one);
    Row last = rows.get(rows.size() - 1);
    List<Row> held = rows.stream().takeWhile(Row::isHeld).toList();
    List<Mark> marks =
        new ArrayList<>(last.offered().throttled() ? List.of(Mark.QUOTA) : List.of());
    LoadSpec steady = one.run().plan().loadSpec();
    boolean heldSteady =
        one.plan().sweepsFromSteadyLoad()
            && steady.ratePerSecond() < last.offered().rate()
            && one.found().loads().stream()
                .allMatch(load -> RateVerdict.of(load, last.plan()) == RateVerdict.HELD);
    if (held.isEmpty() && !heldSteady) {
      return Figure.missing(UNIT, "the lowest rate was not sustained").withMarks(marks);
    }
    int rate =
        held.isEmpty() ? (int) steady.ratePerSecond() : held.get(held.size() - 1).offered().rate();
    Duration length = held.isEmpty() ? steady.measured() : last.plan().length();
    if (length.compareTo(RateGroups.STEP_MIN) < 0 || !last.plan().carries(rate)) {
      marks.add(Mark.SHORT_STEPS);
    }
    // If the load generator sent late, a rate can fail although the cluster would have sustained
    // it.
    if (!last.isHeld() && last.percentile(LoadFinding::p99).marks().contains(Mark.SENDER_LATE)) {
      marks.add(Mark.SENDER_LATE);
    }
    boolean isCapped = last.isHeld() || last.offered().throttled() || last.isClientLimited();
    return (isCapped ? Figure.atLeast(rate, UNIT, 1) : Figure.of(rate, UNIT, 1)).withMarks(marks);
  }

  private static Columns<Row> offeredColumns() {
    Columns<Row> c =
        new Columns<>(row -> row.of().prefix() + "sweep." + row.offered().rate() + ".");
    c.show("cluster", row -> row.of().name());
    c.show("appends/s", row -> row.offered().rate()).number();
    c.show("p50", row -> row.percentile(LoadFinding::p50))
        .cite("p50")
        .means("Median append latency in one step of the rate sweep.");
    c.show("p99", row -> row.percentile(LoadFinding::p99))
        .cite("p99")
        .means("The p99 of append latency in one step of the rate sweep.");
    c.show("outcome", Row::outcome);
    return c;
  }

  List<DescribedFigure> figures() {
    Columns<Measured> highest = new Columns<>(Measured::prefix);
    highest
        .show("sustained", SweepTables::sustained)
        .cite(SUSTAINED)
        .means("The highest rate of a capped sweep that was sustained within the p99 limit.");
    return Stream.concat(
            highest.described(swept(), one -> one.trials(1).load(run -> "")).stream(),
            offeredColumns()
                .described(
                    rows(),
                    row ->
                        row.of()
                            .trials(1)
                            .atRate(row.offered().rate())
                            .with(Basis.Trait.SPEED, Basis.Trait.OWN_MARKS))
                .stream())
        .toList();
  }

  List<Section> sections() {
    String note =
        "The sweep ends at the first rate that is not sustained, or at the highest rate that you allowed.";
    return rows().isEmpty()
        ? List.of()
        : List.of(
            offeredColumns().section("Rate sweep", "Latency at each rate", rows(), List.of(note)));
  }
}
