package io.rvi.bench.internal.tools.review;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.internal.documents.ConditionsText;
import io.rvi.bench.internal.documents.render.Block.Conclusion;
import io.rvi.bench.internal.documents.render.Chart;
import io.rvi.bench.internal.documents.render.LinePlot;
import io.rvi.bench.internal.documents.render.Sentence;
import io.rvi.bench.internal.figures.Groups;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The chart of the main result. It plots the number of crashes survived, and the latency, against
 * the replica count.
 */
final class ReplicaChart {
  private static final String ID = "replicas";
  private static final String TITLE = "What each replica count survives and costs";
  private static final String CRASHES = "Crashes survived";
  private static final String MEDIANS = "Median latency";

  /** The number of designs: two protocols, each with and without fsync, and Kafka. */
  private static final int DESIGNS = 5;

  private static final int SOLID = 0;
  private static final int DASHED = 1;
  private static final int DOTTED = 2;

  private final Network timed;
  private final List<Curve> counts = new ArrayList<>();
  private final List<Curve> times = new ArrayList<>();

  private ReplicaChart(Library library, Network timed) {
    this.timed = timed;
    addCrashes(library, Family.RAFT, 0, SOLID);
    addCrashes(library, Family.ISR, 2, SOLID);
    addCrashes(library, Family.ISR, 1, DOTTED);
    addMedians();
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

  private void addMedians() {
    List<Reading> medians =
        timed.read("p50").stream()
            .filter(one -> one.isQuotable() && Library.isCompared(one.cell()))
            .sorted(
                Comparator.comparing((Reading one) -> !Family.RAFT.includes(one.cell()))
                    .thenComparing(one -> !Family.isOwn(one.cell()))
                    .thenComparing(one -> !Family.syncs(one.cell()))
                    .thenComparingInt(one -> one.cell().replicas()))
            .toList();
    for (List<Reading> design :
        Groups.by(medians, one -> List.of(one.cell().backend(), one.cell().flush()))) {
      Cell widest =
          Collections.max(design, Comparator.comparingInt(one -> one.cell().replicas())).cell();
      // A run may vary min ISR or the record size, but each line shows one design.
      List<Map.Entry<Integer, Reading>> points =
          design.stream()
              .filter(one -> one.cell().recordBytes() == widest.recordBytes())
              .filter(one -> one.cell().minInSync() == widest.minInSync())
              .map(one -> Map.entry(one.cell().replicas(), one))
              .toList();
      int line =
          switch (widest.flush()) {
            case GROUP -> SOLID;
            case NONE -> DASHED;
            case EACH -> DOTTED;
          };
      times.add(new Curve(MEDIANS, widest.backend(), Words.design(widest), line, points));
    }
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
    plot.allowCurves(DESIGNS);
    plot.colourAs(List.of(Family.ISR.key, Family.RAFT.key, Family.ISR.product));
    List<String> counted =
        Curve.readings(counts).map(one -> one.source().key()).distinct().toList();
    List<String> footer = new ArrayList<>(ofTimes.footer());
    if (timed.read("p50").stream().anyMatch(one -> one.hasValue() && !one.isQuotable())) {
      footer.add("A missing point has no reliable figure.");
    }
    if (!counted.isEmpty()) {
      footer.add(
          "The crashes survived do not depend on fsync, but ISR's need ZooKeeper to stay up. Counts: "
              + String.join(", ", counted));
    }
    return new Conclusion(
        Stream.concat(Stream.of(run.key()), counted.stream()).distinct().toList(),
        new Chart(ID, ofTimes.finding(), TITLE, ofTimes.warning(), footer, plot));
  }
}
