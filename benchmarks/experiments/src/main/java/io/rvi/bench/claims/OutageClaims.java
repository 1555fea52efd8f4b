package io.rvi.bench.claims;

import io.rvi.bench.analysis.RunData;
import io.rvi.bench.analysis.TrialMeans;
import io.rvi.bench.experiment.outage.OutageRow;
import io.rvi.bench.figure.Claims.Claim;
import io.rvi.bench.figure.Claims.Status;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.OutageFinding;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.OutageEvent;
import io.rvi.bench.plan.OutagePlan;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Replication;
import io.rvi.bench.plan.Rules;
import io.rvi.bench.report.ParityRow;
import io.rvi.bench.stats.Bootstrap;
import io.rvi.bench.stats.Interval;
import io.rvi.spi.CommonSettings;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Judges claims C33 to C38 from the outage trials. */
public final class OutageClaims {
  private static final List<String> DATA =
      List.of("derived/outages.csv", "derived/outage-trials.csv");

  /** The replica count to which the failover claims apply. */
  private static final int REPLICAS = 3;

  /** The fewest trials that can decide a claim about durations. */
  private static final int TRIALS_MIN = 10;

  /** The longest failover that the claims allow, as a multiple of the failure detection time. */
  private static final double FAILOVER_DETECTIONS = 2;

  /** The longest median outage that C36 allows for a graceful leader shutdown. */
  private static final double ORDERLY_MS = 100;

  private static final double NS_PER_MS = 1e6;

  private final Plan plan;
  private final Findings findings;
  private final List<OutageRow> rows;
  private final boolean detectsUnequally;

  /** Reads the outage trials of a run. */
  public OutageClaims(RunData run) {
    this.plan = run.plan();
    this.findings = run.findings();
    this.detectsUnequally =
        ParityRow.isAllowedToDiffer(run, CommonSettings.FAILURE_DETECTION.key());
    this.rows = run.rows(OutageRow.class, OutageRow::of);
  }

  /** Returns the verdicts on the outage claims. */
  public List<Claim> judge() {
    return List.of(
        ofDetection(failover()),
        ofDetection(equalDetection()),
        ofDetection(followerCrash()),
        orderlyStop(),
        controllerToo(),
        withoutQuorum());
  }

  /**
   * Returns the claim, or marks it as not run if the backends' failure detection times differ. Use
   * it for claims whose limits are multiples of the detection time.
   */
  private Claim ofDetection(Claim claim) {
    return !detectsUnequally
        ? claim
        : Verdicts.notRun(
            claim.id(), claim.claim(), "the backends detect failures in unequal times");
  }

  /**
   * Returns the matching cells. Backends whose detection time cannot be set are left out, because
   * their outages are not comparable.
   */
  private List<Cell> cells(Predicate<Cell> which) {
    return plan.outages() == null
        ? List.of()
        : plan.outages().cells().stream()
            .map(OutagePlan.Scope::cell)
            .distinct()
            .filter(cell -> !cell.has(Cell.Trait.FIXED_DETECTION))
            .filter(which)
            .toList();
  }

  private static boolean isInSync(Cell cell) {
    return Replication.of(cell) == Replication.IN_SYNC_SET;
  }

  /**
   * Returns a protocol's row for this event with three replicas, or null if no such row has enough
   * trials.
   */
  private @Nullable OutageRow row(boolean inSync, OutageEvent event) {
    return cells(cell -> cell.replicas() == REPLICAS && isInSync(cell) == inSync).stream()
        .flatMap(
            cell ->
                rows.stream().filter(row -> row.cell().equals(cell.name()) && row.event() == event))
        .filter(row -> row.trials() >= TRIALS_MIN && row.outage().value() != null)
        .findFirst()
        .orElse(null);
  }

  private Claim failover() {
    return ofBoth(
        "C33",
        "after a leader crash, writes resume within the detection time plus an election",
        OutageEvent.LEADER_KILL,
        "the median outage, with its interval, at most twice the failure detection",
        row -> within(row.detections(), 0, FAILOVER_DETECTIONS));
  }

  /** Judges a claim about the median outage of both protocols after one event type. */
  private Claim ofBoth(
      String id,
      String claim,
      OutageEvent event,
      String expected,
      Function<OutageRow, Status> judge) {
    List<String> seen = new ArrayList<>();
    Status status = Status.CONFIRMED;
    int trials = 0;
    for (boolean inSync : new boolean[] {true, false}) {
      OutageRow row = row(inSync, event);
      if (row == null) {
        return Verdicts.notRun(
            id, claim, "fewer than " + TRIALS_MIN + " of " + event.label() + " for each backend");
      }
      status = Verdicts.ofAll(List.of(status, judge.apply(row)));
      trials += row.trials();
      seen.add(words(row));
    }
    return new Claim(id, claim, status, expected, String.join("; ", seen), trials, DATA);
  }

  /** Judges whether a figure's whole interval lies within the bounds. */
  private static Status within(Figure figure, double min, double max) {
    double value = Objects.requireNonNull(figure.value());
    double low = Objects.requireNonNullElse(figure.low(), value);
    double high = Objects.requireNonNullElse(figure.high(), value);
    return Verdicts.within(low, figure.atLeast() ? Double.POSITIVE_INFINITY : high, min, max);
  }

  private static String words(OutageRow row) {
    return String.format(
        Locale.ROOT,
        "%s %s: median %s, %s of detection, longest %s, %d of %d above 3 detections",
        row.cell(),
        row.event().label(),
        row.outage().text(),
        row.detections().text(),
        row.longest().text(),
        row.longOnes(),
        row.trials());
  }

  private static String words(String statistic, Interval ratio) {
    return String.format(
        Locale.ROOT,
        "ratio of %s %.2f, 95 %% %.2f to %.2f",
        statistic,
        ratio.estimate(),
        ratio.low(),
        ratio.high());
  }

  private Claim equalDetection() {
    String id = "C34";
    boolean hasControllers = !cells(cell -> cell.has(Cell.Trait.CONTROLLERS)).isEmpty();
    String claim =
        "with equal detection times, failover differs only by ISR's controller and"
            + (hasControllers ? " metadata" : " ZooKeeper")
            + " writes";
    if (!cells(cell -> cell.has(Cell.Trait.NOTICES_KILLS)).isEmpty()) {
      return Verdicts.notRun(id, claim, "a backend notices a kill without its detection timer");
    }
    double[][] inSync = killsMs(true, trial -> true);
    double[][] majority = killsMs(false, trial -> true);
    if (trials(inSync) < TRIALS_MIN || trials(majority) < TRIALS_MIN) {
      return Verdicts.notRun(id, claim, "fewer than " + TRIALS_MIN + " kills for each backend");
    }
    // Compare means, because the backends' detection times are configured to have equal means, but
    // their distributions differ in skew. Older bundles are still judged by their medians.
    boolean byMeans = Rules.of(plan).recordsTimers();
    Interval ratio =
        byMeans
            ? TrialMeans.of(plan).ratio(inSync, majority)
            : new Bootstrap(plan.seed()).ratioOfTrials(inSync, majority);
    Claim bySize =
        new Claim(
            id,
            claim,
            Verdicts.within(ratio.low(), ratio.high(), 1, 3),
            "outage of the in-sync set 1 to 3 times that of the majority",
            words(byMeans ? "means" : "medians", ratio),
            trials(inSync) + trials(majority),
            DATA);
    Status longer = Verdicts.within(ratio.low(), ratio.high(), 1, Double.POSITIVE_INFINITY);
    return Verdicts.withDirection(plan, bySize, longer, "ISR's outage is not the shorter one");
  }

  /**
   * The outages after leader kills for one protocol with three replicas, in milliseconds, grouped
   * by cluster. If an outage never ended, the time for which it was observed is used.
   */
  private double[][] killsMs(boolean inSync, Predicate<OutageFinding.Trial> which) {
    List<String> names =
        cells(cell -> cell.replicas() == REPLICAS && isInSync(cell) == inSync).stream()
            .map(Cell::name)
            .limit(1)
            .toList();
    return findings.outages().stream()
        .filter(finding -> names.contains(finding.cell()))
        .map(
            finding ->
                finding.trials().stream()
                    .filter(trial -> trial.event() == OutageEvent.LEADER_KILL)
                    .filter(which)
                    .map(OutageFinding.Trial::gap)
                    .filter(Objects::nonNull)
                    .mapToDouble(gap -> gap.lengthNs() / NS_PER_MS)
                    .toArray())
        .filter(lengths -> lengths.length > 0)
        .toArray(double[][]::new);
  }

  private static int trials(double[][] clusters) {
    return Arrays.stream(clusters).mapToInt(cluster -> cluster.length).sum();
  }

  private Claim followerCrash() {
    String id = "C35";
    String claim = "a follower crash stalls ISR but not a majority";
    OutageRow set = row(true, OutageEvent.FOLLOWER_KILL);
    OutageRow majority = row(false, OutageEvent.FOLLOWER_KILL);
    OutageRow control = row(false, OutageEvent.NONE);
    if (set == null || majority == null) {
      return Verdicts.notRun(id, claim, "fewer than " + TRIALS_MIN + " kills for each backend");
    }
    if (control == null) {
      return Verdicts.notRun(id, claim, "fewer than " + TRIALS_MIN + " trials without a fault");
    }
    double stall = Objects.requireNonNull(set.detections().value());
    Status ofSet = stall >= 0.5 && stall <= FAILOVER_DETECTIONS ? Status.CONFIRMED : Status.REFUTED;
    double bound = 2 * Objects.requireNonNull(control.longest().value());
    Claim bySize =
        new Claim(
            id,
            claim,
            Verdicts.ofAll(List.of(ofSet, within(majority.outage(), 0, bound))),
            "the set stalls for half to twice the detection; the majority's median gap is at most twice"
                + " the longest gap without any event",
            words(set)
                + "; "
                + words(majority)
                + "; without event: longest "
                + control.longest().text(),
            set.trials() + majority.trials(),
            DATA);
    // To count as a stall, ISR's gap between acknowledgements must be at least twice the majority
    // backend's gap, and twice ISR's own gap without a fault.
    double twice =
        2
            * Stream.of(majority, Objects.requireNonNullElse(row(true, OutageEvent.NONE), control))
                .map(OutageRow::outage)
                .mapToDouble(
                    gap -> Objects.requireNonNull(gap.high() == null ? gap.value() : gap.high()))
                .max()
                .orElseThrow();
    Status stalls = within(set.outage(), twice, Double.POSITIVE_INFINITY);
    return Verdicts.withDirection(
        plan,
        bySize,
        Verdicts.ofAll(List.of(stalls, within(majority.detections(), 0, 0.5))),
        "ISR's median gap is at least twice its usual one and twice the majority's, which is"
            + " at most half of the detection time");
  }

  private Claim orderlyStop() {
    Claim bySize =
        ofBoth(
            "C36",
            "a graceful leader shutdown stalls writes for milliseconds, not for a detection time",
            OutageEvent.LEADER_STOP,
            "median outage below 100 ms for both",
            row -> within(row.outage(), 0, ORDERLY_MS));
    if (bySize.status() == Status.NOT_RUN) {
      return bySize;
    }
    List<Status> shorter =
        Stream.of(true, false)
            .map(inSync -> Objects.requireNonNull(row(inSync, OutageEvent.LEADER_STOP)))
            .map(row -> within(row.detections(), 0, 1))
            .toList();
    return Verdicts.withDirection(
        plan, bySize, Verdicts.ofAll(shorter), "median outage below the detection time for both");
  }

  private Claim controllerToo() {
    String id = "C37";
    String claim = "ISR failover takes longer when the crashed leader was also the controller";
    double[][] both = killsMs(true, trial -> ended(trial) && trial.victimControlled());
    double[][] apart = killsMs(true, trial -> ended(trial) && !trial.victimControlled());
    if (both.length == 0 || apart.length == 0) {
      return Verdicts.notRun(id, claim, "no kills of both kinds");
    }
    Interval ratio = new Bootstrap(plan.seed()).ratioOfTrials(both, apart);
    boolean areFew = Math.min(trials(both), trials(apart)) < TRIALS_MIN;
    return new Claim(
        id,
        claim,
        areFew || (ratio.low() <= 1 && ratio.high() >= 1)
            ? Status.INCONCLUSIVE
            : ratio.low() > 1 ? Status.CONFIRMED : Status.REFUTED,
        "the outage is longer where the leader was the controller too",
        words("medians", ratio)
            + ", "
            + trials(both)
            + " kills with and "
            + trials(apart)
            + " without",
        trials(both) + trials(apart),
        DATA);
  }

  private Claim withoutQuorum() {
    String id = "C38";
    String claim =
        "without a ZooKeeper quorum, ISR keeps writing until its membership must"
            + " change; a majority is unaffected";
    ClaimTally goesOn = new ClaimTally(Replication.IN_SYNC_SET);
    ClaimTally stops = new ClaimTally(Replication.IN_SYNC_SET);
    List<String> names = cells(OutageClaims::isInSync).stream().map(Cell::name).toList();
    for (OutageFinding finding : findings.outages()) {
      for (OutageFinding.Trial trial : finding.trials()) {
        OutageFinding.Gap gap = trial.gap();
        if (gap == null || !names.contains(finding.cell())) {
          continue;
        }
        if (trial.event() == OutageEvent.ZOOKEEPER_QUORUM_LOST) {
          boolean isShort = gap.lengthNs() < finding.detectionMs() * NS_PER_MS;
          goesOn.add(Replication.IN_SYNC_SET, isShort);
        } else if (trial.event() == OutageEvent.QUORUM_AND_FOLLOWER_LOST) {
          stops.add(Replication.IN_SYNC_SET, !gap.ended());
        }
      }
    }
    if (goesOn.trials() == 0 || stops.trials() == 0) {
      return Verdicts.notRun(
          id,
          claim,
          "no trial of "
              + OutageEvent.ZOOKEEPER_QUORUM_LOST.label()
              + ", or none of "
              + OutageEvent.QUORUM_AND_FOLLOWER_LOST.label());
    }
    return new Claim(
        id,
        claim,
        Verdicts.ofAll(List.of(goesOn.status(), stops.status())),
        "without the quorum no gap as long as the failure detection; with a follower killed too no"
            + " append until the quorum is back. A majority has no ZooKeeper",
        "goes on: " + goesOn.words() + "; stops with a follower killed: " + stops.words(),
        goesOn.trials() + stops.trials(),
        DATA);
  }

  private static boolean ended(OutageFinding.Trial trial) {
    OutageFinding.Gap gap = trial.gap();
    return gap != null && gap.ended();
  }
}
