package io.rvi.bench.report;

import io.rvi.api.Flush;
import io.rvi.bench.analysis.CrashCounts;
import io.rvi.bench.analysis.Figures;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.plan.DurabilityEvent;
import io.rvi.bench.plan.OutageEvent;
import io.rvi.bench.plan.Scenarios;
import io.rvi.bench.report.Metric.Kind;
import io.rvi.bench.stats.Mark;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The table of all metrics that a summary, warning or chart shows, in display order. To show
 * another metric, add a row. A caveat must be true whatever the measured result is, so no caveat
 * may name the cause of a result.
 */
public final class Metrics {
  /** The definition of a stall in the experiment {@code deployment}. */
  public static final String ZONE_STALLS =
      "When a zone or a node in it fails, a partition's stall is the longest wait of any of its appends. If the first append after the failure stalls, its wait counts from the failure.";

  private static final String ZONE_STALL =
      "A partition's stall is the longest wait of its appends.";

  /**
   * The experiments that explain a missed rate through {@link MissedLoads}. In any other, such a
   * load has no figure that could carry a footnote. A problem of the latency experiment's base rate
   * names no experiment.
   */
  static final Set<String> WITH_MISSED_LOADS = Set.of("", "latency", "distance", "deployment");

  private static final Set<String> WITH_ROUND_TRIP =
      Set.of("latency", "floor", "ratio", "cost", "deployment", "jmh");

  private static final String MEDIAN = "latency/append.response.p50";
  private static final String HIGH_RATE = "latency/high-rate.append.response.p";
  private static final String JMH_FAILURES = "jmh/FailuresTolerated.";
  private static final String JMH_LATENCY = "jmh/LatencyByReplicas.";
  private static final String LOST = "Acknowledged records were lost";
  private static final String STOPPED = "In at least one trial, writes did not resume";
  private static final String OFFLINE = "In at least one trial, the log stayed unavailable";
  private static final String POWER_LOSSES =
      "Power losses were simulated; their sizes rank no design, and a zero proves none safe.";
  private static final String STALLS =
      "A stall is the longest gap between acknowledgements. Most stalls depend on the failure detection time, which is a setting.";
  private static final String PLANNED_STOPS =
      "A planned stop waits for no timer, so its stall mostly reflects the implementation.";
  private static final String ALONE = "Baseline: ";
  private static final String RULES = ALONE + "waiting for all, relative to a majority";
  private static final String BASELINES =
      "A baseline runs only a backend's acknowledgement rule, on bare sockets and files.";
  private static final String JITTER =
      "The simulated round trips have lognormal jitter, which sets the cost of waiting for all.";
  private static final String RAISED = ", raised limits on requests in flight";
  private static final String RAISED_LIMITS =
      "Raised limits allow 8 messages in flight per follower, and up to 1,024 from the client.";

  /** A shorter link delay adds less than the proxy that injects it, and that counts the bytes. */
  private static final double COUNTING_DELAY_MS = 0.1;

  private static final Set<String> PERCENTILES =
      Set.of("50", "75", "90", "95", "98", "99", "99.9", "99.99");

  static final List<Metric> ALL = new Metrics().table();

  private final List<Metric> rows = new ArrayList<>();

  private Metrics() {}

  /**
   * Returns a figure's position in a summary, for ranking. Figures that no summary shows come last.
   */
  public static int rank(FigureId id) {
    String key = Readings.key(id);
    return (int)
        ALL.stream()
            .takeWhile(
                one ->
                    !one.isInSummary
                        || one.ids.stream().noneMatch(form -> form.matcher(key).matches()))
            .count();
  }

  /** Returns a figure's name in a summary, or an empty string if no summary shows it. */
  public static String name(FigureId id) {
    int rank = rank(id);
    return rank < ALL.size() ? ALL.get(rank).name : "";
  }

  /** Whether a figure is of the benchmark that counts failures, whose times are a by-product. */
  static boolean isOfCountingBenchmark(FigureId id) {
    return Readings.key(id).startsWith(JMH_FAILURES);
  }

  /** Whether the key {@code roundTrip} applies to the trials behind a figure. */
  static boolean takesRoundTrip(FigureId id) {
    return WITH_ROUND_TRIP.contains(id.experiment()) && !isOfCountingBenchmark(id);
  }

  /** Whether a figure's experiment delays links in its own way, which its row states. */
  static boolean hasOwnDelays(FigureId id) {
    return Set.of("distance", "slow").contains(id.experiment());
  }

  static boolean isOfZones(FigureId id) {
    return id.experiment().equals("deployment");
  }

  private Metric row(String name, String... ids) {
    Metric metric = new Metric(name, ids);
    rows.add(metric);
    return metric;
  }

  private List<Metric> table() {
    bytes(one -> one.run().linkDelayMs() < COUNTING_DELAY_MS, UnaryOperator.identity());
    failuresSurvived();
    recordsAfterFailures();
    Stream.of(DurabilityEvent.values()).forEach(this::powerLoss);
    Stream.of(OutageEvent.values()).forEach(this::stall);
    zoneFailure("zone-loss", "a zone loss", ChartKind.DEPLOYMENT_ZONE_LOSS);
    zoneFailure("node-kill", "a node crash", ChartKind.DEPLOYMENT_NODE_KILL);
    latency();
    deployment();
    distance("", "");
    distance("-matched", RAISED);
    throughput();
    rates();
    bytes(one -> one.run().linkDelayMs() >= COUNTING_DELAY_MS, Metric::detail);
    detection();
    existingClusters();
    otherBenchmarks();
    rateReached("");
    rateReached("high-rate.");
    return List.copyOf(rows);
  }

  /** The bytes come first if the links were delayed only in order to count them. */
  private void bytes(Predicate<Reading> isShown, UnaryOperator<Metric> place) {
    place
        .apply(row("Bytes sent between nodes per payload byte", "cost/sent.measured"))
        .count()
        .summary()
        .onlyIf(isShown.and(one -> one.design().replicas() > 1));
    place
        .apply(row("Bytes stored per payload byte", "cost/stored.measured"))
        .count()
        .summary()
        .onlyIf(isShown.and(one -> one.sibling("cost/sent.measured").isPresent()));
  }

  private void rateReached(String level) {
    String median = level + "append.response.p50";
    row("Rate reached", "latency/" + level + "append.achieved")
        .unit("records/s")
        .underLoad()
        .summary(Kind.RATE_REACHED)
        .everySize()
        .onlyIf(
            one ->
                one.run().designs().stream()
                    .anyMatch(design -> one.run().missedRate(design, "latency", median)));
  }

  private void failuresSurvived() {
    survived("Crashes survived", "writes-resume", JMH_FAILURES + "writesResumeAfter")
        .summary(Kind.CRASHES)
        .everySize()
        .chart(ChartKind.TOLERANCE)
        .absentIf(row -> row.faults().writesResume().undecided(), CrashCounts.UNDECIDED)
        .caveat("Crashes are survived if writes resume without the crashed replicas.");
    survived("Crashes survived with ZooKeeper on the same machines", "colocated.writes-resume")
        .chart(ChartKind.TOLERANCE);
    survived("Disk losses survived, worst case", "permanent-loss", JMH_FAILURES + "permanentLoss")
        .summary(Kind.DISK_LOSSES)
        .everySize()
        .absentIf(row -> row.faults().permanentLoss().undecided(), CrashCounts.UNDECIDED)
        .definition(
            "Surviving a disk loss means losing no record, although writes may stop; in the worst case, the fewest replicas allowed hold it.");
    survived(
            "Disk losses survived, all in sync",
            "permanent-loss-full",
            JMH_FAILURES + "permanentLossFull")
        .refinement();
  }

  private Metric survived(String name, String metric, String... underJmh) {
    String[] ids =
        Stream.concat(Stream.of("tolerance/" + metric + ".measured"), Stream.of(underJmh))
            .toArray(String[]::new);
    row(name + " (contrary to theory)", ids)
        .count()
        .beside(" instead of ", "tolerance/" + metric + ".theory")
        .warnIf(Reading::differsFromCompanion);
    return row(name, ids).count().summary();
  }

  private void recordsAfterFailures() {
    row(LOST + " in crashes", "tolerance/acked.lost")
        .beside(" of ", "tolerance/acked.checked")
        .lostRecords();
    row(LOST + " in machine failures", "tolerance/colocated.lost.measured")
        .beside(" of ", "tolerance/colocated.at-risk.measured")
        .lostRecords();
    row("Records were duplicated", "tolerance/acked.duplicated", "jmh/*.duplicated")
        .count()
        .warnIf(one -> one.value() > 0);
    diskLoss(
        "tolerance/permanent-loss",
        " after the worst case's disk losses",
        "stayed offline after all nodes crashed");
    diskLoss(
        "tolerance/permanent-loss-full",
        " after all disks but one were replaced",
        "stayed offline");
  }

  private void diskLoss(String id, String after, String remark) {
    row(LOST + after, id + ".lost").lostRecords();
    row(OFFLINE + after, id + ".served")
        .beside(" of ", id + ".restarts")
        // A log that lost records does not count as served even if it is available, so warn about
        // unavailability only if no records were lost.
        .warnIf(
            one ->
                one.differsFromCompanion()
                    && one.sibling(id + ".lost").map(Figures::value).orElse(0.0) == 0)
        .remark(remark, id + ".measured", one -> one.value() == 0)
        .withoutValues();
  }

  private void powerLoss(DurabilityEvent event) {
    String id = "durability/" + event.label();
    String caveat = "The size of a loss does not rank the designs, and a zero proves none safe.";
    row("Records lost", id + ".lost")
        .when(event)
        .count()
        .beside(" of ", id + ".acked")
        .summary()
        .everySize()
        .definition(event.takesPower() ? POWER_LOSSES : caveat);
    row("Trials that lost records", id + ".losing")
        .when(event)
        .count()
        .beside(" of ", id + ".trials")
        .chart(ChartKind.DATA_LOSS)
        .everySize()
        .caveat(caveat);
    row(LOST, id + ".lost").when(event).beside(" of ", id + ".acked").lostRecords();
    row(OFFLINE, id + ".served")
        .unreadRecords()
        .when(event)
        .beside(" of ", id + ".trials")
        .warnIf(Reading::differsFromCompanion)
        .remark("stayed offline", id + ".lost", one -> one.value() == 0)
        .withoutValues();
    row("Writes had to wait for a crashed replica", id + ".resumed.with-intact")
        .when(event)
        .beside(" of ", id + ".trials")
        .warnIf(one -> one.value() > 0)
        .remark("waited for a crashed replica", id + ".lost", one -> !one.differsFromCompanion())
        .withoutValues();
    row("Nothing was erased, so the trials do not show what happens", id + ".erasing")
        .when(event)
        .warnIf(one -> event.takesPower() && one.value() == 0 && one.design().flush() == Flush.NONE)
        .withoutValues();
  }

  private void stall(OutageEvent event) {
    String id = "outage/" + event.label();
    String name = ": " + Scenarios.describe(event);
    // If there are no outage trials, the stalls after the kills in crash trials are used instead.
    String[] medians =
        switch (event) {
          case NONE -> new String[] {id + ".p50", id, JMH_FAILURES + "healthyGap"};
          case LEADER_KILL -> new String[] {id + ".p50", id, JMH_FAILURES + "outage"};
          case FOLLOWER_KILL -> new String[] {id + ".p50", id, JMH_FAILURES + "followerOutage"};
          default -> new String[] {id + ".p50"};
        };
    boolean isOfZooKeeper =
        List.of(
                OutageEvent.ZOOKEEPER_SERVER_LOST,
                OutageEvent.ZOOKEEPER_QUORUM_LOST,
                OutageEvent.QUORUM_AND_FOLLOWER_LOST)
            .contains(event);
    String median = event == OutageEvent.NONE ? "Longest gap without a failure" : "Stall" + name;
    boolean isPlanned = event == OutageEvent.LEADER_STOP || event == OutageEvent.ROLLING_RESTART;
    row(median, medians)
        .summary(event == OutageEvent.NONE ? Kind.CONTROL : Kind.STALL)
        .definition(isPlanned ? PLANNED_STOPS : "")
        .ofFollowerIf(event == OutageEvent.FOLLOWER_KILL)
        .absentIf(row -> Objects.equals(row.faults().writesResume().measured(), 0), "writes stop");
    row(median, medians)
        .beside(", max ", id + ".max")
        .chart(isOfZooKeeper ? ChartKind.DEPENDENCY : ChartKind.OUTAGE)
        .caveat(STALLS);
    row("Mean stall" + name, id + ".mean")
        .beside(", timer ", id + ".timer")
        .chart(ChartKind.OUTAGE_OVERHEAD)
        .onlyIf(one -> one.companion().isPresent());
    row(STOPPED + " (" + Scenarios.describe(event) + ")", id + ".max")
        .warnIf(one -> one.figure().atLeast())
        .withoutValues();
  }

  private void zoneFailure(String event, String words, ChartKind topic) {
    String id = "deployment/" + event;
    row("Stall of partitions that lose their leader in " + words, id + ".led")
        .summary()
        .definition(ZONE_STALL)
        .chart(topic)
        .caveat(ZONE_STALLS);
    row("Stall of partitions that lose a follower in " + words, id + ".followed")
        .summary()
        .definition(ZONE_STALL)
        .chart(topic)
        .caveat(ZONE_STALLS);
    row("Longest stall of any trial", id + ".worst").chart(topic).caveat(ZONE_STALLS);
    row(STOPPED + " during " + words, id + ".worst")
        .warnIf(one -> one.figure().atLeast())
        .withoutValues();
  }

  private void latency() {
    Predicate<Reading> isUsual = one -> PERCENTILES.contains(one.level());
    Predicate<Reading> variesFsync =
        one -> Design.varies(one.run().designs(), design -> design.flush() == Flush.NONE);
    row("Median latency", MEDIAN, JMH_LATENCY + "p50")
        .underLoad()
        .summary(Kind.LATENCY)
        .everySize()
        .chart(ChartKind.LATENCY_BY_REPLICAS)
        .absentIf(row -> row.load().achievedPerSecond().value() != null, "rate missed")
        .caveat(
            "Each backend is one implementation, so a difference in latency reflects its code as well as its protocol.");
    // Show the baseline only if it ran over the same links as a measured design. The ratio to the
    // baseline exists only in that case. JMH baselines are always shown.
    Predicate<Reading> isComparable =
        one ->
            one.figure().id().experiment().equals("jmh")
                || one.sibling("floor/append.response.p50.ratio").isPresent();
    row(ALONE + "median", "floor/floor.response.p50", JMH_LATENCY + "floor.p50")
        .summary(Kind.BASELINE)
        .detail()
        .everySize()
        .onlyIf(isComparable);
    rules("", "ratio/p50.against-majority");
    relativeMedians();
    tails();
    chartOfDesigns();
    shares();
    row("Median latency", HIGH_RATE + "50").underLoad().summary(Kind.QUEUED_LATENCY);
    row("p99 latency", HIGH_RATE + "99")
        .underLoad()
        .summary(Kind.QUEUED_LATENCY)
        .limited(HIGH_RATE + "50");
    row("Baseline's median", "floor/floor.response.p50", JMH_LATENCY + "floor.p50")
        .chart(ChartKind.LATENCY_BY_REPLICAS)
        .caveat(BASELINES)
        .onlyIf(isComparable);
    row("Median latency", MEDIAN, JMH_LATENCY + "p50")
        .underLoad()
        .chart(ChartKind.LATENCY_OF_DESIGNS)
        .onlyIf(variesFsync);
    row("Median latency", HIGH_RATE + "50")
        .underLoad()
        .chart(ChartKind.LATENCY_OF_DESIGNS)
        .onlyIf(variesFsync);
    row("Latency", "latency/append.response.p#").chart(ChartKind.PERCENTILES).onlyIf(isUsual);
    row("Latency", HIGH_RATE + "#").chart(ChartKind.PERCENTILES_HIGH_RATE).onlyIf(isUsual);
    row("p# time to a consumer", "latency/end-to-end.p#")
        .underLoad()
        .summary()
        .chart(ChartKind.END_TO_END);
  }

  private void tails() {
    row("p99 latency", "latency/append.response.p99", JMH_LATENCY + "p99")
        .underLoad()
        .summary(Kind.LATENCY)
        .everySize()
        .limited(MEDIAN, JMH_LATENCY + "p50");
    row(ALONE + "p99", "floor/floor.response.p99", JMH_LATENCY + "floor.p99")
        .summary(Kind.BASELINE)
        .detail();
  }

  private void chartOfDesigns() {
    row("Median", MEDIAN, JMH_LATENCY + "p50").underLoad().chart(ChartKind.DESIGNS);
    row("p99", "latency/append.response.p99", JMH_LATENCY + "p99")
        .underLoad()
        .limited(MEDIAN, JMH_LATENCY + "p50")
        .chart(ChartKind.DESIGNS);
  }

  private void relativeMedians() {
    row("Median latency relative to #", "ratio/p50.against-*", JMH_LATENCY + "p50.against-*")
        .unit("x")
        .summary(Kind.RATIO)
        .everySize()
        .refinement()
        .relativeToFirst()
        .caveat("Relative latencies compare loads that took turns.");
    row(
            "Median latency relative to # without fsync",
            "ratio/p50.against-*-flush-none",
            JMH_LATENCY + "p50.against-*-flush-none")
        .unit("x")
        .summary(Kind.RATIO)
        .everySize()
        .refinement()
        .relativeToIsrWithoutFsync();
  }

  /**
   * Adds a row that compares the baselines of the two acknowledgement rules: waiting for all
   * replicas, and waiting for a majority. It is shown only if all of the run's backends use the
   * same rule.
   */
  private void rules(String words, String id) {
    row(RULES + words, Metric.WAITING_FOR_ALL + id)
        .detail()
        .unit("x")
        .summary()
        .onlyIf(one -> !Design.varies(one.run().designs(), Design::waitsForAll));
  }

  private void shares() {
    row("Share of the median that replication adds", "latency/p50.added-by-replication")
        .unit("%")
        .summary();
    row(ALONE + "share that replication adds", "floor/p50.added-by-replication")
        .detail()
        .unit("%")
        .summary(Kind.BASELINE);
    row("Appends delayed by a disk stall", "latency/append.stalled").unit("%").summary();
    row(ALONE + "appends delayed by a disk stall", "floor/append.stalled")
        .detail()
        .unit("%")
        .summary(Kind.BASELINE);
  }

  private void deployment() {
    String traffic = "Traffic excludes TCP/IP headers and ZooKeeper's own.";
    row(LOST + " in zone losses and node crashes", "deployment/records.lost")
        .beside(" of ", "deployment/records.at-risk")
        .lostRecords();
    row("Median latency across zones", "deployment/append.p50")
        .underLoad()
        .summary(Kind.LATENCY)
        .chart(ChartKind.DEPLOYMENT_LATENCY);
    row("p99 latency across zones", "deployment/append.p99")
        .limited("deployment/append.p50")
        .underLoad()
        .summary()
        .chart(ChartKind.DEPLOYMENT_LATENCY)
        .chart(ChartKind.DEPLOYMENT_PAUSES);
    row("p99 time to a consumer", "deployment/end-to-end.p99").chart(ChartKind.DEPLOYMENT_LATENCY);
    row("p99 latency of all partitions of a pausing node", "deployment/pauses.all.p99")
        .summary()
        .chart(ChartKind.DEPLOYMENT_PAUSES);
    row("p99 latency of partitions that a pausing node follows", "deployment/pauses.followed.p99")
        .summary()
        .chart(ChartKind.DEPLOYMENT_PAUSES);
    row("Between servers", "deployment/cross-zone.servers")
        .unit("bytes per payload byte")
        .chart(ChartKind.DEPLOYMENT_TRAFFIC)
        .caveat(traffic);
    row("To and from clients", "deployment/cross-zone.clients")
        .unit("bytes per payload byte")
        .chart(ChartKind.DEPLOYMENT_TRAFFIC);
  }

  private void distance(String windows, String words) {
    String caveat =
        windows.isEmpty() ? "" : "All backends then allow equally many requests in flight.";
    String raised = windows.isEmpty() ? "" : RAISED_LIMITS;
    String all = " with # ms added to each round trip" + words;
    String one = " with # ms added to one follower's round trip" + words;
    String delayed = " with one follower delayed by # ms each way" + words;
    row("Median latency" + all, "distance/#ms" + windows + ".p50")
        .underLoad()
        .summary(Kind.QUEUED_LATENCY)
        .definition(windows.isEmpty() ? JITTER : raised)
        .chart(ChartKind.DISTANCE)
        .caveat(caveat);
    row(ALONE + "median" + all, Metric.BASELINE + "distance/#ms" + windows + ".p50")
        .summary(Kind.BASELINE)
        .detail();
    rules("," + all, "distance/#ms" + windows + ".p50.against-majority");
    row("Baseline's median" + all, Metric.BASELINE + "distance/#ms" + windows + ".p50")
        .chart(ChartKind.DISTANCE)
        .caveat(BASELINES);
    row("Median latency" + one, "distance/follower-#ms" + windows + ".p50")
        .underLoad()
        .summary(Kind.QUEUED_LATENCY)
        .definition(raised)
        .ofFollowerIf(true)
        .chart(ChartKind.DISTANCE_FOLLOWER)
        .caveat(caveat);
    row("p99 latency" + one, "distance/follower-#ms" + windows + ".p99")
        .chart(ChartKind.DISTANCE_FOLLOWER);
    row("Median latency" + delayed, "slow/delay-#ms" + windows + ".p50.settled")
        .underLoad()
        .summary(Kind.QUEUED_LATENCY)
        .definition(raised)
        .ofFollowerIf(true)
        .chart(ChartKind.SLOW_FOLLOWER)
        .caveat(caveat);
    row(ALONE + "median" + delayed, "slow/delay-#ms" + windows + ".p50.settled.baseline")
        .detail()
        .summary(Kind.BASELINE);
    row("p99 latency" + delayed, "slow/delay-#ms" + windows + ".p99.during")
        .chart(ChartKind.SLOW_FOLLOWER);
  }

  private void throughput() {
    row("Leader changes while one link is cut", "slow/link-cut.leader-changes.max")
        .count()
        .summary();
    row(
            "Some records reached no consumer",
            "latency/end-to-end.unreceived",
            "deployment/end-to-end.unreceived")
        .count()
        .warnIf(one -> one.value() > 0);
    row("p99 latency while a follower pauses for # ms each second", "slow/pauses-#ms.p99.during")
        .underLoad()
        .summary();
    row("Burst throughput (not a capacity)", "throughput/append.saturation")
        .unit("records/s")
        .summary()
        .chart(ChartKind.THROUGHPUT_BY_REPLICAS);
  }

  private void rates() {
    row("Highest offered rate that every cluster completed", "rate/#.achieved")
        .unit("records/s")
        .summary()
        .onlyIf(one -> one.run().hasLongRateSteps() && isHighestCompleted(one));
    row("Highest offered rate that met the limit", "rate/sustained", "attach/sweep.sustained")
        .unit("records/s")
        .underLoad()
        .summary()
        .definition(
            "A rate meets the p99 limit only if every repetition does, and is not a capacity.")
        .absentIfMeasured("rate/sustained.next", "none");
    row("Clusters within the p99 limit", "rate/#.held")
        .underLoad()
        .count()
        .beside(" of ", "rate/#.trials")
        .summary()
        .onlyIf(Metrics::explainsNoSustainedRate);
    // One slow cluster decides the sustained rate, so that figure alone can hide large differences.
    Predicate<Reading> isLong = one -> one.run().hasLongRateSteps();
    row("Median latency at # appends/s", "rate/#.p50")
        .summary(Kind.QUEUED_LATENCY)
        .onlyIf(isLong.and(Metrics::isBelowMissedRates));
    row("p99 latency at # appends/s", "rate/#.p99")
        .summary()
        .onlyIf(isLong.and(Metrics::isBelowMissedRates));
    row("Clusters that could not keep up", "rate/#.missed")
        .underLoad()
        .count()
        .beside(" of ", "rate/#.trials")
        .summary()
        .onlyIf(isLong.and(Metrics::isMissedByAnyDesign));
    row("Median latency", "rate/#.p50")
        .chart(ChartKind.OFFERED_RATE)
        .onlyIf(Metrics::isBelowMissedRates)
        .caveat("A curve ends before the first rate that a cluster missed.");
    row("p99 latency", "rate/#.p99")
        .chart(ChartKind.OFFERED_RATE)
        .onlyIf(Metrics::isBelowMissedRates);
  }

  /**
   * Whether the reading's rate is below every rate that its design missed. Figures at higher rates
   * would be biased, because they would come only from the clusters that performed better.
   */
  private static boolean isBelowMissedRates(Reading at) {
    return at.run().all(new Metric("", "rate/#.missed")).stream()
        .noneMatch(
            missed ->
                missed.design().equals(at.design())
                    && missed.value() > 0
                    && rate(missed) <= rate(at));
  }

  private static boolean isHighestCompleted(Reading at) {
    return isCompleted(at)
        && at.run().all(at.metric()).stream()
            .filter(one -> one.design().equals(at.design()) && rate(one) > rate(at))
            .noneMatch(Metrics::isCompleted);
  }

  /** A cluster that dropped a replica to keep up would rank above those that kept every copy. */
  private static boolean isCompleted(Reading at) {
    return isBelowMissedRates(at)
        && at.sibling("rate/#.p50").stream()
            .noneMatch(median -> median.marks().contains(Mark.REPLICA_DROPPED));
  }

  /** Whether this is the lowest rate, and some design did not sustain even that. */
  private static boolean explainsNoSustainedRate(Reading at) {
    List<Reading> all = at.run().all(at.metric());
    return all.stream().allMatch(one -> rate(one) >= rate(at))
        && all.stream().anyMatch(one -> one.sibling("rate/sustained").isEmpty());
  }

  private static double rate(Reading one) {
    return Double.parseDouble(one.level());
  }

  private static boolean isMissedByAnyDesign(Reading at) {
    return at.run().all(at.metric()).stream()
        .anyMatch(missed -> missed.level().equals(at.level()) && missed.value() > 0);
  }

  private void detection() {
    for (String role : List.of("leader", "follower")) {
      String id = "detection/#ms." + role;
      row("Paused " + role + "s taken for dead, detection time # ms", id + ".false-alarms")
          .definition("Slightly longer pauses can be taken for a crash far more often.")
          .unit("%")
          .summary()
          .chart(ChartKind.DETECTION);
      row("Mean stall: " + role + " crash, detection time # ms", id + ".outage")
          .summary(Kind.STALL)
          .chart(ChartKind.DETECTION_OUTAGE);
    }
  }

  private void existingClusters() {
    row(LOST, "attach/records.lost").lostRecords();
    row("Acknowledged records could not be read back", "attach/records.unread")
        .unreadRecords()
        .count()
        .warnIf(one -> one.value() > 0);
    disturbance("fault", ChartKind.ATTACH_FAULT);
    disturbance("watch", ChartKind.ATTACH_WATCH);
    row("Writes did not resume until the heal", "attach/fault.stopped")
        .warnIf(one -> one.value() > 0)
        .withoutValues();
    row("Writes had not resumed when the watch ended", "attach/watch.stall.max")
        .warnIf(one -> one.figure().atLeast())
        .withoutValues();
    row("p99 latency during the watch", "attach/watch.p99").summary();
    row("Median latency", "attach/append.p50")
        .underLoad()
        .summary()
        .chart(ChartKind.ATTACH_LATENCY);
    row("p99 latency", "attach/append.p99")
        .limited("attach/append.p50")
        .underLoad()
        .summary()
        .chart(ChartKind.ATTACH_LATENCY);
    row("Median end-to-end latency", "attach/end-to-end.p50").underLoad().summary();
    row(
            "Median latency relative to the first cluster",
            "attach/append.p50.ratio",
            "attach/append.p50.ratio.within-run")
        .unit("x")
        .summary()
        .caveat("A ratio compares two deployments, not their protocols.");
    row("Acknowledged records read back intact", "attach/records.intact").count().summary();
  }

  private void disturbance(String kind, ChartKind topic) {
    String id = "attach/" + kind;
    row("Longest stall during the " + kind, id + ".stall.max").summary().chart(topic);
    row("Longest stall before the " + kind, id + ".control").summary().chart(topic);
    row("Failed appends during the " + kind, id + ".failed").count().summary();
    row("Appends that rvi itself could not send", id + ".unsent").count().summary();
  }

  private void otherBenchmarks() {
    Predicate<Reading> isOther =
        one -> !Set.of("LatencyByReplicas", "FailuresTolerated").contains(one.level());
    row(LOST + " in #", "jmh/*.lost").lostRecords();
    row("Operations failed in #", "jmh/*.failed").count().warnIf(one -> one.value() > 0);
    Predicate<Reading> isControl =
        one -> List.of(one.variant().split("\\.", -1)).contains("event=" + OutageEvent.NONE.name());
    row("#: longest gap without a failure", "jmh/*.outage")
        .summary(Kind.CONTROL)
        .everySize()
        .onlyIf(isControl);
    row("#: longest gap without a failure", "jmh/*.healthyGap")
        .summary(Kind.CONTROL)
        .everySize()
        .onlyIf(isOther);
    row("#: stall", "jmh/*.outage")
        .summary(Kind.STALL)
        .everySize()
        .onlyIf(isOther.and(isControl.negate()));
    row("#: median latency", "jmh/*.p50")
        .underLoad()
        .summary(Kind.LATENCY)
        .everySize()
        .onlyIf(isOther);
    row("#: p99 latency", "jmh/*.p99")
        .limited("jmh/*.p50")
        .underLoad()
        .summary()
        .everySize()
        .onlyIf(isOther);
    row("#: mean latency", "jmh/*.mean").underLoad().summary(Kind.LATENCY).everySize();
    row("OpenLoopLatency: p# time to a consumer", "jmh/OpenLoopLatency.end-to-end.p#")
        .summary()
        .everySize();
    row("#: baseline's median", "jmh/*.floor.p50")
        .summary(Kind.BASELINE)
        .everySize()
        .onlyIf(isOther);
    row("#: baseline's throughput", "jmh/*.floor.rate").unit("records/s").summary().everySize();
    row("#: median relative to the baseline", "jmh/*.p50.ratio").unit("x").summary().everySize();
    row("#: throughput relative to the baseline", "jmh/*.rate.ratio")
        .unit("x")
        .summary()
        .everySize();
    row("#: rate achieved", "jmh/*.achieved").unit("records/s").summary().everySize();
    row("#: throughput", "jmh/*.records", "jmh/*.rate", "jmh/*.throughput")
        .unit("records/s")
        .summary()
        .everySize();
  }
}
