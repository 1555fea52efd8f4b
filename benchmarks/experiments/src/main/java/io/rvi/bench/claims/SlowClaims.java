package io.rvi.bench.claims;

import io.rvi.bench.analysis.CellFilter;
import io.rvi.bench.analysis.LoadFigures;
import io.rvi.bench.analysis.SlowRow;
import io.rvi.bench.figure.Claims.Claim;
import io.rvi.bench.figure.Claims.Status;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.SlowFinding;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Replication;
import io.rvi.bench.plan.Rules;
import io.rvi.bench.plan.SlowLevel;
import io.rvi.bench.plan.SlowPlan;
import io.rvi.bench.stats.IntervalKind;
import io.rvi.spi.SettingType;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Judges claims C19 to C21 from the slow-follower trials. */
final class SlowClaims {
  private static final List<String> DATA = List.of("derived/slow.csv", "derived/slow-trials.csv");

  /**
   * The minimum number of repetitions for a verdict on a latency claim. With fewer, the claim is
   * inconclusive.
   */
  private static final int TRIALS_MIN = 3;

  /** The minimum number of different delays needed to show that latency depends on the delay. */
  private static final int DELAYS_MIN = 2;

  /**
   * The expected increase in ISR's median latency, as a multiple of the added round-trip time. The
   * multiple is 1, or up to 1.5 if a record has to wait for a fetch in flight. Each bound has a
   * tolerance of 0.1.
   */
  private static final Bounds WHOLE = new Bounds(0.9, 1.6);

  /**
   * An increase in median latency within these bounds shows that appends wait for the slow
   * followers.
   */
  private static final Bounds WAITS = new Bounds(0.5, Double.POSITIVE_INFINITY);

  /**
   * An increase in median latency within these bounds shows that appends do not wait for the slow
   * followers. Appends may still slow down a little, because a follower that used to be fast is now
   * slow.
   */
  private static final Bounds PROCEEDS = new Bounds(Double.NEGATIVE_INFINITY, WAITS.low());

  /**
   * An increase in median latency within these bounds means that appends are not measurably slower.
   */
  private static final Bounds HIDDEN = new Bounds(Double.NEGATIVE_INFINITY, 0.05);

  /**
   * A delay is used only if its added round-trip time is at least this many times the median
   * latency. The median of a steady load varies by a quarter of its value, and a majority
   * protocol's median changes about as much when its faster follower is delayed. If the added round
   * trip is five medians, that noise is 0.05 of it, which is the upper bound of {@link #HIDDEN}.
   * With a shorter delay, noise alone could exceed that bound.
   */
  private static final int MEDIANS_MIN = 5;

  /** How long the trials must run without an eviction to confirm C20, in seconds. */
  private static final double NEVER_S = 600;

  /**
   * C20 needs delays near half of the lag limit. A delay qualifies if its added round-trip time is
   * at least this fraction of the limit.
   */
  private static final double NEAR_HALF = 0.4;

  private static final double NS_PER_MS = 1e6;

  private final Plan plan;
  private final @Nullable SlowPlan slow;
  private final List<SlowRow> rows;
  private final List<SlowFinding> findings;

  SlowClaims(Plan plan, Findings findings) {
    this.plan = plan;
    this.slow = plan.slow();
    this.rows = SlowRow.of(plan, findings);
    this.findings = findings.slow();
  }

  List<Claim> judge() {
    return List.of(slope(), neverEvicted(), twoSlowOfFive());
  }

  /**
   * Returns the rows that have a link delay and match the predicate, for the cells of one protocol
   * and replica count.
   */
  private List<SlowRow> delays(boolean inSync, int replicas, Predicate<SlowRow> which) {
    List<String> names =
        slow == null
            ? List.of()
            : slow.cells().stream()
                .filter(cell -> cell.replicas() == replicas)
                .filter(cell -> (Replication.of(cell) == Replication.IN_SYNC_SET) == inSync)
                .map(Cell::name)
                .toList();
    return rows.stream()
        .filter(row -> row.level().kind() == SlowLevel.Kind.DELAY && row.trials() > 0)
        .filter(row -> names.contains(row.cell()))
        .filter(which)
        .toList();
  }

  /**
   * Inclusive bounds on the increase in median latency, as a multiple of the added round-trip time.
   */
  private record Bounds(double low, double high) {}

  /** Accepts rows with this many slow followers and a delay that stands out from the noise. */
  private static Predicate<SlowRow> slowFollowers(int followers) {
    return row -> {
      Double beforeMs = row.p50Before().value();
      return row.level().followers() == followers
          && beforeMs != null
          && row.addedRoundTripMs() >= MEDIANS_MIN * beforeMs;
    };
  }

  /**
   * Returns the increase in median latency in each repetition, as a multiple of the added
   * round-trip time.
   */
  private double[] added(SlowRow row) {
    return findings.stream()
        .filter(found -> found.cell().equals(row.cell()))
        .flatMap(found -> found.levels().stream())
        .filter(level -> level.level().equals(row.level()) && level.voidBecause() == null)
        .flatMapToDouble(SlowClaims::addedMs)
        .map(ms -> ms / row.addedRoundTripMs())
        .toArray();
  }

  /**
   * Returns the increase in median latency in milliseconds. Returns an empty stream if the median
   * before or during the delay is unknown because too many appends were not acknowledged.
   */
  private static DoubleStream addedMs(SlowFinding.Level level) {
    Long before = level.before().p50Ns();
    Long settled = level.settled().p50Ns();
    return before == null || settled == null
        ? DoubleStream.empty()
        : DoubleStream.of((settled - before) / NS_PER_MS);
  }

  /**
   * Returns the median over the repetitions, with its confidence interval. If there are too few
   * repetitions for an interval, their range is used instead.
   */
  private Figure median(double[] added) {
    Figure median = LoadFigures.medianOf(added, plan.seed(), "x");
    return median.value() == null || median.low() != null
        ? median
        : new Figure(
                median.value(),
                "x",
                Arrays.stream(added).min().orElseThrow(),
                Arrays.stream(added).max().orElseThrow(),
                false,
                added.length,
                "")
            .withIntervalKind(IntervalKind.RANGE);
  }

  /** Judges each delay separately, because a long delay would dominate a combined figure. */
  private Status judge(List<SlowRow> rows, Bounds bounds) {
    return Verdicts.ofAll(rows.stream().map(row -> judge(row, bounds)).toList());
  }

  private Status judge(SlowRow row, Bounds bounds) {
    if (!row.p50Before().marks().isEmpty() || !row.p50Settled().marks().isEmpty()) {
      return Status.INCONCLUSIVE;
    }
    double[] added = added(row);
    Figure median = median(added);
    Double low = median.low();
    Double high = median.high();
    if (added.length < Math.max(TRIALS_MIN, row.trials()) || low == null || high == null) {
      return Status.INCONCLUSIVE;
    }
    return Verdicts.within(low, high, bounds.low(), bounds.high());
  }

  private static int trials(List<SlowRow> rows) {
    return rows.stream().mapToInt(SlowRow::trials).sum();
  }

  private String words(List<SlowRow> rows) {
    return rows.stream().map(this::words).collect(Collectors.joining("; "));
  }

  private String words(SlowRow row) {
    Figure added = median(added(row));
    return String.format(
        Locale.ROOT,
        "%s %s: p50 %s, then %s, %s of the added round trip%s, %d evictions",
        row.cell(),
        row.level().label(),
        row.p50Before().text(),
        row.p50Settled().text(),
        added.text(),
        added.low() == null
            ? ""
            : " ("
                + added
                    .intervalKind()
                    .brief(String.format(Locale.ROOT, "%.3f to %.3f", added.low(), added.high()))
                + ")",
        row.evictions());
  }

  private Claim slope() {
    String id = "C19";
    String claim =
        "with three replicas, a slow in-sync follower adds its delay to ISR's median"
            + " but not to a majority's";
    // The leader stops waiting for an evicted follower, so rows with evictions are left out.
    List<SlowRow> set = delays(true, 3, slowFollowers(1).and(row -> row.evictions() == 0));
    List<SlowRow> majority = delays(false, 3, slowFollowers(1));
    if (set.size() < DELAYS_MIN || majority.size() < DELAYS_MIN) {
      return Verdicts.notRun(
          id,
          claim,
          "fewer than two delays of one follower of three, each with a round trip of five medians"
              + " or more, for each backend");
    }
    Claim bySize =
        new Claim(
            id,
            claim,
            Verdicts.ofAll(List.of(judge(set, WHOLE), judge(majority, HIDDEN))),
            "at every delay, ISR's median grows by 1 to 1.5 added round trips, as a record"
                + " may wait for a fetch in flight, and the majority's by less than 0.05",
            words(set) + "; " + words(majority),
            trials(set) + trials(majority),
            DATA);
    return Verdicts.withDirection(
        plan,
        bySize,
        Verdicts.ofAll(List.of(judge(set, WAITS), judge(majority, PROCEEDS))),
        "only ISR's median grows by more than half of the added round trip");
  }

  private long lagLimitMs() {
    return CellFilter.cells(plan)
        .filter(
            cell ->
                Rules.of(plan).readsNativeLagLimit()
                    && Replication.of(cell) == Replication.IN_SYNC_SET)
        .flatMap(
            cell ->
                Stream.of("replica.lag.time.max", "zookeeper.session.timeout")
                    .map(key -> cell.settings().getOrDefault(key, "0ms")))
        .mapToLong(text -> SettingType.DURATION.parse(text).toMillis())
        .filter(ms -> ms > 0)
        .findFirst()
        .orElse(findings.stream().mapToLong(SlowFinding::detectionMs).min().orElse(0));
  }

  private Claim neverEvicted() {
    String id = "C20";
    String claim = "a slow follower that stays within the lag limit is never evicted";
    // The leader may need two round trips to see that a follower has caught up, so both must fit
    // within the lag limit.
    List<SlowRow> within = delays(true, 3, row -> 2 * row.addedRoundTripMs() <= lagLimitMs());
    if (within.isEmpty()) {
      return Verdicts.notRun(id, claim, "no delay within the lag limit");
    }
    double seconds =
        within.stream()
            .filter(row -> row.addedRoundTripMs() >= NEAR_HALF * lagLimitMs())
            .mapToDouble(SlowRow::watchedS)
            .sum();
    int evictions = within.stream().mapToInt(SlowRow::evictions).sum();
    return new Claim(
        id,
        claim,
        evictions > 0
            ? Status.REFUTED
            : seconds >= NEVER_S ? Status.CONFIRMED : Status.INCONCLUSIVE,
        "no replica leaves the in-sync set in ten minutes with a follower slower by about half of"
            + " the lag limit",
        String.format(
            Locale.ROOT,
            "%d evictions; %.0f s of %.0f s with a follower slower by %.0f to %.0f ms; %s",
            evictions,
            seconds,
            NEVER_S,
            NEAR_HALF * lagLimitMs(),
            lagLimitMs() / 2.0,
            words(within)),
        trials(within),
        DATA);
  }

  private Claim twoSlowOfFive() {
    String id = "C21";
    String claim =
        "with five replicas, a majority hides two slow followers but not three; ISR"
            + " hides none";
    List<SlowRow> set = delays(true, 5, slowFollowers(1).and(row -> row.evictions() == 0));
    List<SlowRow> one = delays(false, 5, slowFollowers(1));
    List<SlowRow> two = delays(false, 5, slowFollowers(2));
    List<SlowRow> three = delays(false, 5, slowFollowers(3));
    if (Stream.of(set, one, two, three).anyMatch(List::isEmpty)) {
      return Verdicts.notRun(
          id,
          claim,
          "one, two and three slow followers of five not all tried with a round trip of five"
              + " medians or more");
    }
    List<SlowRow> all = Stream.of(set, one, two, three).flatMap(List::stream).toList();
    Claim bySize =
        new Claim(
            id,
            claim,
            Verdicts.ofAll(
                List.of(
                    judge(set, WAITS),
                    judge(one, HIDDEN),
                    judge(two, HIDDEN),
                    judge(three, WAITS))),
            "at every delay the median gets longer by more than 0.5 added round trips for the in-sync"
                + " set from one slow follower on, and for the majority by less than 0.05 with two and"
                + " more than 0.5 with three",
            words(all),
            trials(all),
            DATA);
    List<Status> parts =
        List.of(judge(set, WAITS), judge(one, PROCEEDS), judge(two, PROCEEDS), judge(three, WAITS));
    return Verdicts.withDirection(
        plan,
        bySize,
        Verdicts.ofAll(parts),
        "half a round trip or more is added from one slow follower for ISR, three for a majority");
  }
}
