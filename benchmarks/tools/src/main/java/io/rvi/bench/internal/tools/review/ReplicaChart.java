package io.rvi.bench.internal.tools.review;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.internal.documents.ConditionsText;
import io.rvi.bench.internal.documents.render.Block.Conclusion;
import io.rvi.bench.internal.documents.render.Chart;
import io.rvi.bench.internal.documents.render.LinePlot;
import io.rvi.bench.internal.documents.render.Sentence;
import io.rvi.bench.internal.figures.Groups;
import io.rvi.bench.internal.figures.description.Figures;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The chart of the main result. It plots the number of crashes survived, and the latency, against
 * the replica count.
 */
final class ReplicaChart {
  private static final String ID = "replicas";
  private static final String TITLE = "What each replica count survives and costs";
  private static final String CRASHES = "Crashes survived";
  private static final String TAILS = "Our backends: p99";

  /** The number of designs: two protocols, each with and without fsync. */
  private static final int DESIGNS = 4;

  private final Network timed;
  private final List<Curve> counts = new ArrayList<>();
  private final List<Curve> times = new ArrayList<>();

  private ReplicaChart(Library library, Network timed) {
    this.timed = timed;
    addCrashes(library, Family.RAFT, 0, 0);
    addCrashes(library, Family.ISR, 2, 0);
    addCrashes(library, Family.ISR, 1, 2);
    addTimes("Protocol alone: median", timed.baselineMedians(), ReplicaChart::rule);
    addTimes("Our backends: median", timed.read("p50"), ReplicaChart::design);
    addTimes(TAILS, timed.read("p99"), ReplicaChart::design);
  }

  /**
   * Returns the chart, or empty if no run measured the latency of rvi's own backends at several
   * replica counts.
   */
  static Optional<ReplicaChart> of(Library library) {
    return library
        .byReplicas()
        .map(timed -> new ReplicaChart(library, timed))
        .filter(chart -> chart.times.stream().anyMatch(curve -> curve.readings().size() > 1));
  }

  /** Adds the curve of crashes survived for one protocol. {@code minInSync} is ignored for Raft. */
  private void addCrashes(Library library, Family family, int minInSync, int line) {
    List<Reading> measured =
        library
            .crashes()
            .filter(one -> one.hasValue() && one.cell().backend().equals(family.key))
            .filter(one -> family == Family.RAFT || one.cell().minInSync() == minInSync)
            .toList();
    // Draw each line from a single run: the one that covers the most replica counts. A tie goes to
    // the preferred run.
    List<Map.Entry<Integer, Reading>> points =
        Groups.by(measured, Reading::source).stream()
            .map(ReplicaChart::oneOfEachCount)
            .max(Comparator.comparingInt(List::size))
            .orElse(List.of());
    String name = family == Family.RAFT ? family.title : "ISR at min ISR " + minInSync;
    counts.add(new Curve(CRASHES, family.key, name, line, points));
  }

  private static List<Map.Entry<Integer, Reading>> oneOfEachCount(List<Reading> readings) {
    return Groups.by(readings, one -> one.cell().replicas()).stream()
        .map(same -> Map.entry(same.get(0).cell().replicas(), same.get(0)))
        .sorted(Map.Entry.comparingByKey())
        .toList();
  }

  private void addTimes(String panel, List<Reading> readings, Function<Cell, String> name) {
    List<Reading> own =
        readings.stream()
            .filter(one -> one.hasValue() && Family.isOwn(one.cell()))
            .sorted(
                Comparator.comparing((Reading one) -> !Family.RAFT.includes(one.cell()))
                    .thenComparingInt(one -> Curve.lineOf(one.cell()))
                    .thenComparingInt(one -> one.cell().replicas()))
            .toList();
    for (List<Reading> design :
        Groups.by(own, one -> List.of(one.cell().backend(), one.cell().flush()))) {
      Cell widest =
          Collections.max(design, Comparator.comparingInt(one -> one.cell().replicas())).cell();
      List<Map.Entry<Integer, Reading>> points =
          design.stream()
              .filter(one -> isOnLineOf(one.cell(), widest))
              .map(one -> Map.entry(one.cell().replicas(), one))
              .toList();
      times.add(
          new Curve(panel, widest.backend(), name.apply(widest), Curve.lineOf(widest), points));
    }
  }

  /**
   * Whether a cell belongs on the same chart line as {@code widest}, the cell with the most
   * replicas. A run may vary min ISR or the record size, but each line shows one design.
   */
  private static boolean isOnLineOf(Cell cell, Cell widest) {
    return cell.recordBytes() == widest.recordBytes()
        && cell.minInSync() == Math.min(widest.minInSync(), cell.replicas());
  }

  private static String rule(Cell cell) {
    return (Family.RAFT.includes(cell) ? "Waiting for a majority, " : "Waiting for all, ")
        + Figures.flush(cell.flush());
  }

  private static String design(Cell cell) {
    return Family.RAFT.includes(cell)
        ? Words.design(cell)
        : "ISR " + Figures.flush(cell.flush()) + ", min ISR " + cell.minInSync();
  }

  Stream<Reading> readings() {
    return Stream.concat(Curve.readings(counts), Curve.readings(times));
  }

  Conclusion chart() {
    Source run = timed.source();
    LinePlot.Axis across = new LinePlot.Axis("replicas", false);
    // State the conditions and sample size of the latency measurements only, because the number of
    // crashes survived does not depend on the machine.
    Chart ofTimes =
        new ConditionsText(run.data())
            .chart(
                ID,
                Sentence.of(TITLE),
                TITLE,
                Curve.plot(times, across),
                "cluster",
                ConditionsText.join(
                    Curve.readings(times).findFirst().orElseThrow().load(),
                    Words.transport(Curve.readings(times))));
    LinePlot plot = Curve.plot(Stream.concat(counts.stream(), times.stream()).toList(), across);
    plot.axis(CRASHES, new LinePlot.Axis("", false));
    // Give the p99s a separate axis. On a shared axis, one wide p99 interval would flatten the
    // curves of the medians.
    plot.axis(TAILS, new LinePlot.Axis("ms", true));
    plot.allowCurves(DESIGNS);
    plot.colourAs(List.of(Family.ISR.key, Family.RAFT.key));
    List<String> counted =
        Curve.readings(counts).map(one -> one.source().key()).distinct().toList();
    List<String> footer = new ArrayList<>(ofTimes.footer());
    footer.add(
        0,
        "Solid lines are the usual settings. The protocol alone is a baseline on bare sockets and files.");
    if (Curve.readings(times).anyMatch(one -> one.cell().replicas() == 1)
        && Curve.readings(times).anyMatch(one -> one.cell().minInSync() > 1)) {
      footer.set(0, footer.get(0) + " A single replica has min ISR 1.");
    }
    if (!counted.isEmpty()) {
      footer.add(
          "ISR survives its crashes only while ZooKeeper stays up. Counts: "
              + String.join(", ", counted));
    }
    return new Conclusion(
        Stream.concat(Stream.of(run.key()), counted.stream()).distinct().toList(),
        new Chart(ID, ofTimes.finding(), TITLE, ofTimes.warning(), footer, plot));
  }
}
