package io.rvi.bench.review;

import io.rvi.bench.bundle.RecordedEnvironment;
import io.rvi.bench.bundle.RecordedSettings;
import io.rvi.bench.figure.Basis;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.Citing;
import io.rvi.bench.figure.DecisionTable;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.figure.MeasuredSystem;
import io.rvi.bench.figure.Problem;
import io.rvi.bench.figure.ResultId;
import io.rvi.bench.figure.Severity;
import io.rvi.bench.figure.Validity;
import io.rvi.bench.host.FsyncDelay;
import io.rvi.bench.link.Delay;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.DurabilityEvent;
import io.rvi.bench.render.Sentence;
import io.rvi.bench.report.Caveats;
import io.rvi.bench.report.ConditionsText;
import io.rvi.bench.report.ReportData;
import io.rvi.bench.report.Subject;
import io.rvi.bench.stats.Mark;
import io.rvi.bench.upgrade.RecordedConditions;
import io.rvi.spi.ParityItem;
import io.rvi.spi.SettingType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A result bundle that a review uses as evidence. */
public final class Source {
  /**
   * Details that can be slow to obtain, and are therefore requested only for the figures that a
   * page shows.
   */
  public interface Details {
    /**
     * Returns the figure with its kind of interval filled in. Older bundles do not store the kind.
     */
    CitedFigure shown(CitedFigure stored);

    /** The text that {@code rvi cite} prints. */
    String citation(CitedFigure shown);
  }

  private final String name;
  private final ReportData data;
  private final Map<Subject, String> experiments;
  private final boolean isPublished;
  private final boolean hasSimulatedDisk;
  private final Details details;
  private final RecordedConditions conditions;
  private final Map<List<String>, List<MeasuredFigure>> readings = new LinkedHashMap<>();

  // A page holds thousands of answers, and each of them asks for the values below.
  private final FsyncDelay fsyncDelay;
  private final Optional<Delay> linkDelay;
  private final double rate;
  private final Map<FigureId, Citing> citings = new ConcurrentHashMap<>();
  private final Map<String, MeasuredSystem> systems = new ConcurrentHashMap<>();

  /**
   * Creates a source.
   *
   * @param name a name for readers, such as the run's preset
   * @param experiments the name of the experiment that measures each subject
   * @param isPublished whether the bundle ships with rvi, and so was not measured on the reader's
   *     hardware
   */
  public Source(
      String name,
      ReportData data,
      Map<Subject, String> experiments,
      boolean isPublished,
      Details details) {
    this.name = name;
    this.data = data;
    this.experiments = Map.copyOf(experiments);
    this.isPublished = isPublished;
    this.details = details;
    conditions = data.runConditions();
    RecordedSettings settings = data.conditions().settings();
    hasSimulatedDisk = settings.fsyncDelay().isPresent();
    fsyncDelay = FsyncDelay.parse(settings.fsyncDelay().orElse("0ms"));
    linkDelay = readLinkDelay(settings);
    rate =
        settings.number("ratePerSecond").or(() -> settings.number("jmh.ratePerSecond")).orElse(0.0);
    Map<String, Cell> cells =
        data.cells().stream().collect(Collectors.toMap(Cell::name, cell -> cell));
    for (CitedFigure figure : data.figures().all()) {
      Cell cell = cells.get(figure.id().cell());
      if (cell != null && (figure.value() != null || figure.marks().contains(Mark.SATURATED))) {
        readings
            .computeIfAbsent(
                List.of(figure.id().experiment(), figure.id().metric()),
                absent -> new ArrayList<>())
            .add(new MeasuredFigure(this, cell, figure));
      }
    }
  }

  String name() {
    return name;
  }

  ReportData data() {
    return data;
  }

  /** Returns the system that ran under a backend's name. */
  MeasuredSystem system(String backend) {
    return systems.computeIfAbsent(backend, conditions::system);
  }

  Details details() {
    return details;
  }

  boolean hasSimulatedDisk() {
    return hasSimulatedDisk;
  }

  boolean hasDataInMemory() {
    return environment().hasDataInMemory();
  }

  boolean isPublished() {
    return isPublished;
  }

  boolean leftOrderToChance(DurabilityEvent event) {
    return event == DurabilityEvent.ACKER_WITH_LAGGARDS && !data.rules().ordersFailures();
  }

  /** Returns the bundle's citation key, such as {@code rvi:831fa4dd2a93}. */
  String key() {
    return data.conditions().standing().citation();
  }

  /**
   * Whether this run's times can show that a time limit is met or missed. That requires a run by
   * the reader that is no preview and broke no guarantee. As in the run's own table, any other
   * problem only casts {@linkplain #doubts doubt} on the figures that it concerns.
   */
  boolean decides() {
    if (isPublished || isValid()) {
      return !isPublished;
    }
    List<Problem> problems = data.meanings().problems();
    return data.conditions().standing().validity() == Validity.DEGRADED
        && !problems.isEmpty()
        && problems.stream()
            .noneMatch(
                one -> one.severity() == Severity.UNSAFE || Problem.onlyPreview(List.of(one)));
  }

  private boolean isValid() {
    return data.conditions().standing().validity() == Validity.VALID;
  }

  String validity() {
    Validity validity = data.conditions().standing().validity();
    return validity == Validity.DEGRADED && Problem.onlyPreview(data.meanings().problems())
        ? DecisionTable.PREVIEW
        : validity.toString();
  }

  /**
   * Returns the source's rank, where lower is preferred. The order is the reader's valid runs,
   * published runs, the reader's other runs, and finally runs with simulated disks.
   */
  int rank() {
    if (hasSimulatedDisk) {
      return 3;
    }
    if (isPublished) {
      return 1;
    }
    return isValid() ? 0 : 2;
  }

  Sentence cite(CitedFigure figure, String text) {
    String digest = data.conditions().standing().digest();
    return new Sentence()
        .cite(text, new ResultId(digest.substring(0, ResultId.HEX_DIGITS), figure.id()));
  }

  String experiment(Subject subject) {
    return Objects.requireNonNull(experiments.get(subject), subject.name());
  }

  List<MeasuredFigure> read(Subject subject, String metric) {
    return read(experiment(subject), metric);
  }

  /**
   * Returns a JMH count for every value of the parameters that the command varied, such as a list
   * of min ISR values. A cell can then have several counts, of which the lowest comes first.
   */
  List<MeasuredFigure> readJmhCount(String score) {
    return readings.entrySet().stream()
        .filter(one -> one.getKey().get(0).equals(experiment(Subject.JMH)))
        .filter(one -> (one.getKey().get(1) + ".").startsWith(score + "."))
        .flatMap(one -> one.getValue().stream())
        .sorted(Comparator.comparingInt(MeasuredFigure::count))
        .toList();
  }

  List<MeasuredFigure> read(String experiment, String metric) {
    return readings.getOrDefault(List.of(experiment, metric), List.of());
  }

  /**
   * Returns the reasons to doubt a figure: its warning marks, and any problems of the run that
   * affect it.
   */
  List<String> doubts(CitedFigure figure) {
    return citing(figure).doubts();
  }

  Citing citing(CitedFigure figure) {
    return citings.computeIfAbsent(figure.id(), absent -> new Caveats(data).citing(figure));
  }

  /**
   * Whether a time may be shown. A review is pasted into other documents, where a warning beside a
   * number is soon lost, so it leaves out every time that is in doubt or rests on too few samples.
   */
  boolean isQuotable(CitedFigure time) {
    return time.value() != null && citing(time).isAllowedAlone();
  }

  boolean isPooled(CitedFigure figure) {
    return data.figures().pooling(List.of(figure)).isPresent();
  }

  /** The cells that violated a safety guarantee. */
  Stream<Cell> unsafe() {
    return data.meanings().problems().stream()
        .filter(problem -> problem.severity() == Severity.UNSAFE)
        .flatMap(
            problem ->
                data.cells().stream().filter(cell -> cell.name().equals(problem.scope().cell())));
  }

  boolean isOnHosts() {
    return data.cells().stream().anyMatch(cell -> cell.topology().isRemote());
  }

  RecordedSettings settings() {
    return data.conditions().settings();
  }

  private RecordedEnvironment environment() {
    return data.conditions().environment();
  }

  double roundTripMs() {
    return millis(environment().roundTrip());
  }

  /** The real round trip of links that were asked for the run's {@code roundTrip}. */
  double linkTripMs(double askedMs) {
    double overheadMs = millis(environment().linkOverhead());
    // The overhead of an uncompensated link already includes the machine's base round trip. Use the
    // larger of the two, because not every bundle has measured the overhead.
    return shortestLinkMs()
        .map(shortestMs -> Math.max(shortestMs, askedMs + overheadMs))
        .orElse(Math.max(roundTripMs(), overheadMs) + askedMs);
  }

  /**
   * The real round trip of links that were asked for one of {@code roundTrips}. What remained after
   * the compensation was measured for another round trip, which may have been too short to give.
   */
  double distanceMs(double askedMs) {
    return shortestLinkMs()
        .map(shortestMs -> Math.max(shortestMs, askedMs))
        .orElse(linkTripMs(askedMs));
  }

  private Optional<Double> shortestLinkMs() {
    return environment().compensatedLinks().map(links -> links.shortest().toNanos() / 1e6);
  }

  double fsyncMs() {
    return Math.max(millis(environment().fsync()), addedFsyncMs());
  }

  /** The usual time that the run simulated for an fsync of overwritten data. */
  double addedFsyncMs() {
    return hasSimulatedDisk ? fsyncDelay().usual().meanNs() / 1e6 : 0;
  }

  /** A time in milliseconds, or 0 if it is unknown. */
  static double millis(Optional<Duration> time) {
    return time.orElse(Duration.ZERO).toNanos() / 1e6;
  }

  static double parseMs(String duration) {
    return SettingType.DURATION.parse(duration).toNanos() / 1e6;
  }

  /** Describes the run's hardware, as in {@code one host with 2 CPUs, fsync 0.36 ms}. */
  String hardware() {
    return ConditionsText.join(machines(), disk());
  }

  String machines() {
    return ConditionsText.join(
        new ConditionsText(data).machines(),
        environment().processor(),
        hasServerJvm() ? Basis.SERVER_JVM : "",
        hasDataInMemory() ? "data in memory" : "");
  }

  private boolean hasServerJvm() {
    return data.figures().all().stream()
        .anyMatch(one -> data.meanings().basis(one).conditions().contains(Basis.SERVER_JVM));
  }

  /**
   * Describes the disk by its median fsync time. For a simulated disk, gives the whole delay
   * specification instead, because the injected stalls determine the p99.
   */
  String disk() {
    if (hasSimulatedDisk) {
      String delay = settings().fsyncDelay().orElseThrow();
      return (data.rules().chargesFlushes() ? "simulated flush" : "simulated fsync")
          + (FsyncDelay.stalls(delay) ? " with injected stalls: " : ": ")
          + delay;
    }
    double fsyncMs = Words.rough(fsyncMs());
    return fsyncMs == 0 ? "" : "fsync " + Words.ms(fsyncMs);
  }

  /**
   * Returns the rate at which the run measured latency, in appends per second, or 0 if it is
   * unknown.
   */
  double rate() {
    return rate;
  }

  /**
   * Returns the second, higher rate at which the run measured latency, or 0 if it had no second
   * rate.
   */
  double highRate() {
    return settings().number("highRatePerSecond").orElse(0.0);
  }

  /**
   * Returns the configured record size, or 0 if it is unknown. This is for runs that have no cells
   * to take the size from.
   */
  int recordBytes() {
    try {
      return settings()
          .number("recordBytes")
          .map(Double::intValue)
          .or(() -> settings().text("recordBytes").map(SettingType.BYTES::parse))
          .orElse(0);
    } catch (IllegalArgumentException notOneSize) {
      return 0;
    }
  }

  /** Returns the rates of a sweep whose steps were long enough for a p99, in ascending order. */
  List<Integer> sweptRates() {
    return settings()
        .items("rates")
        .filter(any -> data.hasLongRateSteps())
        .filter(rate -> rate.matches("\\d+"))
        .map(Integer::valueOf)
        .sorted()
        .toList();
  }

  /**
   * Returns the link delay that was added in each direction, or empty if it is unknown. It is
   * unknown if the run replayed recorded delays from a file that no longer exists.
   */
  Optional<Delay> linkDelay() {
    return linkDelay;
  }

  private static Optional<Delay> readLinkDelay(RecordedSettings settings) {
    try {
      return Optional.of(settings.linkDelay().map(Delay::parse).orElse(Delay.NONE));
    } catch (IllegalArgumentException unreadable) {
      return Optional.empty();
    }
  }

  FsyncDelay fsyncDelay() {
    return fsyncDelay;
  }

  /** Whether another run had the same delay between zones, disk, clients and rate as this one. */
  boolean hasSetupOf(Source other) {
    Optional<Delay> delay = linkDelay();
    return delay.isPresent()
        && delay.equals(other.linkDelay())
        && settings().layout().equals(other.settings().layout())
        && rate() == other.rate()
        && fsyncDelay().equals(other.fsyncDelay())
        && (!hasSimulatedDisk
            || data.rules().chargesFlushes() == other.data.rules().chargesFlushes())
        && MeasuredNetwork.areSimilar(fsyncMs(), other.fsyncMs());
  }

  /** The failure detection time that was in effect for a backend, such as {@code 600ms}. */
  Optional<String> detection(String backend) {
    return data.conditions()
        .parity()
        .stated(ParityItem.FAILURE_DETECTION, backend)
        .or(() -> settings().text("failureDetection"));
  }
}
