package io.rvi.bench.report;

import io.rvi.bench.analysis.FigureIndex;
import io.rvi.bench.analysis.Groups;
import io.rvi.bench.baseline.BaselineSpec;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.CitingRule;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.figure.Sample;
import io.rvi.bench.figure.Uncitable;
import io.rvi.bench.link.Delay;
import io.rvi.bench.plan.BaselineSpecs;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Replication;
import io.rvi.bench.plan.Rules;
import io.rvi.bench.stats.Mark;
import io.rvi.spi.ParityItem;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Matches a run's figures with the rows of {@link Metrics}. */
final class Readings {
  /**
   * Orders replica counts by how common they are in practice. Three comes first, because it is the
   * smallest count at which a majority survives a crash. Five comes next.
   */
  private static final Comparator<Integer> USUAL_FIRST =
      Comparator.comparingInt(replicas -> replicas == 5 ? 1 : 2 * Math.abs(replicas - 3));

  private final List<Design> designs;
  private final FigureIndex figures;
  private final @Nullable ReportData data;
  private final Optional<P99Limit> limit;
  private final Function<CitedFigure, Set<Uncitable>> reasons;

  /** The figure of each design, keyed by {@code experiment/metric}. */
  private final Map<String, Map<Design, CitedFigure>> measured = new LinkedHashMap<>();

  /**
   * Creates readings of figures that are not in a bundle. {@code reasons} returns the reasons why a
   * figure must not be cited.
   */
  Readings(
      List<Design> designs,
      FigureIndex figures,
      Optional<Duration> p99Limit,
      Function<CitedFigure, Set<Uncitable>> reasons) {
    this(designs, figures, null, p99Limit, reasons);
  }

  /**
   * Creates the readings. If {@code designs} is empty, the figures come from existing clusters that
   * rvi did not start. {@code data} is null if there is no bundle.
   */
  private Readings(
      List<Design> designs,
      FigureIndex figures,
      @Nullable ReportData data,
      Optional<Duration> p99Limit,
      Function<CitedFigure, Set<Uncitable>> reasons) {
    this.limit = p99Limit.map(P99Limit::new);
    this.reasons = reasons;
    this.figures = figures;
    this.data = data;
    this.designs =
        designs.isEmpty()
            ? figures.ids().stream()
                .filter(id -> id.experiment().equals("attach"))
                .map(FigureId::cell)
                .distinct()
                .map(Design::existing)
                .toList()
            : designs.stream().distinct().sorted(Design.ORDER).toList();
    Map<String, List<CitedFigure>> byCell =
        figures.ofSeveralTrials().stream()
            .filter(one -> one.value() != null)
            .collect(Collectors.groupingBy(one -> one.id().cell()));
    for (Design design : this.designs) {
      add("", design, byCell.getOrDefault(design.cell(), List.of()));
      if (design.replicas() > 1) {
        add(Metric.BASELINE, design, byCell.getOrDefault(design.baseline().name(), List.of()));
        BaselineSpec all = design.baseline(Replication.IN_SYNC_SET);
        for (String name : List.of(all.name(), BaselineSpecs.delayedName(all))) {
          add(Metric.WAITING_FOR_ALL, design, byCell.getOrDefault(name, List.of()));
        }
      }
    }
  }

  static Readings of(ReportData data) {
    return new Readings(
        data.table().rows().stream()
            .map(row -> Design.of(row, data.declaration(row.backend())))
            .toList(),
        data.figures(),
        data,
        data.conditions().settings().p99Limit(),
        new Caveats(data)::against);
  }

  private void add(String prefix, Design design, List<CitedFigure> figures) {
    for (CitedFigure figure : figures) {
      measured
          .computeIfAbsent(prefix + key(figure.id()), absent -> new LinkedHashMap<>())
          .put(design, figure);
    }
  }

  static String key(FigureId id) {
    return id.experiment() + "/" + id.metric();
  }

  List<Design> designs() {
    return designs;
  }

  Optional<P99Limit> limit() {
    return limit;
  }

  Rules rules() {
    return data == null ? Rules.CURRENT : data.rules();
  }

  FigureIndex figures() {
    return figures;
  }

  boolean hasManyPartitions() {
    return data != null
        && Stream.of("partitions", "jmh.partitions")
            .flatMap(key -> data.conditions().settings().text(key).stream())
            .anyMatch(count -> !count.equals("1"));
  }

  /** The mean delay that was added to each direction of a link. */
  double linkDelayMs() {
    try {
      return data == null
          ? 0
          : data.conditions().settings().linkDelay().map(Delay::parse).orElse(Delay.NONE).meanNs()
              / 1e6;
    } catch (IllegalArgumentException recordedInAFile) {
      return Double.POSITIVE_INFINITY;
    }
  }

  /**
   * Describes the failure detection of a backend that cannot take the run's, such as {@code
   * detection 5500ms}. It is empty for any other backend, and if there is none to compare with.
   */
  String fixedDetection(String backend) {
    return data == null || !data.has(backend, Cell.Trait.FIXED_DETECTION)
        ? ""
        : data.parity(ParityItem.FAILURE_DETECTION)
            .filter(row -> !row.isEqual())
            .flatMap(row -> Optional.ofNullable(row.byBackend().get(backend)))
            .map(time -> "detection " + time)
            .orElse("");
  }

  boolean hasLongRateSteps() {
    return data != null && data.hasLongRateSteps();
  }

  /** Returns the readings of a metric that pass the metric's filter. */
  List<Reading> shown(Metric metric) {
    List<Reading> all = all(metric).stream().filter(metric.filter).toList();
    // A JMH command that varies min ISR measures a backend without that setting once for each
    // value. Such a repetition is shown only if it is a warning, or a count that differs.
    return metric.isWarning
        ? all
        : Groups.by(all, Readings::place).stream().map(alike -> alike.get(0)).toList();
  }

  private static List<Object> place(Reading one) {
    return List.of(
        one.design(), one.level(), one.name(), CitingRule.isTime(one.figure()) ? 0 : one.value());
  }

  /** Whether {@link #shown} leaves out a further measurement of this reading's time. */
  boolean isRepeated(Reading one) {
    return CitingRule.isTime(one.figure())
        && all(one.metric()).stream().filter(other -> place(other).equals(place(one))).count() > 1;
  }

  /** Whether a design lacks the figure that another has, because it missed the offered rate. */
  boolean missedRate(Design design, CitedFigure ofOther) {
    return missedRate(design, ofOther.id().experiment(), ofOther.id().metric());
  }

  boolean missedRate(Design design, String experiment, String metric) {
    return figures
        .find(new FigureId(experiment, design.cell(), metric))
        .filter(Readings::missedRate)
        .isPresent();
  }

  static boolean missedRate(CitedFigure figure) {
    return figure.value() == null && figure.marks().contains(Mark.SATURATED);
  }

  List<Reading> all(Metric metric) {
    Map<List<String>, Reading> found = new LinkedHashMap<>();
    for (Pattern id : metric.ids) {
      measured.forEach(
          (key, figures) -> {
            Matcher match = id.matcher(key);
            if (match.matches()) {
              String level = match.group("level");
              String variant = Objects.requireNonNullElse(match.group("variant"), "");
              figures.forEach(
                  (design, figure) ->
                      found.putIfAbsent(
                          List.of(design.cell(), level, variant),
                          new Reading(this, metric, design, figure, level, variant)));
            }
          });
    }
    return found.values().stream()
        .sorted(
            Comparator.comparingInt((Reading one) -> one.design().replicas())
                .thenComparingInt(one -> designs.indexOf(one.design())))
        .toList();
  }

  /**
   * Returns the readings for the {@code sizesMax} most common replica counts. If a metric is always
   * shown for every replica count, all of its readings are kept.
   */
  static List<Reading> ofUsualSizes(List<Reading> all, int sizesMax) {
    List<Integer> sizes =
        all.stream()
            .map(one -> one.design().replicas())
            .distinct()
            .sorted(USUAL_FIRST)
            .limit(sizesMax)
            .toList();
    return all.stream()
        .filter(one -> one.metric().showsEverySize || sizes.contains(one.design().replicas()))
        .toList();
  }

  /** Describes the load, such as {@code 100 appends/s}; may be empty. */
  String load(CitedFigure figure) {
    return data == null ? "" : data.meanings().basis(figure).load();
  }

  @Nullable Sample sample(CitedFigure figure) {
    return data == null ? null : data.meanings().basis(figure).sample();
  }

  /**
   * Describes the distinct sample sizes of these readings, such as {@code 5 trials}. The result may
   * be empty.
   */
  String samples(List<Reading> readings) {
    List<Sample> samples =
        Stream.ofNullable(data)
            .flatMap(known -> readings.stream().map(one -> known.meanings().basis(one.figure())))
            .flatMap(basis -> Stream.ofNullable(basis.sample()))

            // Skip a sample that is larger than its count of attempted trials. That count can be
            // too low, because it comes from the run's findings, which some older public methods do
            // not receive.
            .filter(sample -> sample.size() <= sample.outOf())
            .toList();
    return Sample.words(samples);
  }

  boolean hasPowerLosses() {
    return Stream.ofNullable(data)
        .flatMap(known -> known.figures().all().stream().map(known.meanings()::basis))
        .anyMatch(basis -> basis.context().powerLoss() != null);
  }

  /** Returns the reasons why a figure must not be cited, or an empty set if it may be cited. */
  Set<Uncitable> against(CitedFigure figure) {
    return reasons.apply(figure);
  }

  /**
   * Returns the labels of the reasons to doubt a figure, other than those that make it uncitable.
   * The marks of its cell are included, because early bundles mark the cell instead of the figure.
   */
  List<String> doubts(CitedFigure figure) {
    List<String> stated = against(figure).stream().map(Uncitable::label).toList();
    return Stream.concat(
            figure.marks().stream().map(Mark::label),
            Stream.ofNullable(data)
                .map(Caveats::new)
                .flatMap(known -> Stream.of(known.of(List.of(figure)), known.unmarked(figure)))
                .flatMap(List::stream))
        .filter(doubt -> !stated.contains(doubt))
        .toList();
  }
}
