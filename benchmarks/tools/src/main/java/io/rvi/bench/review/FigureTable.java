package io.rvi.bench.review;

import io.rvi.bench.analysis.Deployments;
import io.rvi.bench.analysis.Figures;
import io.rvi.bench.analysis.Groups;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.CitingRule;
import io.rvi.bench.figure.Sample;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.DurabilityEvent;
import io.rvi.bench.plan.Layouts;
import io.rvi.bench.predict.ModelledDesign;
import io.rvi.bench.render.Block.Conclusion;
import io.rvi.bench.render.Block.Matrix;
import io.rvi.bench.render.Sentence;
import io.rvi.bench.report.ConditionsText;
import io.rvi.bench.report.Subject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A table of the measurements of each backend and flush class, at the cluster size that is nearest
 * to the usual three replicas. All times in one row or chart come from a single run, because the
 * times of different runs must not be compared.
 */
final class FigureTable {
  private final Library library;
  private final List<Cell> designs;
  private final List<List<Sentence>> rows = new ArrayList<>();
  private final Map<String, Bars> charts = new LinkedHashMap<>();
  private final List<MeasuredFigure> stalls;
  private final List<MeasuredFigure> latencies;
  private final List<MeasuredFigure> shownTimes = new ArrayList<>();

  FigureTable(Library library, Requirements wanted) {
    this.library = library;
    List<Cell> cells =
        library.sources.stream()
            .flatMap(
                source ->
                    source.data().cells().stream()
                        .filter(
                            cell ->
                                Library.isCompared(cell)
                                    || !source.isPublished()
                                    || library.sources.size() == 1))
            .toList();
    designs =
        Groups.by(cells, Words::design).stream()
            .map(same -> Collections.min(same, Comparator.comparingInt(Library::oddity)))
            .sorted(
                Comparator.comparing((Cell cell) -> !Family.RAFT.includes(cell))
                    .thenComparing(Cell::backend)
                    .thenComparing(cell -> !Family.syncs(cell)))
            .toList();
    addFailures();
    addStalls();
    stalls = takeTimes();
    library.nearest(wanted).stream()
        .filter(one -> hasFigure(shown(one.read("p50").stream())))
        .findFirst()
        .ifPresent(this::addLatencies);
    times(
        "Median with a slow follower",
        "40 ms to one follower",
        run(library.read(Subject.ROUND_TRIPS, "follower-40ms.p50")));
    latencies = takeTimes();
    times(
        "Cross-zone traffic",
        "bytes between servers per byte written",
        run(
            library
                .read(Subject.ZONES, "cross-zone.servers")
                .filter(MeasuredFigure::lostWholeZone)));
  }

  /** Returns the times of the rows that were added since the last call. */
  private List<MeasuredFigure> takeTimes() {
    List<MeasuredFigure> taken = List.copyOf(shownTimes);
    shownTimes.clear();
    return taken;
  }

  List<Conclusion> charts() {
    return charts.entrySet().stream()
        .flatMap(one -> one.getValue().chart(one.getKey()).stream())
        .toList();
  }

  List<String> caveats() {
    return Caveat.ofFigures(latencies, stalls);
  }

  List<Cell> designs() {
    return designs;
  }

  Matrix table() {
    List<Sentence> head = new ArrayList<>(List.of(new Sentence()));
    designs.forEach(
        one -> head.add(Sentence.of(Words.design(one)).label(Words.size(one), Words.size(one))));
    return new Matrix("Figures by design", head, rows);
  }

  private void addPowerLoss(DurabilityEvent event) {
    List<MeasuredFigure> all = library.read(Subject.POWER_LOSSES, event.label() + ".lost").toList();
    Predicate<MeasuredFigure> raced = one -> one.source().leftOrderToChance(event);
    for (List<MeasuredFigure> trials : Groups.by(all, raced::test)) {
      // Omit published trials that left the order of the failures to chance, if there are also
      // trials with a controlled order.
      boolean isReplaced =
          trials.size() < all.size()
              && trials.stream().allMatch(raced.and(one -> one.source().isPublished()));
      if (!isReplaced) {
        // Sort losses first, so that a preferred run that lost nothing does not hide a run that
        // lost records.
        row(
            "When " + Words.event(event, trials.get(0).source()),
            "",
            shown(trials.stream().sorted(Comparator.comparing(one -> one.count() == 0))),
            one ->
                note(
                    powerLoss(one, event),
                    one.sibling(event.label() + ".trials")
                        .map(made -> Figures.count(made.count(), "trial", "trials"))
                        .orElse("")));
      }
    }
  }

  private void addFailures() {
    Stream.of(DurabilityEvent.values()).forEach(this::addPowerLoss);
    List<MeasuredFigure> crashes = shown(library.crashes());
    boolean hasIsr = crashes.stream().anyMatch(one -> Family.ISR.includes(one.cell()));
    row("Crashes survived", hasIsr ? Words.CONTROLLERS_UP : "", crashes, FigureTable::count);
    row(
        "Disk losses survived",
        "worst case",
        shown(library.diskLosses()),
        one -> note(count(one), one.outage()));
    List<Sentence> machines = new ArrayList<>(List.of(Sentence.of("Machines")));
    for (Cell cell : designs) {
      String service = Deployments.service(cell.declaration());
      machines.add(
          note(
              Sentence.of(Integer.toString(cell.replicas())),
              service.isEmpty()
                  ? ""
                  : (cell.replicas() + Layouts.zooKeeperServers(cell.replicas()))
                      + " with separate "
                      + service));
    }
    rows.add(machines);
  }

  private static Sentence powerLoss(MeasuredFigure lost, DurabilityEvent event) {
    if (lost.count() > 0) {
      return Loss.inPowerLoss(lost, event);
    }
    int waited =
        lost.sibling(event.label() + ".resumed.with-intact").map(MeasuredFigure::count).orElse(0);
    return note(
        lost.cite("lost nothing"),
        lost.flaw(event).orElse(waited > 0 ? "waited for the leader" : ""));
  }

  private void addStalls() {
    List<MeasuredFigure> crashes = run(library.read(Subject.STALLS, "leader-kill.p50"));
    List<MeasuredFigure> zones =
        run(library.read(Subject.ZONES, "zone-loss.led").filter(MeasuredFigure::lostWholeZone));
    Map<String, List<MeasuredFigure>> ofCrashes = stalls(" crashes", crashes, "follower-kill.p50");
    Map<String, List<MeasuredFigure>> ofZones =
        stalls("'s zone is lost", zones, "zone-loss.followed");
    charts.put(
        "stalls",
        new Bars(
            "Write stall after a failure",
            "trial",
            crashes.isEmpty() ? ofZones : ofCrashes,
            detection(crashes.isEmpty() ? zones : crashes)));
    // Show the longest stalls of any run too. The medians above may come from a run with a short
    // failure detection time, and a reader might assume that they also hold with default timers.
    addLongest("crashes", "leader-kill.max");
    addLongest("falls silent", "leader-paused.max");
    times(
        "Median stall in a rolling restart",
        "",
        run(library.read(Subject.STALLS, "rolling-restart.p50")));
    List.of("leader", "follower").forEach(this::addFalseAlarms);
  }

  private void addFalseAlarms(String role) {
    List<MeasuredFigure> shares =
        run(library.read(Subject.FALSE_ALARMS, "600ms." + role + ".false-alarms"));
    if (!shares.isEmpty()) {
      String pauses = new ConditionsText(shares.get(0).source().data()).pauses("detectionPause");
      times(
          "Paused " + role + "s taken for dead",
          ConditionsText.join(pauses, "failure detection 600ms"),
          shares);
    }
  }

  private void addLongest(String failure, String metric) {
    List<MeasuredFigure> longest =
        run(
            library
                .read(Subject.STALLS, metric)
                .filter(MeasuredFigure::hasValue)
                .sorted(Comparator.comparingDouble(one -> -Figures.value(one.figure()))));
    Stream.of(run(library.read(Subject.STALLS, metric)), longest)
        .distinct()
        .forEach(one -> times("Longest stall if the leader " + failure, detection(one), one));
  }

  private Map<String, List<MeasuredFigure>> stalls(
      String failure, List<MeasuredFigure> leaders, String followerMetric) {
    Map<String, List<MeasuredFigure>> groups = new LinkedHashMap<>();
    groups.put(
        "Follower" + failure,
        leaders.stream().flatMap(one -> one.sibling(followerMetric).stream()).toList());
    groups.put("Leader" + failure, leaders);
    groups.forEach(
        (title, readings) ->
            times(
                "Median stall if a " + title.toLowerCase(Locale.ROOT),
                detection(leaders),
                readings));
    return groups;
  }

  static String detection(List<MeasuredFigure> stalls) {
    return Sentence.names(stalls.stream().map(MeasuredFigure::detection));
  }

  private void addLatencies(MeasuredNetwork network) {
    Map<String, List<MeasuredFigure>> groups = new LinkedHashMap<>();
    groups.put("Median latency", shown(network.read("p50").stream()));
    groups.put("p99 latency", shown(network.read("p99").stream()));
    groups.put("p99 at the higher rate", shown(network.atHighRate().read("p99").stream()));
    groups.forEach((title, readings) -> times(title, network.words(), readings));
    charts.put("append-latency", new Bars("Append latency", "cluster", groups, network.words()));
    if (!network.source().hasSimulatedDisk()) {
      library.networks.stream()
          .filter(one -> one.source().hasSimulatedDisk() && !healthy(one.read("p50")).isEmpty())
          .findFirst()
          .ifPresent(
              slow -> {
                times("Median on a slower disk", slow.words(), healthy(slow.read("p50")));
                times("p99 on a slower disk", slow.words(), healthy(slow.read("p99")));
              });
    }
  }

  private static boolean isOf(MeasuredFigure reading, Cell design) {
    return isOfAtAnyMinIsr(reading, design) && reading.cell().minInSync() == design.minInSync();
  }

  private static boolean isOfAtAnyMinIsr(MeasuredFigure reading, Cell design) {
    Cell cell = reading.cell();
    return cell.backend().equals(design.backend())
        && cell.replicas() == design.replicas()
        && cell.flush() == design.flush()
        && cell.recordBytes() == design.recordBytes()
        && ModelledDesign.of(cell).window() == ModelledDesign.of(design).window();
  }

  /**
   * Like {@link #shown}, but falls back to another min ISR, which changes no latency while all
   * replicas are in sync.
   */
  private List<MeasuredFigure> healthy(List<MeasuredFigure> latencies) {
    return designs.stream()
        .flatMap(
            design ->
                latencies.stream()
                    .filter(one -> isOfAtAnyMinIsr(one, design))
                    .min(Comparator.comparing(one -> !isOf(one, design)))
                    .stream())
        .toList();
  }

  /** Returns the first reading of each design. Designs without a reading are skipped. */
  private List<MeasuredFigure> shown(Stream<MeasuredFigure> readings) {
    List<MeasuredFigure> all = readings.toList();
    return designs.stream()
        .flatMap(design -> all.stream().filter(one -> isOf(one, design)).limit(1))
        .toList();
  }

  /**
   * Finds the first run that has something to show for any design, and returns each design's first
   * reading from that run.
   */
  private List<MeasuredFigure> run(Stream<MeasuredFigure> readings) {
    return Groups.by(readings.toList(), MeasuredFigure::source).stream()
        .map(same -> shown(same.stream()))
        .filter(FigureTable::hasFigure)
        .findFirst()
        .orElse(List.of());
  }

  private static boolean hasFigure(List<MeasuredFigure> readings) {
    return readings.stream().anyMatch(FigureTable::isWithheld)
        ? readings.stream().anyMatch(MeasuredFigure::isQuotable)
        : !readings.isEmpty();
  }

  private static boolean isWithheld(MeasuredFigure reading) {
    return CitingRule.isTime(reading.figure()) && !reading.isQuotable();
  }

  private void times(String title, String conditions, List<MeasuredFigure> readings) {
    if (!hasFigure(readings)) {
      return;
    }
    timesOfOneRun(title, conditions, readings);
    library
        .ofKafkaAlone(readings.get(0))
        .filter(kafka -> !isWithheld(kafka))
        .ifPresent(
            kafka ->
                timesOfOneRun(
                    title, ConditionsText.join(conditions, Words.inFlight(kafka)), List.of(kafka)));
  }

  private void timesOfOneRun(String title, String conditions, List<MeasuredFigure> readings) {
    Source run = readings.get(0).source();
    readings.stream().filter(MeasuredFigure::isQuotable).forEach(shownTimes::add);
    row(
        title,
        ConditionsText.join(
            conditions,
            readings.get(0).load(),
            new ConditionsText(run.data()).simulatedDisk(),
            Words.transport(readings.stream()),
            "run " + run.name()),
        readings,
        FigureTable::time);
  }

  private void row(
      String title,
      String conditions,
      List<MeasuredFigure> readings,
      Function<MeasuredFigure, Sentence> text) {
    if (!readings.isEmpty()) {
      List<Sentence> cells = new ArrayList<>(List.of(note(Sentence.of(title), conditions)));
      for (Cell design : designs) {
        Sentence cell = new Sentence();
        for (MeasuredFigure one : readings) {
          if (isOf(one, design)) {
            cell.separate("; ").append(text.apply(one));
          } else if (isOfAtAnyMinIsr(one, design)) {
            cell.separate("; ").append(note(text.apply(one), Words.size(one.cell())));
          }
        }
        cells.add(cell.isEmpty() ? missing() : cell);
      }
      rows.add(cells);
    }
  }

  /**
   * Formats a time with its notes. Its interval is shown only on the HTML page, which has room for
   * it.
   */
  static Sentence time(MeasuredFigure reading) {
    if (isWithheld(reading)) {
      return new Sentence().tag("no reliable figure", "missing");
    }
    CitedFigure figure = reading.source().details().shown(reading.figure());
    List<String> notes = new ArrayList<>(reading.doubts());
    if (reading.source().isPooled(figure)) {
      notes.add("pooled");
    }
    if (reading.hasValue() && figure.forks() < CitingRule.MEASUREMENTS_MIN) {
      Sample sample = reading.source().data().meanings().basis(figure).sample();
      notes.add(sample == null ? "sample of " + figure.forks() : sample.words());
    }
    return note(
        reading.cite().label(Figures.hasInterval(figure) ? figure.shortInterval() : "", ""),
        String.join(", ", notes));
  }

  static Sentence count(MeasuredFigure reading) {
    return note(
        reading.cite((reading.figure().atLeast() ? "≥" : "") + reading.count()),
        String.join(", ", reading.doubts()));
  }

  static Sentence missing() {
    return new Sentence().tag("not measured", "missing");
  }

  private static Sentence note(Sentence text, String note) {
    return text.label(note, note);
  }
}
