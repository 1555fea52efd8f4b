package io.rvi.bench.internal.report;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.internal.document.Block;
import io.rvi.bench.internal.document.Block.Items;
import io.rvi.bench.internal.document.Block.Paragraph;
import io.rvi.bench.internal.document.Block.Style;
import io.rvi.bench.internal.document.Section;
import io.rvi.bench.internal.document.Sentence;
import io.rvi.bench.internal.document.Table;
import io.rvi.bench.internal.report.Headlines.Compared;
import io.rvi.bench.internal.report.Headlines.Kind;
import io.rvi.bench.internal.report.Readings.Reading;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.stats.Mark;
import io.rvi.spi.ReplicationProtocol;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells findings that hold across a protocol family from those of one implementation. */
record Families(ReportData data, Headlines headlines) {
  /** Values differ when the larger exceeds the smaller by more than 30%. */
  private static final double DIFFERENT = 1.3;

  /** A gap in writes is a stall from this multiple of the gap without an event. */
  private static final double STALL = 2;

  private static final List<ReplicationProtocol> FAMILIES =
      List.of(ReplicationProtocol.IN_SYNC_SET, ReplicationProtocol.MAJORITY);

  /** Empty unless a family has a figure for two of its members. */
  Optional<Section> section() {
    List<Sentence> shared = new ArrayList<>();
    List<Sentence> own = new ArrayList<>();
    List<Sentence> outages = new ArrayList<>();
    List<Compared> compared = headlines.compared().stream().filter(this::isCompared).toList();
    for (Compared metric : compared) {
      separation(metric).ifPresent(shared::add);
      for (ReplicationProtocol family : FAMILIES) {
        Readings members = members(metric, family);
        if (members.all().size() > 1) {
          agreement(metric, family, members)
              .ifPresentOrElse(
                  shared::add,
                  () ->
                      (metric.kind() == Kind.GAP ? outages : own)
                          .addAll(differences(metric, family, members)));
        }
      }
    }
    if (compared.isEmpty()) {
      return Optional.empty();
    }
    List<Block> blocks = new ArrayList<>(List.of(new Paragraph(introduction()), table(compared)));
    blocks.add(list("Holds across a family", shared));
    blocks.add(list("Belongs to an implementation", own));
    if (compared.stream().anyMatch(metric -> metric.kind() == Kind.GAP)) {
      blocks.add(list("Outages that differ by more than 30% within a family", outages));
    }
    return Optional.of(new Section("families", "What holds across a protocol family?", blocks));
  }

  private static Section list(String title, List<Sentence> findings) {
    return Section.of(
        title,
        findings.isEmpty()
            ? new Paragraph(Style.SOFT, "None in this run.")
            : new Items(findings.stream().map(one -> one.between("", ".")).toList()));
  }

  private boolean isCompared(Compared metric) {
    return FAMILIES.stream().anyMatch(family -> members(metric, family).all().size() > 1);
  }

  private Readings members(Compared metric, ReplicationProtocol family) {
    Readings all =
        Readings.of(data, metric.experiment(), metric.name())
            .where(one -> backends(family).contains(one.row().backend()));
    // Different values of min ISR tolerate different crashes in every implementation.
    return all.where(
        one ->
            metric.kind() != Kind.COUNT
                || data.minIsr(one.row()).equals(data.minIsr(all.rows().get(0))));
  }

  private List<String> backends(ReplicationProtocol family) {
    return data.declarations().entrySet().stream()
        .filter(entry -> entry.getValue().protocol() == family)
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }

  private static String name(ReplicationProtocol family) {
    return family == ReplicationProtocol.IN_SYNC_SET ? "in-sync set" : "majority";
  }

  /** Such as {@code majority (etcd and raft)}: only the members that have the figure. */
  private String label(Compared metric, ReplicationProtocol family) {
    return "the " + name(family) + " family (" + members(metric, family).backends() + ")";
  }

  private String introduction() {
    StringJoiner text = new StringJoiner(" ");
    FAMILIES.stream()
        .filter(family -> !backends(family).isEmpty())
        .forEach(
            family ->
                text.add(
                    "The "
                        + name(family)
                        + " family is "
                        + Sentence.names(backends(family).stream())
                        + "."));
    text.add("Members agree if their counts are equal and their times or rates are within 30%.");
    String stores = having(Cell.Trait.KEY_VALUE_STORE);
    if (!stores.isEmpty()) {
      text.add(
          "Key-value stores used as a log: "
              + stores
              + ". Their latency and throughput include that mapping, and do not rate them as stores.");
    }
    String noticing = having(Cell.Trait.NOTICES_KILLS);
    if (!noticing.isEmpty()) {
      text.add(
          "A kill closes connections, which "
              + noticing
              + " notices without its detection timer; compare pauses there.");
    }
    return text.toString();
  }

  private String having(Cell.Trait trait) {
    return Sentence.names(data.backends().stream().filter(name -> data.has(name, trait)));
  }

  private Table table(List<Compared> metrics) {
    List<String> names = FAMILIES.stream().flatMap(family -> backends(family).stream()).toList();
    List<Table.Heading> headings = new ArrayList<>(List.of(new Table.Heading("Measure", false, 0)));
    names.forEach(name -> headings.add(new Table.Heading(name, true, 0)));
    List<Table.Row> rows = new ArrayList<>();
    for (Compared metric : metrics) {
      Readings all = Readings.of(data, metric.experiment(), metric.name());
      List<Table.Cell> cells =
          new ArrayList<>(
              List.of(
                  new Table.Cell(
                      metric.title(),
                      List.of(),
                      all.replicas() + ", " + Setup.flush(all.rows().get(0)))));
      for (String name : names) {
        cells.add(
            all.all().stream()
                .filter(one -> one.row().backend().equals(name))
                .findAny()
                .map(one -> cell(metric, one))
                .orElse(Table.Cell.of("-")));
      }
      rows.add(new Table.Row("", "", cells));
    }
    return new Table("", headings, rows);
  }

  private Table.Cell cell(Compared metric, Reading reading) {
    CitedFigure figure = reading.figure();
    String marks = Mark.suffix(figure.marks());
    return new Table.Cell(
        metric.kind() == Kind.COUNT ? figure.bareText() : figure.shortText().replace(marks, ""),
        List.of(figure.id()),
        Setup.join(
            (Figures.hasInterval(figure)
                    ? figure.shortInterval()
                    : Figures.sample(List.of(figure), metric.sample()))
                + marks,
            data.book().pooling(List.of(figure)).orElse(""),
            conditions(metric, List.of(reading.row()))));
  }

  /** What a count of crashes depends on; empty for other metrics. */
  private String conditions(Compared metric, List<Row> rows) {
    if (metric.kind() != Kind.COUNT) {
      return "";
    }
    String services =
        rows.stream()
            .map(row -> data.service(row.backend()))
            .filter(name -> !name.isEmpty())
            .distinct()
            .collect(Collectors.joining(" or "));
    return Setup.join(
        Setup.join(rows.stream().map(data::minIsr).distinct().toArray(String[]::new)),
        services.isEmpty() ? "" : services + " kept running on extra machines");
  }

  private String reservations(Compared metric, Readings readings) {
    return readings.reservations(metric.sample(), conditions(metric, readings.rows()));
  }

  /** The finding that every member of one family lies above every member of the other. */
  private Optional<Sentence> separation(Compared metric) {
    for (ReplicationProtocol family : FAMILIES) {
      ReplicationProtocol other = FAMILIES.get(1 - FAMILIES.indexOf(family));
      List<Reading> high = members(metric, family).all();
      List<Reading> low = members(metric, other).all();
      if (high.size() > 1
          && low.size() > 1
          && high.stream()
              .allMatch(one -> low.stream().allMatch(below -> exceeds(metric, one, below)))) {
        Readings both = new Readings(data, Stream.concat(high.stream(), low.stream()).toList());
        String marks =
            Mark.suffix(
                both.all().stream()
                    .flatMap(one -> one.figure().marks().stream())
                    .distinct()
                    .sorted()
                    .toList());
        return Optional.of(
            Sentence.of(
                metric.title()
                    + ": higher for "
                    + label(metric, family)
                    + " than for "
                    + label(metric, other)
                    + marks
                    + reservations(metric, both)));
      }
    }
    return Optional.empty();
  }

  private Optional<Sentence> agreement(
      Compared metric, ReplicationProtocol family, Readings members) {
    List<Reading> all = members.all();
    boolean noneStalled = all.stream().allMatch(one -> isUsualGap(metric, one));
    if (!noneStalled
        && all.stream()
            .anyMatch(
                one ->
                    one.figure().atLeast()
                        || all.stream().anyMatch(other -> isLarger(metric, one, other)))) {
      return Optional.empty();
    }
    if (metric.kind() == Kind.COUNT) {
      CitedFigure count = all.get(0).figure();
      return Optional.of(
          Sentence.of(metric.title() + ": ")
              .show(count, count.bareText())
              .say(" throughout " + label(metric, family) + reservations(metric, members)));
    }
    String words =
        noneStalled
            ? "no " + name(family) + " backend stalled"
            : "the " + name(family) + " backends agree";
    return Optional.of(
        members
            .values()
            .between(
                metric.title() + ": " + words + ", with ", members.reservations(metric.sample())));
  }

  /** For outages, each pair that differs; otherwise, or if only bounds are known, all values. */
  private List<Sentence> differences(
      Compared metric, ReplicationProtocol family, Readings members) {
    List<Sentence> pairs = new ArrayList<>();
    for (Reading one : members.all()) {
      for (Reading other : members.all()) {
        if (isLarger(metric, one, other)
            && !(isUsualGap(metric, one) && isUsualGap(metric, other))) {
          Readings pair = new Readings(data, List.of(one, other));
          String ratio =
              String.format(
                  Locale.ROOT,
                  ", a ratio of %s%.2f",
                  one.figure().atLeast() ? "at least " : "",
                  one.value() / other.value());
          pairs.add(
              pair.values()
                  .between(
                      metric.title() + ": ",
                      ratio + stalled(metric, pair) + reservations(metric, pair)));
        }
      }
    }
    if (!pairs.isEmpty() && metric.kind() == Kind.GAP) {
      return pairs;
    }
    String words =
        pairs.isEmpty() && members.all().stream().anyMatch(one -> one.figure().atLeast())
            ? "cannot be compared, because a value is only a lower bound: "
            : "differ, with ";
    return List.of(
        members
            .values()
            .between(
                metric.title() + ": the " + name(family) + " backends " + words,
                stalled(metric, members) + reservations(metric, members)));
  }

  /** Such as {@code "; only etcd stalled"}; empty if all did. */
  private String stalled(Compared metric, Readings readings) {
    Readings stalled = readings.where(one -> !isUsualGap(metric, one));
    return stalled.all().size() == readings.all().size()
        ? ""
        : "; only " + stalled.backends() + " stalled";
  }

  private boolean exceeds(Compared metric, Reading one, Reading other) {
    return !isUsualGap(metric, one) && isLarger(metric, one, other);
  }

  /** Whether one value is clearly the larger. Nothing is known to exceed a lower bound. */
  private static boolean isLarger(Compared metric, Reading one, Reading other) {
    double factor = metric.kind() == Kind.COUNT ? 1 : DIFFERENT;
    return !other.figure().atLeast() && one.value() > factor * other.value();
  }

  /** The ratio of two gaps that occur without any event would only compare noise. */
  private boolean isUsualGap(Compared metric, Reading one) {
    return metric.kind() == Kind.GAP
        && !one.figure().atLeast()
        && data.book()
            .measured(metric.experiment(), one.row().cell(), metric.control())
            .filter(control -> one.value() <= STALL * Figures.high(control))
            .isPresent();
  }
}
