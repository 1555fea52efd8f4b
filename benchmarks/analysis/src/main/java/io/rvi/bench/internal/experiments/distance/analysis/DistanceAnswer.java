package io.rvi.bench.internal.experiments.distance.analysis;

import io.rvi.bench.analysis.internal.Floors;
import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.experiment.Replication;
import io.rvi.bench.internal.experiments.distance.analysis.Design.Percentile;
import io.rvi.bench.report.internal.ConditionsText;
import io.rvi.bench.report.internal.Figures;
import io.rvi.bench.report.internal.MetricByBackend;
import io.rvi.bench.report.internal.MetricByBackend.Reading;
import io.rvi.bench.report.internal.Outline;
import io.rvi.bench.report.internal.Outline.Cause;
import io.rvi.bench.report.internal.Outline.Topic;
import io.rvi.bench.report.internal.ReportData;
import io.rvi.bench.report.internal.document.Chart;
import io.rvi.bench.report.internal.document.LinePlot;
import io.rvi.bench.report.internal.document.Plot.Point;
import io.rvi.bench.report.internal.document.Sentence;
import io.rvi.bench.result.CitedFigure;
import io.rvi.spi.ReplicationProtocol;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Charts the designs' latency against distance, and concludes what their windows and waiting for
 * all replicas cost.
 */
final class DistanceAnswer {
  private static final String NAME = Distance.NAME;
  private static final String SAMPLE = "cluster";

  private final ReportData data;
  private final Outline outline;
  private final DistanceIndex index;

  /** Those of one replica count. */
  private final List<Design> designs;

  DistanceAnswer(ReportData data, Outline outline) {
    this.data = data;
    this.outline = outline;
    this.index = new DistanceIndex(data);
    this.designs = ofPreferredSize(index);
  }

  private static List<Design> ofPreferredSize(DistanceIndex index) {
    List<Design> all = index.designs();
    int replicas =
        all.stream().map(index::row).min(ReportData.PREFERRED).map(Row::replicas).orElse(0);
    return all.stream().filter(design -> index.row(design).replicas() == replicas).toList();
  }

  void add() {
    List<Distance> distances =
        index.distances().stream().filter(one -> !medians(one).isEmpty()).toList();
    List<Distance> betweenAll = distances.stream().filter(Distance::delaysAll).toList();
    if (betweenAll.isEmpty()) {
      outline.unmeasured("Latency by network distance", "--preset distance");
    } else {
      addDistances(betweenAll);
    }
    distances.stream().filter(one -> !one.delaysAll()).forEach(this::addFollower);
    for (Design behind : designs) {
      designs.forEach(ahead -> conclude(Cause.NONE, windows(behind, ahead, distances)));
    }
    // The baseline's two rules run in the same processes, so nothing else differs between them.
    conclude(Cause.PROTOCOL, costOfWaitingForAll(betweenAll));
  }

  private void conclude(Cause cause, Sentence sentence) {
    if (!sentence.isEmpty()) {
      outline.conclude(Topic.LATENCY, cause, sentence);
    }
  }

  private void addDistances(List<Distance> distances) {
    LinePlot plot = plot();
    for (Design design : designs) {
      plot.curve(
          design.windows() == Windows.MATCHED ? "Matched windows" : "Backends",
          design.backend(),
          ConditionsText.join(design.backend(), flush(design)),
          points(distances, one -> index.latency(design, one, Percentile.P50)));
    }
    Set<Replication> drawn = EnumSet.noneOf(Replication.class);
    for (Design design : designs) {
      boolean waitsForAll = data.usesInSyncSet(design.backend());
      Replication rule = waitsForAll ? Replication.IN_SYNC_SET : Replication.MAJORITY;
      if (drawn.add(rule)) {
        String subject = baseline(rule, design);
        plot.curve(
            "Baseline",
            design.backend(),
            ConditionsText.join(
                waitsForAll ? "waits for all" : "waits for a majority", flush(design)),
            points(distances, one -> data.book().positive(NAME, subject, one.label() + ".p50")));
      }
    }
    Sentence finding = medians(distances.get(distances.size() - 1));
    outline.answer(
        Topic.LATENCY,
        "What does distance cost?",
        chart(NAME, finding, "Median append latency by round trip", plot));
    conclude(Cause.NONE, finding);
  }

  private void addFollower(Distance distance) {
    LinePlot plot = plot();
    for (Percentile percentile : Percentile.values()) {
      for (Design design : designs) {
        plot.curve(
            percentile == Percentile.P50 ? "Median" : percentile.metric(),
            design.backend(),
            ConditionsText.join(design.backend(), flush(design), design.windows().words()),
            points(List.of(distance), one -> index.latency(design, one, percentile)));
      }
    }
    Sentence finding = medians(distance);
    outline.answer(
        Topic.LATENCY,
        "What does one distant follower cost?",
        chart(NAME + "-follower", finding, "Append latency with one distant follower", plot));
    conclude(Cause.NONE, finding);
  }

  private LinePlot plot() {
    return new LinePlot(
        data.backends(),
        new LinePlot.Axis("Added round trip (ms)", true, "+%s ms"),
        new LinePlot.Axis("ms", true));
  }

  private Chart chart(String id, Sentence finding, String title, LinePlot plot) {
    ConditionsText setup = new ConditionsText(data);
    return setup.chart(id, finding, title, plot, SAMPLE, setup.rate("ratePerSecond"));
  }

  private static List<Point> points(
      List<Distance> distances, Function<Distance, Optional<CitedFigure>> figures) {
    List<Point> points = new ArrayList<>();
    for (Distance one : distances) {
      figures
          .apply(one)
          .ifPresent(
              figure -> points.add(new Point(one.millis(), Figures.plain(one.millis()), figure)));
    }
    return points;
  }

  /** Empty if no design has a median there. */
  private Sentence medians(Distance distance) {
    List<Reading> readings = new ArrayList<>();
    List<Sentence> values = new ArrayList<>();
    for (Design design : designs) {
      index
          .latency(design, distance, Percentile.P50)
          .ifPresent(
              figure -> {
                readings.add(new Reading(index.row(design), figure));
                String text = figure.shortText().replace(">=", "at least");
                values.add(new Sentence().show(figure, text).say(" for " + name(design)));
              });
    }
    if (readings.isEmpty()) {
      return new Sentence();
    }
    MetricByBackend all = new MetricByBackend(data, readings);
    return Sentence.list(values)
        .between(
            "With " + all.replicas() + " and " + distance.words() + ", median latency was ",
            all.reservations(SAMPLE));
  }

  /** How much of one design's lead is another's windows; empty where it has no lead. */
  private Sentence windows(Design behind, Design ahead, List<Distance> distances) {
    List<Reading> shares = new ArrayList<>();
    List<Sentence> parts = new ArrayList<>();
    for (Distance one : distances) {
      index
          .windowShare(behind, ahead, one)
          .ifPresent(
              share -> {
                shares.add(new Reading(index.row(behind), share));
                Sentence size =
                    Figures.low(share) > 0
                        ? new Sentence().show(share, Figures.withInterval(share))
                        : Sentence.of("no clear part");
                parts.add(size.say(" at " + one.added()));
              });
    }
    if (shares.isEmpty()) {
      return new Sentence();
    }
    return Sentence.list(parts)
        .between(
            "Of the lead of "
                + name(ahead)
                + " over "
                + name(behind)
                + ", matching the windows of "
                + behind.backend()
                + " removes ",
            new MetricByBackend(data, shares).limits(SAMPLE) + "; " + rest(behind, ahead));
  }

  /** Names a cause only if the designs have no other difference. */
  private String rest(Design behind, Design ahead) {
    ReplicationProtocol protocol = data.protocol(behind.backend());
    List<String> differences = new ArrayList<>();
    if (protocol == ReplicationProtocol.UNDECLARED || protocol != data.protocol(ahead.backend())) {
      differences.add("protocol");
    }
    differences.add("implementation");
    if (behind.flush() != ahead.flush()) {
      differences.add("flush class");
    }
    boolean hasOtherMinIsr =
        protocol == data.protocol(ahead.backend())
            && !data.minIsr(index.row(behind)).equals(data.minIsr(index.row(ahead)));
    if (hasOtherMinIsr || !data.differences().isEmpty()) {
      differences.add("settings");
    }
    return differences.size() == 1
        ? "any rest is due to the implementation"
        : "any rest mixes " + Sentence.names(differences.stream());
  }

  /** Empty without intervals across repetitions. */
  private Sentence costOfWaitingForAll(List<Distance> distances) {
    List<Sentence> parts = new ArrayList<>();
    for (Distance one : distances) {
      data.book()
          .measured(
              NAME,
              baseline(Replication.IN_SYNC_SET, designs.get(0)),
              one.label() + DistanceReporter.AGAINST_MAJORITY)
          .filter(Figures::hasInterval)
          .ifPresent(
              ratio ->
                  parts.add(
                      new Sentence()
                          .show(ratio, Figures.withInterval(ratio))
                          .say(" at " + one.added())));
    }
    if (parts.isEmpty()) {
      return new Sentence();
    }
    return Sentence.list(parts)
        .between(
            ConditionsText.join("In a minimal implementation of both rules", flush(designs.get(0)))
                + ", waiting for all replicas instead of a majority multiplies median latency by ",
            " of added round trip; " + DistanceReporter.JITTER);
  }

  private String baseline(Replication rule, Design design) {
    Row row = index.row(design);
    return Floors.of(rule, row.replicas(), design.flush(), row.recordBytes()).name();
  }

  /** Such as {@code raft} or {@code isr (min ISR 2, without fsync, matched windows)}. */
  private String name(Design design) {
    String details =
        ConditionsText.join(
            data.minIsr(index.row(design)), flush(design), design.windows().words());
    return design.backend() + (details.isEmpty() ? "" : " (" + details + ")");
  }

  /** Empty if all designs have the same flush class. */
  private String flush(Design design) {
    return ReportData.differences(index.row(design), designs.stream().map(index::row).toList());
  }
}
