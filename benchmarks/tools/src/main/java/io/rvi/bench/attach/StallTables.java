package io.rvi.bench.attach;

import io.rvi.bench.analysis.DescribedFigure;
import io.rvi.bench.analysis.LoadFigures;
import io.rvi.bench.analysis.Measurement;
import io.rvi.bench.attach.StallTrial.Gap;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.render.Block;
import io.rvi.bench.render.Block.Paragraph;
import io.rvi.bench.render.Section;
import io.rvi.bench.report.Columns;
import io.rvi.bench.stats.IntervalKind;
import io.rvi.bench.stats.Mark;
import java.time.OffsetDateTime;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The tables that show how a fault or a watched maintenance affected writes on each existing
 * cluster.
 */
record StallTables(List<Measured> targets) {
  private static final int FIRST_SCREEN_EVENTS_MAX = 20;

  private static final double NS_PER_MS = 1e6;

  private static final String UNCONFIRMED = "its cause is unconfirmed";
  private static final String METHOD =
      "A stall is the longest time in which an append waited and its partition acknowledged nothing. It depends on the producer's timeouts, which the facts list.";

  /** The trials of one target. There is at least one trial. */
  private record Row(Measured of, List<StallTrial> trials) {
    String label() {
      return trials.get(0).found().label();
    }

    boolean isWatch() {
      return trials.get(0).found().commands() == null;
    }

    List<StallTrial> confirmed() {
      return trials.stream().filter(StallTrial::isConfirmed).toList();
    }

    /**
     * Returns the trials whose stalls are reported. A trial is confirmed if its fault or
     * maintenance had a visible effect. An unconfirmed trial is left out if a pause of rvi or a
     * quota may explain its stall, so that it cannot hide the stall of another trial. If that
     * leaves no trial, all trials are returned. Older bundles report only confirmed trials.
     */
    List<StallTrial> timed() {
      if (!of.plan().keepsUnconfirmedStalls()) {
        return confirmed();
      }
      List<StallTrial> sound =
          trials.stream()
              .filter(one -> one.isConfirmed() || !(one.isSenderLate() || one.found().throttled()))
              .toList();
      return sound.isEmpty() ? trials : sound;
    }

    long sum(ToLongFunction<StallTrial> count) {
      return trials.stream().mapToLong(count).sum();
    }

    Measurement how() {
      return of.trials(trials.size()).part(label()).showingShare();
    }

    Figure worst() {
      Optional<StallTrial> longest =
          timed().stream().max(Comparator.comparingLong(one -> one.longest().lengthNs()));
      if (longest.isEmpty()) {
        return marked(Figure.missing("ms", "no trial was confirmed"), trials);
      }
      List<Gap> gaps = timed().stream().map(StallTrial::longest).toList();
      Figure worst = time(Gap.max(gaps), gaps.size());
      if (worst.atLeast() && stopped() > 0) {
        worst = worst.withRemark("writes did not resume until the heal");
      } else if (!longest.get().isConfirmed()) {
        worst = worst.withRemark(UNCONFIRMED);
      }
      return marked(worst, List.of(longest.get())).withMarks(quota());
    }

    long stopped() {
      return trials.stream().filter(StallTrial::isStopped).count();
    }

    Figure median() {
      double[] stalls =
          confirmed().stream().mapToDouble(one -> one.longest().lengthNs() / NS_PER_MS).toArray();
      Figure median = LoadFigures.medianOf(stalls, of.run().plan().seed(), "ms");
      if (worst().atLeast()) {
        median = Figure.missing("ms", "writes did not always resume");
      } else if (median.low() != null && median.intervalKind() == IntervalKind.CONFIDENCE) {
        median = median.withIntervalKind(IntervalKind.MEASURED_CLUSTERS);
      }
      return marked(median, confirmed().isEmpty() ? trials : confirmed()).withMarks(quota());
    }

    /**
     * Returns the quota mark if any trial was throttled. The mark then applies to all trials, and
     * {@code verify} requires that of stored bundles.
     */
    private List<Mark> quota() {
      return trials.stream().anyMatch(one -> one.found().throttled())
          ? List.of(Mark.QUOTA)
          : List.of();
    }

    /**
     * Returns the number of replicas whose loss the cluster survived in every fault trial, without
     * stopping writes or losing a record. The result is empty if there was no fault trial.
     */
    Optional<Figure> survived() {
      return trials.stream()
          .flatMap(
              one ->
                  Stream.ofNullable(one.found().commands())
                      .map(
                          seen ->
                              seen.resumed() && one.found().lost() == 0
                                  ? seen.absentReplicas()
                                  : 0))
          .min(Integer::compare)
          .map(least -> Figure.of(least, "replicas", trials.size()));
    }
  }

  private record PartitionRow(StallTrial trial, int partition) {}

  private record EntryRow(StallTrial trial, TimelineEntry entry) {
    String time() {
      Disturbance.Course course = trial.found().course();
      return course == null
          ? "+" + Figure.of((entry.atNs() - trial.found().beginNs()) / 1e9, "s", 1).text()
          : entry.clockTime(OffsetDateTime.parse(course.startedAt()));
    }
  }

  private static Figure time(Gap gap, int trials) {
    double ms = gap.lengthNs() / NS_PER_MS;
    return gap.isOpen() ? Figure.atLeast(ms, "ms", trials) : Figure.of(ms, "ms", trials);
  }

  private static Figure marked(Figure figure, List<StallTrial> trials) {
    boolean isThrottled = trials.stream().anyMatch(one -> one.found().throttled());
    boolean isLate = trials.stream().anyMatch(StallTrial::isSenderLate);
    return figure
        .withMarks(isThrottled ? List.of(Mark.QUOTA) : List.of())
        .withMarks(isLate ? List.of(Mark.SENDER_LATE) : List.of());
  }

  private List<Row> rows() {
    return targets.stream()
        .map(one -> new Row(one, StallTrial.of(one)))
        .filter(row -> !row.trials().isEmpty())
        .toList();
  }

  private List<PartitionRow> partitions() {
    return rows().stream()
        .flatMap(row -> row.timed().stream())
        .flatMap(
            trial ->
                IntStream.range(0, trial.stalls().size()).mapToObj(i -> new PartitionRow(trial, i)))
        .toList();
  }

  private Columns<Row> columns() {
    Columns<Row> c = new Columns<>(row -> row.of().prefix() + row.label() + ".");
    c.about(row -> row.isWatch() ? "during a watch" : "under its fault command");
    c.show("cluster", row -> row.of().name());
    c.show("confirmed", row -> row.confirmed().size() + " of " + row.trials().size()).number();
    c.show("longest stall", Row::worst)
        .cite("stall.max")
        .means("The longest stall of any partition.");
    if (rows().stream().anyMatch(row -> row.trials().size() > 1)) {
      c.show("median", Row::median)
          .cite("stall.p50")
          .means("The median over the trials of the longest stall of any partition.");
    }
    c.show(
            "longest before",
            row ->
                time(
                    new Gap(
                        row.trials().stream().mapToLong(StallTrial::controlNs).max().orElseThrow(),
                        false),
                    row.trials().size()))
        .cite("control")
        .means("The longest stall of any partition just before the disturbance.");
    if (rows().stream().anyMatch(Row::isWatch)) {
      c.show("p99", row -> marked(row.trials().get(0).appends().p99(), row.trials()))
          .cite("p99")
          .means("The p99 of append latency over the whole watch.");
    } else {
      c.show("stopped until heal", Row::stopped)
          .cite("stopped", "trials")
          .means("The trials in which writes did not resume until the heal.");
    }
    c.show("failed appends", row -> row.sum(one -> one.appends().failed()))
        .cite("failed", "records")
        .means("The appends that the cluster rejected or let time out.");
    if (rows().stream().anyMatch(row -> row.sum(one -> one.appends().unsent()) > 0)) {
      c.show("not sent by rvi", row -> row.sum(one -> one.appends().unsent()))
          .cite("unsent", "records")
          .means("The appends that rvi's producer refused, where another would have blocked.");
    }
    c.show("lost records", row -> row.sum(one -> one.found().lost()))
        .cite("lost", "records")
        .means("The acknowledged records that were missing afterwards.");
    c.csv("degraded", row -> row.sum(one -> one.found().endedDegraded() ? 1 : 0))
        .cite("unrecovered", "trials")
        .means("The trials after which the cluster did not recover.");
    c.csv("survived", row -> row.survived().orElse(null))
        .citeAs("replicas-lost", Row::survived)
        .means("The replicas that a partition lost while writes went on and kept every record.");
    return c;
  }

  private static Columns<PartitionRow> partitionColumns() {
    Columns<PartitionRow> c =
        new Columns<>(
            row ->
                String.format(
                    Locale.ROOT,
                    "%s%s.f%02d.partition-%d.",
                    row.trial().of().prefix(),
                    row.trial().found().label(),
                    row.trial().number(),
                    row.partition()));
    c.show("cluster", row -> row.trial().of().name());
    c.show("trial", row -> row.trial().number() + 1).number();
    c.show("partition", PartitionRow::partition).number();
    c.show(
            "stall",
            row -> marked(time(row.trial().stalls().get(row.partition()), 1), List.of(row.trial())))
        .cite("stall")
        .means("One partition's longest stall in one trial.");
    return c;
  }

  List<DescribedFigure> headlineFigures() {
    return columns().described(rows(), Row::how);
  }

  List<DescribedFigure> partitionFigures() {
    return partitionColumns()
        .described(
            partitions(), row -> row.trial().of().trials(1).part(row.trial().found().label()));
  }

  List<Section> sections() {
    if (rows().isEmpty()) {
      return List.of();
    }
    Section summary =
        columns().section("Stalls", "Write stalls and lost records", rows(), List.of(METHOD));
    return List.of(summary, timeline());
  }

  List<Section> supportingSections() {

    List<PartitionRow> rows = partitions();
    return rows.isEmpty()
        ? List.of()
        : List.of(
            partitionColumns()
                .section("Stalls by partition", "Each partition's longest stall", rows, List.of()));
  }

  private Section timeline() {
    List<EntryRow> rows =
        rows().stream()
            .flatMap(row -> row.trials().stream())
            .flatMap(
                one ->
                    TimelineEntry.of(one.found()).stream().map(entry -> new EntryRow(one, entry)))
            .toList();
    Columns<EntryRow> c = new Columns<>();
    c.show("time", EntryRow::time);
    c.show("cluster", row -> row.trial().of().name());
    c.show("event", row -> row.entry().text());
    Block table = c.table("", rows);
    Block brief =
        rows.size() > FIRST_SCREEN_EVENTS_MAX
            ? new Paragraph("The report's timeline has " + rows.size() + " events.")
            : table;
    return new Section("timeline", "Timeline", List.of(table), List.of(new Paragraph(""), brief));
  }
}
