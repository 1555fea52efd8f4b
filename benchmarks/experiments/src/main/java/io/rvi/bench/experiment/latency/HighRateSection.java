package io.rvi.bench.experiment.latency;

import io.rvi.bench.analysis.DescribedFigure;
import io.rvi.bench.analysis.Figures;
import io.rvi.bench.analysis.LoadFigures;
import io.rvi.bench.analysis.Measurement;
import io.rvi.bench.analysis.PooledPercentile;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.finding.ProcessorUse;
import io.rvi.bench.plan.LoadLevel;
import io.rvi.bench.render.Section;
import io.rvi.bench.report.Columns;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The table and the main figures of latency at the high rate ({@code highRatePerSecond}). */
final class HighRateSection {
  private static final LoadLevel LEVEL = LoadLevel.HIGH;
  private static final LatencyIds IDS = new LatencyIds(LEVEL);
  private static final double TAIL = 0.999;

  private final RunData run;
  private final LoadFigures figures;
  private final List<Row> rows;

  private record Row(String cell, List<LoadFinding> loads) {}

  HighRateSection(RunData run) {
    this.run = run;
    this.figures = new LoadFigures(run.plan());
    this.rows =
        run.table().rows().stream()
            .map(row -> new Row(row.cell(), run.findings().loads(row.cell(), LEVEL)))
            .filter(row -> !row.loads().isEmpty())
            .toList();
  }

  /** Returns the table's figures. {@link PercentileFigures} provides the other percentiles. */
  List<DescribedFigure> figures() {
    return columns()
        .described(rows, row -> LatencyAnalysis.loads(row.cell(), row.loads().size(), LEVEL));
  }

  private Columns<Row> columns() {
    Columns<Row> c = new Columns<>(row -> LatencyAnalysis.NAME + "/" + row.cell() + "/");
    c.show("cell", Row::cell);
    c.show(
            "achieved",
            row -> figures.median(row.loads(), LoadFinding::achievedPerSecond, "records/s"))
        .cite(LEVEL.prefix() + "append.achieved")
        .means("Appends committed per second under the open loop.");
    c.show("busy", this::busyCores)
        .cite(LEVEL.prefix() + "cpu.cores")
        .means("CPU cores that the replicas and the client kept busy under the open loop.");
    c.show("p50", this::median).cite(IDS.metric(0.5)).means(PercentileFigures.meaning(0.5));
    c.show("p99", row -> figures.p99(row.loads()))
        .measured((row, how) -> how.pooledOver(PooledPercentile.operations(0.99, row.loads())))
        .cite(IDS.metric(0.99))
        .means(PercentileFigures.meaning(0.99));
    return c;
  }

  private Figure median(Row row) {
    return figures.percentile(row.loads(), LoadFinding::p50);
  }

  private Figure busyCores(Row row) {
    List<Double> cores = row.loads().stream().flatMap(load -> busyCores(load).stream()).toList();
    return cores.isEmpty()
        ? Figure.missing("cores", "the system does not count the CPU time of threads")
        : figures.median(cores, Double::doubleValue, "cores");
  }

  private static Optional<Double> busyCores(LoadFinding load) {
    return Optional.ofNullable(load.conditions())
        .flatMap(
            seen ->
                Optional.ofNullable(seen.processors())
                    .map(all -> all.stream().mapToDouble(ProcessorUse::ranNs).sum())
                    .map(ranNs -> ranNs / seen.measuredNs()));
  }

  /** Returns the report section, or an empty list if no load ran at the high rate. */
  List<Section> sections() {
    if (rows.isEmpty()) {
      return List.of();
    }
    Columns<Row> c = columns();
    List<String> notes = new ArrayList<>();
    // The tail percentile is computed from the raw files, which are unavailable if the caller has
    // only the findings.
    if (run.directory() != null) {
      addTail(c).ifPresent(notes::add);
    }
    String rate = Measurement.rate(LEVEL.loadSpec(run.plan()).ratePerSecond());
    return List.of(c.section("Latency at " + rate, "Append latency and CPU use", rows, notes));
  }

  /**
   * Adds the column of the tail percentile. Returns a note on the method if that percentile is
   * pooled over the repetitions.
   */
  private Optional<String> addTail(Columns<Row> c) {
    Map<String, PercentileFigures.Value> tails = new HashMap<>();
    try {
      for (Row row : rows) {
        tails.put(
            row.cell(),
            Objects.requireNonNull(PercentileFigures.values(run, LEVEL, row.cell()).get(TAIL)));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    String title = "p" + Figures.percent(TAIL);
    c.show(title, row -> Objects.requireNonNull(tails.get(row.cell())).figure())
        .cite(IDS.metric(TAIL));
    return PooledPercentile.inWords(
            tails.values().stream().mapToLong(PercentileFigures.Value::pooled))
        .map(words -> title + ": " + words + " of all repetitions, as one alone has too few.");
  }
}
