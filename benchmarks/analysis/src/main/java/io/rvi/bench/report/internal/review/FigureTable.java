package io.rvi.bench.report.internal.review;

import io.rvi.bench.experiment.DurabilityEvent;
import io.rvi.bench.report.internal.ConditionsText;
import io.rvi.bench.report.internal.Deployments;
import io.rvi.bench.report.internal.Figures;
import io.rvi.bench.report.internal.document.Block.Matrix;
import io.rvi.bench.report.internal.document.Sentence;
import io.rvi.bench.report.internal.review.Estimates.Modelled;
import io.rvi.bench.report.internal.review.Stalls.Lost;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The table of a review: a column for each design and a row for each measure. Every cell says
 * whether it is measured, modelled or theory, and a row's heading has the load of each run in it.
 */
final class FigureTable {
  private final Evidence evidence;
  private final Runs runs;
  private final List<List<Sentence>> rows = new ArrayList<>();

  /** The letters of the runs in the row that is being built, by their load. */
  private final Map<String, Set<String>> settings = new LinkedHashMap<>();

  /** The conditions of the row above, which Markdown does not repeat. */
  private String previous = "";

  private FigureTable(Evidence evidence, Runs runs) {
    this.evidence = evidence;
    this.runs = runs;
  }

  static Matrix of(Evidence evidence, Runs runs) {
    FigureTable table = new FigureTable(evidence, runs);
    table.addTimes();
    table.addFailures();
    List<Sentence> head = new ArrayList<>(List.of(new Sentence()));
    for (Candidate design : evidence.designs) {
      String size = evidence.hasOneSize() ? design.size() : "";
      String service = Deployments.service(design.cell().declaration());
      String details =
          ConditionsText.join(
              size, design.distinction(), service.isEmpty() ? "" : "plus " + service);
      head.add(Sentence.of(design.title()).label(details, design.distinction()));
    }
    return new Matrix("Figures by design", head, table.rows);
  }

  private void addTimes() {
    for (Percentile percentile : Percentile.values()) {
      Readings measured = evidence.latencies(percentile);
      row(
          percentile.title() + " latency",
          design ->
              measured
                  .of(design)
                  .map(one -> latency(one, design))
                  .or(() -> evidence.modelled(design).map(one -> modelled(one, percentile))));
    }
    for (Network.Kind kind : Network.Kind.values()) {
      Readings measured = evidence.secondLatencies(kind, Percentile.P99);
      if (measured.source().isPresent()) {
        row("p99 " + kind.second, design -> measured.of(design).map(one -> latency(one, design)));
      }
    }
    for (Lost lost : Lost.values()) {
      row(
          "Stall after losing " + lost.role,
          design -> evidence.stalls(lost).of(design).map(this::stall));
    }
  }

  private void addFailures() {
    if (evidence.setup.scenario() != Scenario.ONE_SITE) {
      row("Loss of one of three zones", this::zone);
    }
    row("Crashes survived", this::crashes);
    row("Copies at acknowledgement", "while healthy", this::copies);
    row("Disk losses survived", "worst case", this::diskLosses);
    row(
        "Power loss on one node",
        "one follower lags, the other loses power and the leader crashes",
        design -> power(design, DurabilityEvent.ACKER_WITH_LAGGARDS));
    row("Power loss on all nodes", design -> power(design, DurabilityEvent.ALL));
    row(
        "Minutes a year without writes",
        design ->
            evidence
                .library
                .estimates
                .downtime(design)
                .map(
                    one ->
                        Sentence.of(Words.plain(Words.rough(one))).label("modelled", "modelled")));
  }

  private void row(String title, Function<Candidate, Optional<Sentence>> cell) {
    row(title, "", cell);
  }

  private void row(String title, String note, Function<Candidate, Optional<Sentence>> cell) {
    settings.clear();
    List<Sentence> cells = new ArrayList<>();
    for (Candidate design : evidence.designs) {
      cells.add(cell.apply(design).orElseGet(() -> new Sentence().tag("not measured", "missing")));
    }
    String loads =
        settings.entrySet().stream()
            .map(
                one ->
                    (settings.size() > 1 ? String.join(", ", one.getValue()) + ": " : "")
                        + one.getKey())
            .collect(Collectors.joining("; "));
    String conditions = note + loads;
    boolean isRepeated = !conditions.isEmpty() && conditions.equals(previous);
    previous = conditions;
    cells.add(0, Sentence.of(title).label(conditions, isRepeated ? "likewise" : conditions));
    rows.add(cells);
  }

  private void noteSetting(String setting, String who) {
    if (!setting.isEmpty()) {
      settings.computeIfAbsent(setting, absent -> new LinkedHashSet<>()).add(who);
    }
  }

  /** Only a page has room for the detail. */
  private Sentence measured(Reading reading, String text, String detail, String... remarks) {
    String letter = runs.letter(reading.source());
    noteSetting(reading.setting(), letter);
    String notes =
        ConditionsText.join(
            Stream.concat(Stream.of(remarks), reading.doubts().stream()).toArray(String[]::new));
    return evidence
        .library
        .cite(reading, text)
        .label(detail, "")
        .label(
            ConditionsText.join("measured in " + letter, notes),
            ConditionsText.join(letter, notes));
  }

  private Sentence latency(Reading reading, Candidate design) {
    boolean hasInterval = Figures.hasInterval(reading.figure());
    return measured(
        reading,
        reading.text(),
        hasInterval ? reading.figure().shortInterval() : "",
        reading.isPooled() ? "pooled" : "",
        design.is(reading.cell()) ? "" : "at min ISR " + reading.cell().minInSync(),
        hasInterval || !reading.hasValue() ? "" : "no interval");
  }

  private Sentence modelled(Modelled model, Percentile percentile) {
    noteSetting(model.setting(), "model");
    String label = "modelled from " + runs.letter(model.source()) + ", " + model.error(percentile);
    return new Sentence().tag(model.text(percentile), "modelled").label(label, label);
  }

  private Sentence stall(Reading median) {
    String trials = Words.trials(median.figure().forks());
    return median.isThin()
        ? measured(median, median.text(), "", "only " + trials)
        : measured(median, median.text(), "median of " + trials);
  }

  private static Sentence theory(String text) {
    return new Sentence().tag(text, "theory").label("theory", "theory");
  }

  private Optional<Sentence> crashes(Candidate design) {
    return evidence
        .crashes
        .of(design)
        .map(one -> measured(one, Integer.toString(one.count()), ""))
        .or(
            () ->
                new FailureRules(evidence, design)
                    .theory()
                    .map(one -> theory(Integer.toString(one.writesResume()))));
  }

  private Optional<Sentence> copies(Candidate design) {
    return new FailureRules(evidence, design)
        .theory()
        .map(one -> design.usesInSyncSet() ? design.cell().replicas() : one.permanentLoss() + 1)
        .map(count -> theory(count.toString()));
  }

  private Optional<Sentence> diskLosses(Candidate design) {
    Optional<Reading> measured = evidence.diskLosses.of(design);
    if (measured.isEmpty()) {
      return new FailureRules(evidence, design)
          .theory()
          .map(one -> theory(Integer.toString(one.permanentLoss())));
    }
    Reading count = measured.get();
    boolean staysOffline = FailureRules.staysOffline(count);
    return Optional.of(
        measured(
            count,
            Integer.toString(count.count()),
            "",
            staysOffline ? "service did not return" : "",
            FailureRules.lostAtRestart(count)
                .map(one -> lostText(one) + " at restart")
                .orElse("")));
  }

  private Optional<Sentence> zone(Candidate design) {
    Optional<Reading> worst = evidence.zoneLosses.of(design);
    Optional<Reading> lost = worst.flatMap(FailureRules::lostRecords);
    if (lost.isEmpty()) {
      return new FailureRules(evidence, design)
          .survivesZoneInTheory()
          .map(survives -> theory(survives ? "survives" : "writes stop"));
    }
    Reading longest = worst.orElseThrow();
    String trials = Words.trials(longest.figure().forks());
    if (lost.get().count() > 0) {
      return Optional.of(measured(lost.get(), lostText(lost.get()), trials));
    }
    return Optional.of(
        longest.figure().atLeast()
            ? measured(longest, "writes stopped", trials)
            : measured(lost.get(), "survived", trials));
  }

  private Optional<Sentence> power(Candidate design, DurabilityEvent wanted) {
    FailureRules rules = new FailureRules(evidence, design);
    DurabilityEvent event = rules.event(wanted);
    Optional<Reading> found = evidence.powerLosses(event).of(design);
    if (found.isEmpty()) {
      return Optional.of(theory(rules.mayLose(event) ? "can lose records" : "loses nothing"))
          .filter(unused -> rules.hasTheory(event));
    }
    Reading lost = found.get();
    String trials = FailureRules.trials(lost, event).orElse("");
    if (lost.count() > 0) {
      return Optional.of(measured(lost, lostText(lost), trials));
    }
    return Optional.of(
        measured(
            lost,
            "lost nothing",
            trials,
            FailureRules.waited(lost, event) ? "waited for the leader" : "",
            FailureRules.isUnread(lost, event) ? "not all read back" : "",
            rules.erasedNothing(lost, event) ? "nothing was erased" : "",
            rules.mayLose(event) ? "can lose in theory" : ""));
  }

  private static String lostText(Reading lost) {
    return "lost " + Figures.count(lost.count(), "record", "records");
  }
}
