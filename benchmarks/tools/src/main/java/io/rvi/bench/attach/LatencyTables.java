package io.rvi.bench.attach;

import io.rvi.bench.analysis.DescribedFigure;
import io.rvi.bench.analysis.LoadFigures;
import io.rvi.bench.analysis.Measurement;
import io.rvi.bench.analysis.PairedRatio;
import io.rvi.bench.analysis.PairedRatio.Series;
import io.rvi.bench.analysis.PooledPercentile;
import io.rvi.bench.attach.AttachPlan.Durability;
import io.rvi.bench.figure.Basis;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.render.Section;
import io.rvi.bench.report.Columns;
import io.rvi.bench.report.RatioTable;
import io.rvi.bench.stats.IntervalKind;
import io.rvi.bench.stats.Mark;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The tables that show the latency of each existing cluster, and its ratio to the latency of the
 * first cluster.
 */
record LatencyTables(List<Measured> targets) {
  static final String PART = "append";
  static final String P50 = PART + ".p50";
  static final String P99 = PART + ".p99";
  static final String RATIO = P50 + ".ratio";

  private static final String SAME_CLUSTER =
      "Each repetition has fresh topics on the same cluster, so the intervals cover only these clusters, at the time of the run.";
  private static final String NO_PROTOCOL =
      "A ratio compares two deployments, with their machines, networks, settings and other work. It says nothing about their protocols.";

  private record Ratio(Measured over, Measured under, PairedRatio paired) {
    Figure figure() {
      return ofOneCluster(paired.figure())
          .withMarks(Mark.union(p50(over).marks(), p50(under).marks()))
          .withMarks(differences(over.target(), under.target()));
    }
  }

  static Figure p50(Measured one) {
    return figure(
        one, one.found().loads(), (all, loads) -> all.percentile(loads, LoadFinding::p50));
  }

  private static Figure figure(
      Measured one,
      List<LoadFinding> loads,
      BiFunction<LoadFigures, List<LoadFinding>, Figure> statistic) {
    return one.found().throttled()
        ? Figure.missing("ms", "a quota throttled the load").withMarks(List.of(Mark.QUOTA))
        : ofOneCluster(statistic.apply(new LoadFigures(one.run().plan()), loads));
  }

  private static Figure ofOneCluster(Figure figure) {
    return figure.low() != null && figure.intervalKind() == IntervalKind.CONFIDENCE
        ? figure.withIntervalKind(IntervalKind.MEASURED_CLUSTERS)
        : figure;
  }

  /**
   * Returns the marks for a ratio between two clusters whose durability or producer settings may
   * differ.
   */
  static List<Mark> differences(AttachPlan.Target one, AttachPlan.Target other) {
    List<Function<Durability, @Nullable Object>> parts =
        List.of(
            Durability::replicas,
            Durability::copies,
            Durability::fsync,
            Durability::uncleanElection);
    List<Mark> marks = new ArrayList<>();
    for (Function<Durability, @Nullable Object> part : parts) {
      Object first = part.apply(one.durability());
      Object second = part.apply(other.durability());
      if (first == null || second == null) {
        marks.add(Mark.UNKNOWN_DURABILITY);
      } else if (!first.equals(second)) {
        marks.add(Mark.UNEQUAL_DURABILITY);
      }
    }
    return Mark.union(
        marks, one.producer().equals(other.producer()) ? List.of() : List.of(Mark.UNEQUAL_CLIENTS));
  }

  private static List<LoadFinding> received(Measured one) {
    return one.found().loads().stream()
        .flatMap(load -> Stream.ofNullable(load.endToEnd()))
        .toList();
  }

  private List<Measured> rows() {
    return targets.stream()
        .filter(one -> !one.run().plan().loadSpec().measured().isZero())
        .toList();
  }

  private Columns<Measured> columns() {
    Columns<Measured> c = new Columns<>(Measured::prefix);
    c.show("cluster", Measured::name);
    c.show("p50", LatencyTables::p50).cite(P50).means("Median append latency.").withInterval();
    c.show("p99", one -> figure(one, one.found().loads(), LoadFigures::p99))
        .cite(P99)
        .means("The p99 of append latency.")
        .measured(
            (one, how) -> how.pooledOver(PooledPercentile.operations(0.99, one.found().loads())))
        .withInterval();
    if (targets.stream().anyMatch(one -> !received(one).isEmpty())) {
      c.show(
              "end-to-end p50",
              one ->
                  figure(
                      one, received(one), (all, loads) -> all.percentile(loads, LoadFinding::p50)))
          .cite("end-to-end.p50")
          .means("Median time from an append to its receipt by a consumer.");
      c.show("end-to-end p99", one -> figure(one, received(one), LoadFigures::p99))
          .cite("end-to-end.p99")
          .means("The p99 of the time from an append to its receipt by a consumer.")
          .measured((one, how) -> how.pooledOver(PooledPercentile.operations(0.99, received(one))));
    }
    return c;
  }

  private List<Ratio> ratios() {
    List<Measured> timed = rows().stream().filter(one -> p50(one).value() != null).toList();
    return timed.stream()
        .skip(1)
        .flatMap(
            one ->
                PairedRatio.of(medians(one), medians(timed.get(0))).stream()
                    .map(paired -> new Ratio(one, timed.get(0), paired)))
        .toList();
  }

  private static List<Series> medians(Measured one) {
    List<LoadFinding> loads = one.found().loads();
    return IntStream.range(0, loads.size())
        .boxed()
        .flatMap(fork -> Series.of(fork, loads.get(fork).slices()))
        .toList();
  }

  private static Columns<Ratio> ratioColumns(List<Ratio> ratios) {
    boolean isWithinRun = ratios.stream().anyMatch(one -> one.paired().isWithinRun());
    Columns<Ratio> c = new Columns<>(one -> one.over().prefix());
    c.about(one -> "the other cluster is " + one.under().name());
    c.show("of", one -> one.over().name());
    c.show("against", one -> one.under().name());
    c.show("ratio", Ratio::figure)
        .cite(RATIO + (isWithinRun ? RatioTable.WITHIN_RUN : ""))
        .means("The ratio of median append latencies, measured in turns.")
        .withInterval();
    return c;
  }

  private static Measurement how(Measured one) {
    return one.loads().part(PART).with(Basis.Trait.OWN_MARKS);
  }

  List<DescribedFigure> figures() {
    List<Ratio> ratios = ratios();
    return Stream.concat(
            columns().described(rows(), LatencyTables::how).stream(),
            ratioColumns(ratios)
                .described(ratios, one -> how(one.over()).comparing(one.under().name()))
                .stream())
        .toList();
  }

  List<Section> sections() {
    List<Section> sections = new ArrayList<>();
    if (!rows().isEmpty()) {
      String load = Measurement.rate(targets.get(0).run().plan().loadSpec().ratePerSecond());
      sections.add(
          columns().section("Latency", "Append latency at " + load, rows(), List.of(SAME_CLUSTER)));
    }
    List<Ratio> ratios = ratios();
    if (!ratios.isEmpty()) {
      sections.add(
          ratioColumns(ratios)
              .section(
                  "Clusters in pairs",
                  "Median latency, one cluster over the other",
                  ratios,
                  List.of(NO_PROTOCOL)));
    }
    return sections;
  }
}
