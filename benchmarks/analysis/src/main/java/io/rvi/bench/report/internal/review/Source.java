package io.rvi.bench.report.internal.review;

import io.rvi.bench.analysis.internal.model.LatencyModel;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.report.Conditions;
import io.rvi.bench.report.internal.Figures;
import io.rvi.bench.report.internal.ReportData;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.result.FigureId;
import io.rvi.bench.result.ResultId;
import io.rvi.bench.result.Validity;
import io.rvi.bench.result.internal.meaning.Severity;
import io.rvi.bench.stats.Mark;
import io.rvi.spi.SettingType;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** A bundle that a review draws on. */
public final class Source {
  /** How a bundle relates to the reader of a review. */
  public enum Origin {
    OWN("own run"),
    /** It comes with rvi, and so from other hardware than the reader's. */
    PUBLISHED("published run"),
    /** The review is part of its report, which anybody may read. */
    REPORTED("this run");

    final String label;

    Origin(String label) {
      this.label = label;
    }
  }

  private final String name;
  private final ReportData data;
  private final Map<Subject, String> experiments;
  private final Origin origin;
  private final Optional<LatencyModel> model;
  private final Function<CitedFigure, String> citations;

  /**
   * A source.
   *
   * @param name what people call it, such as its preset
   * @param experiments the name of the experiment that measures each subject
   * @param model fitted to it, if that is possible and wanted
   * @param citations what a click on one of its figures copies
   */
  public Source(
      String name,
      ReportData data,
      Map<Subject, String> experiments,
      Origin origin,
      Optional<LatencyModel> model,
      Function<CitedFigure, String> citations) {
    this.name = name;
    this.data = data;
    this.experiments = Map.copyOf(experiments);
    this.origin = origin;
    this.model = model;
    this.citations = citations;
  }

  String name() {
    return name;
  }

  ReportData data() {
    return data;
  }

  Origin origin() {
    return origin;
  }

  boolean isPublished() {
    return origin == Origin.PUBLISHED;
  }

  Optional<LatencyModel> model() {
    return model;
  }

  String citation(CitedFigure figure) {
    return citations.apply(figure);
  }

  Conditions.Standing standing() {
    return data.conditions().standing();
  }

  ResultId id(CitedFigure figure) {
    return new ResultId(standing().digest().substring(0, ResultId.HEX_DIGITS), figure.id());
  }

  /** The reader's valid runs come first, then the published ones, then the reader's others. */
  int rank() {
    if (isPublished()) {
      return 1;
    }
    return standing().validity() == Validity.VALID ? 0 : 2;
  }

  List<Cell> cells() {
    return data.cells();
  }

  /** The name of the experiment that measures a subject. */
  String experiment(Subject subject) {
    return Objects.requireNonNull(experiments.get(subject), subject.name());
  }

  Optional<Reading> read(Predicate<Cell> wanted, Subject subject, String... metrics) {
    return read(wanted, experiment(subject), metrics);
  }

  /** The first of these metrics that was measured, for the first cell that has one. */
  Optional<Reading> read(Predicate<Cell> wanted, String experiment, String... metrics) {
    for (Cell cell : cells().stream().filter(wanted).toList()) {
      for (String metric : metrics) {
        Optional<CitedFigure> figure =
            data.book()
                .find(new FigureId(experiment, cell.name(), metric))
                .filter(one -> one.value() != null || one.marks().contains(Mark.SATURATED));
        if (figure.isPresent()) {
          return Optional.of(new Reading(this, cell, figure.get(), ""));
        }
      }
    }
    return Optional.empty();
  }

  /** Whether one of these cells violated a safety guarantee. */
  boolean isUnsafe(Predicate<Cell> wanted) {
    return data.meanings().problems().stream()
        .filter(problem -> problem.severity() == Severity.UNSAFE)
        .anyMatch(
            problem ->
                cells().stream()
                    .filter(wanted)
                    .map(Cell::name)
                    .anyMatch(problem.scope().cell()::equals));
  }

  boolean isOnHosts() {
    return cells().stream().anyMatch(cell -> cell.topology().isRemote());
  }

  /** The calibrated median between its nodes, without added delays; 0 if unknown. */
  double roundTripMs() {
    return millis(Conditions.ROUND_TRIP);
  }

  /** The calibrated median of its disks; 0 if unknown. */
  double fsyncMs() {
    return millis(Conditions.FSYNC);
  }

  private double millis(String condition) {
    return data.conditions().value(condition).map(Source::parseMs).orElse(0.0);
  }

  static double parseMs(String duration) {
    return SettingType.DURATION.parse(duration).toNanos() / 1e6;
  }

  /** Such as {@code one host with 2 CPUs}. */
  String machines() {
    int processors = data.conditions().processors();
    return data.conditions()
        .value("placement")
        .orElse(
            "one host"
                + (processors == 0 ? "" : " with " + Figures.count(processors, "CPU", "CPUs")));
  }

  /** The failure detection time that was in effect for a backend, such as {@code 600ms}. */
  Optional<String> detection(String backend) {
    return data.parity().stream()
        .filter(row -> row.key().equals("failureDetection"))
        .flatMap(row -> Optional.ofNullable(row.byBackend().get(backend)).stream())
        .findFirst()
        .or(() -> data.conditions().value("failureDetection"));
  }
}
