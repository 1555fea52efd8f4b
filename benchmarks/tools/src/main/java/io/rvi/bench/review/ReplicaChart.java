package io.rvi.bench.review;

import io.rvi.bench.analysis.Groups;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.render.Block.Conclusion;
import io.rvi.bench.render.Chart;
import io.rvi.bench.render.LinePlot;
import io.rvi.bench.render.Sentence;
import io.rvi.bench.report.ConditionsText;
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

  private final MeasuredNetwork timed;
  private final List<Curve> counts = new ArrayList<>();
  private final List<Curve> times = new ArrayList<>();

  private ReplicaChart(Library library, MeasuredNetwork timed) {
    this.timed = timed;
    addCrashes(library, Family.RAFT, 0, Curve.SOLID);
    addCrashes(library, Family.ISR, 2, Curve.SOLID);
    addCrashes(library, Family.ISR, 1, Curve.DOTTED);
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
    List<MeasuredFigure> measured =
        library
            .crashes()
            .filter(one -> one.hasValue() && one.cell().backend().equals(family.key))
            .filter(one -> family == Family.RAFT || one.cell().minInSync() == minInSync)
            .toList();
    // Draw each line from a single run: the one that covers the most replica counts. A tie goes to
    // the preferred run.
    List<Map.Entry<Integer, MeasuredFigure>> points =
        Groups.by(measured, MeasuredFigure::source).stream()
            .map(ReplicaChart::oneOfEachCount)
            .max(Comparator.comparingInt(List::size))
            .orElse(List.of());
    String systems = agreesWithKafka(library, points) ? "rvi's ISR and Kafka" : "rvi's ISR";
    String name =
        family == Family.RAFT ? family.title : systems + ", min.insync.replicas=" + minInSync;
    counts.add(new Curve(CRASHES, family.key, name, line, points));
  }

  /** Whether the run of these counts measured the same ones on Kafka. */
  private static boolean agreesWithKafka(
      Library library, List<Map.Entry<Integer, MeasuredFigure>> points) {
    return points.stream()
        .map(Map.Entry::getValue)
        .allMatch(
            own ->
                library
                    .crashes()
                    .filter(one -> one.hasValue() && one.source().equals(own.source()))
                    .filter(one -> Family.ISR.isProduct(one.cell()))
                    .filter(one -> one.cell().replicas() == own.cell().replicas())
                    .filter(one -> one.cell().minInSync() == own.cell().minInSync())
                    .map(MeasuredFigure::count)
                    .distinct()
                    .toList()
                    .equals(List.of(own.count())));
  }

  private static List<Map.Entry<Integer, MeasuredFigure>> oneOfEachCount(
      List<MeasuredFigure> readings) {
    return Groups.by(readings, one -> one.cell().replicas()).stream()
        .map(same -> Map.entry(same.get(0).cell().replicas(), same.get(0)))
        .sorted(Map.Entry.comparingByKey())
        .toList();
  }

  /**
   * Returns the medians of one flush class, because the gap between two classes would be read as
   * one between the protocols. It is the class with the most reliable figures of rvi's own
   * backends. A tie goes to fsync, without which Raft is unsafe.
   */
  private static List<MeasuredFigure> ofOneFlush(MeasuredNetwork timed) {
    List<MeasuredFigure> medians =
        timed.read("p50").stream()
            .filter(one -> one.hasValue() && Library.isCompared(one.cell()))
            .toList();
    return Groups.by(medians, one -> one.cell().flush()).stream()
        .max(
            Comparator.comparingLong(
                    (List<MeasuredFigure> same) ->
                        same.stream()
                            .filter(one -> Family.isOwn(one.cell()) && one.isQuotable())
                            .count())
                .thenComparing(same -> Family.syncs(same.get(0).cell())))
        .orElse(List.of());
  }

  private void addMedians() {
    List<MeasuredFigure> medians =
        ofOneFlush(timed).stream()
            .filter(MeasuredFigure::isQuotable)
            .sorted(
                Comparator.comparing((MeasuredFigure one) -> !Family.RAFT.includes(one.cell()))
                    .thenComparing(one -> !Family.isOwn(one.cell()))
                    .thenComparingInt(one -> one.cell().replicas()))
            .toList();
    for (List<MeasuredFigure> design : Groups.by(medians, one -> one.cell().backend())) {
      Cell widest =
          Collections.max(design, Comparator.comparingInt(one -> one.cell().replicas())).cell();
      // A run may vary min ISR or the record size, but each line shows one design.
      List<Map.Entry<Integer, MeasuredFigure>> points =
          design.stream()
              .filter(one -> one.cell().recordBytes() == widest.recordBytes())
              .filter(one -> one.cell().minInSync() == widest.minInSync())
              .map(one -> Map.entry(one.cell().replicas(), one))
              .toList();
      times.add(
          new Curve(
              MEDIANS, widest.backend(), Words.design(widest), Curve.line(widest.flush()), points));
    }
  }

  Stream<MeasuredFigure> readings() {
    return Stream.concat(Curve.readings(counts), Curve.readings(times));
  }

  Conclusion chart() {
    Source run = timed.source();
    LinePlot.Axis across = new LinePlot.Axis("replicas", false);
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
    plot.axis(MEDIANS, new LinePlot.Axis("ms", false));
    plot.colourAs(List.of(Family.ISR.key, Family.RAFT.key, Family.ISR.product));
    List<String> counted =
        Curve.readings(counts).map(one -> one.source().key()).distinct().toList();
    // The panels come from different runs, so each has its own paragraph.
    List<String> footer = new ArrayList<>();
    if (!counted.isEmpty()) {
      footer.add(
          CRASHES
              + ": the number after which writes resumed, while ISR's controllers kept a majority."
              + " It does not depend on fsync. "
              + String.join(", ", counted));
    }
    boolean hasGap = !ofOneFlush(timed).stream().allMatch(MeasuredFigure::isQuotable);
    footer.add(
        MEDIANS
            + ": "
            + ofTimes.footer().get(0)
            + (hasGap ? " A missing point has no reliable figure. " : " ")
            + run.key());
    return new Conclusion(
        Stream.concat(Stream.of(run.key()), counted.stream()).distinct().toList(),
        new Chart(ID, ofTimes.finding(), TITLE, ofTimes.warning(), footer, plot));
  }
}
