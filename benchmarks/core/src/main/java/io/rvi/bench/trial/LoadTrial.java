package io.rvi.bench.trial;

import io.rvi.api.LogException;
import io.rvi.bench.analysis.LoadFigures;
import io.rvi.bench.analysis.TailOfTurns;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.finding.RawFiles;
import io.rvi.bench.finding.Slices;
import io.rvi.bench.finding.TrialException;
import io.rvi.bench.history.RetentionPolicy;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.load.ClosedLoop;
import io.rvi.bench.load.ClosedLoopPlan;
import io.rvi.bench.load.Operation;
import io.rvi.bench.load.Outcome;
import io.rvi.bench.load.OutcomeCounts;
import io.rvi.bench.load.WarmUpCurve;
import io.rvi.bench.load.WarmUpLoad;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.CellSettings;
import io.rvi.bench.plan.Layouts;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Loads;
import io.rvi.bench.plan.Step;
import io.rvi.bench.remote.Fleet;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs two loads on one topic: an open loop for latency and a full pipeline for throughput. Both
 * use the same load spec. The caller warms up the cluster and then runs the rounds, interleaved
 * with the rounds of other topics.
 */
public final class LoadTrial implements AutoCloseable {
  public static final String TOPIC = "load";

  /** The first 1/N of a full-speed round is a lead-in that is not measured. This constant is N. */
  private static final int SATURATION_LEAD_IN_PART = 3;

  /**
   * The minimum length of a round at full speed, in round trips. Over delayed links a full pipeline
   * completes in waves, and measuring a rate needs many waves.
   */
  private static final int SATURATION_ROUND_TRIPS = 30;

  /**
   * The minimum length of a round at full speed, as a multiple of the time that an append waits in
   * the pipeline. The pipeline is deeper with several partitions.
   */
  private static final int SATURATION_WAITS = 9;

  private static final int BURST_ROUND_TRIPS = 8;
  private static final int BURST_WAITS = 4;

  private static final Duration PROBE = Duration.ofMillis(500);
  private static final int OWN_QUANTILES = 200;
  private static final double PERCENT = 100;

  private static final Logger LOG = LoggerFactory.getLogger(LoadTrial.class);

  private final Cluster cluster;
  private final Cell cell;
  private final LoadSpec loadSpec;
  private final Duration deadline;
  private final Duration roundTrip;
  private final TopicClients clients;
  private final int inFlight;
  private final Operation append;
  private final WorkloadOperations asked;
  private final OpenLoad open;
  private final LoadAudit throughputAudit;
  private final List<ClosedLoop.Result> saturations = new ArrayList<>();
  private Duration pipelineWait = Duration.ZERO;
  private @Nullable List<Long> ownNs;
  private LoadFinding.@Nullable Audit latencyFound;
  private boolean keepsSlowest;
  private Optional<Throwable> throughputError = Optional.empty();
  private Optional<LogException> throughputRefusal = Optional.empty();
  private LoadFindings.@Nullable Slicing slicing;

  /** Prepares loads on an existing topic. */
  public LoadTrial(Cluster cluster, TopicClients clients, Cell cell, LoadSpec loadSpec, long seed)
      throws StartException, TrialException, InterruptedException {
    this(cluster, clients, cell, loadSpec, seed, 1);
  }

  /**
   * Prepares loads with {@code group} appends per operation. If {@code group} is above 1, only a
   * sample of the records is read back.
   */
  public LoadTrial(
      Cluster cluster, TopicClients clients, Cell cell, LoadSpec loadSpec, long seed, int group)
      throws StartException, TrialException, InterruptedException {
    this(cluster, clients, cell, loadSpec, seed, group, setup -> new RecordedLoad(setup, group));
  }

  /**
   * Prepares loads whose open loop is {@linkplain Loads#isLong long}, and so stores histograms
   * instead of single times.
   */
  public static LoadTrial ofLongLoad(
      Cluster cluster, TopicClients clients, Cell cell, LoadSpec loadSpec, long seed)
      throws StartException, TrialException, InterruptedException {
    return new LoadTrial(cluster, clients, cell, loadSpec, seed, 1, LongLoad::new);
  }

  private LoadTrial(
      Cluster cluster,
      TopicClients clients,
      Cell cell,
      LoadSpec loadSpec,
      long seed,
      int group,
      Function<OpenLoad.Setup, OpenLoad> kind)
      throws StartException, TrialException, InterruptedException {
    this.cluster = cluster;
    this.cell = cell;
    this.loadSpec = loadSpec;
    this.deadline = CellSettings.deadline(cell);
    this.roundTrip =
        Duration.ofNanos(
            Loads.delay(loadSpec, cell).map(delay -> Math.round(2 * delay.meanNs())).orElse(0L));
    this.clients = clients;
    this.inFlight = Layouts.inFlight(LoadFigures.PIPELINE_DEPTH, clients.layout(), cell);
    this.append = clients::append;
    this.throughputAudit = new LoadAudit(cluster, clients, cell, LoadAudit.Extent.SAMPLE, seed);
    this.asked =
        group > 1
            ? WorkloadOperations.groups(group, clients)
            : WorkloadOperations.of(Loads.workload(loadSpec).kind(), cluster, clients);
    this.open = kind.apply(new OpenLoad.Setup(cluster, clients, cell, loadSpec, seed, asked));
  }

  /**
   * Makes this trial store its highest latencies if it has too few operations for a p99. The p99
   * can then be computed across repetitions.
   */
  public void keepSlowest() {
    keepsSlowest = true;
  }

  /**
   * Makes this trial store each round as one slice, which is a measurement period with results of
   * its own. {@code number} identifies the set of loads that are interleaved with this one.
   */
  public void joinSet(int number) {
    slicing = new LoadFindings.Slicing(number, 1);
  }

  /**
   * Makes this trial store its single round as consecutive slices, so that a trend common to all
   * repetitions can be detected.
   */
  public void keepParts(int count) {
    slicing = new LoadFindings.Slicing(0, count);
  }

  /** Starts a period without load, after the last round. */
  public void beginIdle() throws IOException {
    open.watch().start();
  }

  /** Ends the period without load, and records the CPU time that the replicas used during it. */
  public void endIdle() throws IOException {
    open.watch().countIdle();
  }

  /** A warm-up load with one operation in flight. */
  public WarmUpLoad closedLoop() {
    return WarmUpLoad.closedLoop(asked, deadline);
  }

  /** A warm-up load at the measured rate. */
  public WarmUpLoad openLoop() {
    return open.warmUp();
  }

  /** A warm-up load at full speed. */
  public WarmUpLoad saturation() {
    WarmUpLoad bursts =
        WarmUpLoad.saturation(append, inFlight, deadline)
            .lasting(roundTrip.multipliedBy(BURST_ROUND_TRIPS));
    if (inFlight == LoadFigures.PIPELINE_DEPTH) {
      return bursts;
    }
    return new WarmUpLoad(
        bursts.name(),
        length -> {
          WarmUpLoad.Sample sample =
              bursts.lasting(pipelineWait.multipliedBy(BURST_WAITS)).driver().run(length);
          // If nothing was acknowledged, the wait is at least as long as the burst.
          pipelineWait = sample.operations() == 0 ? length : Duration.ofNanos(sample.p50Ns());
          return sample;
        });
  }

  /**
   * Measures append latency before the links are delayed. The result is the implementation's
   * overhead, which a prediction based only on link delays does not include.
   */
  public void measureOwnTime() throws InterruptedException {
    Histogram response = open.sample(Loads.ownTime(loadSpec));
    ownNs =
        IntStream.range(0, OWN_QUANTILES)
            .mapToObj(i -> response.getValueAtPercentile(PERCENT * (i + 0.5) / OWN_QUANTILES))
            .toList();
  }

  /** Runs the open loop at any rate for a moment, and returns the highest pressure on any CPUs. */
  public double pressureAt(int ratePerSecond) throws IOException, InterruptedException {
    WarmUpLoad load =
        WarmUpLoad.openLoop(
            asked, Loads.arrivals(Loads.withRate(loadSpec, ratePerSecond), 0), deadline);
    LoadWatch watch = new LoadWatch(cluster, clients.topic(), false);
    watch.beforeFirstRound();
    watch.start();
    WarmUpLoad.Sample sample = load.driver().run(PROBE);
    watch.count(watch.end(), sample.operations());
    return watch.medianPressure();
  }

  /** Whether further rounds could still change how the p99 stands to a limit. */
  public boolean isUndecided(Duration limit) {
    List<Slices.Slice> turns = open.turns();
    return !isRefused() && !turns.isEmpty() && !TailOfTurns.isKnown(turns, limit);
  }

  /** Runs one round of the open loop, unless the backend has refused an earlier one. */
  public void latencyRound() throws TrialException, IOException, InterruptedException {
    if (!isRefused()) {
      open.round();
      open.refusal().ifPresent(this::announce);
    }
  }

  /** Whether the backend has refused an append of the open loop, which stopped it for good. */
  public boolean isRefused() {
    return open.refusal().isPresent();
  }

  /** Tells the user at once, because the other designs' loads may go on for hours. */
  private void announce(LogException refusal) {
    LOG.warn(
        "{}: stopping the load, because the backend refused appends: {}",
        cell.name(),
        refusal(refusal, false).message());
  }

  private static LoadFinding.Refusal refusal(LogException error, boolean atFullSpeed) {
    return new LoadFinding.Refusal(
        error.code(), Fleet.redact(String.valueOf(error.getMessage())), atFullSpeed);
  }

  private LoadFinding withRefusal(LoadFinding load) {
    return open.refusal().map(error -> load.stoppedBy(refusal(error, false))).orElse(load);
  }

  /** The number of appends sent in all latency rounds, including repeated rounds. */
  public long sent() {
    return open.sent();
  }

  /** Whether the outcome of every append of the latency rounds is final. */
  public boolean hasEnded() {
    return open.hasEnded();
  }

  /**
   * Runs one round at full speed. If a replica drops out, the round is repeated a limited number of
   * times. No round follows one that the backend refused.
   */
  public void throughputRound() throws TrialException, InterruptedException {
    if (throughputRefusal.isPresent()) {
      return;
    }
    Duration length =
        Collections.max(
            List.of(
                loadSpec.saturation().dividedBy(Loads.throughputRounds(loadSpec)),
                roundTrip.multipliedBy(SATURATION_ROUND_TRIPS),
                pipelineWait.multipliedBy(SATURATION_WAITS)));
    Duration leadIn = length.dividedBy(SATURATION_LEAD_IN_PART);
    ClosedLoopPlan plan = new ClosedLoopPlan(inFlight, leadIn, length.minus(leadIn), deadline);
    for (int before = saturations.size(); saturations.size() == before; ) {
      try (LoadAudit.Round audited = throughputAudit.begin()) {
        ClosedLoop loop = new ClosedLoop(plan, append);
        loop.stopOnRefusal();
        ClosedLoop.Result round = loop.saturate();
        throughputRefusal = loop.refusal();
        List<String> dropouts = audited.finish();
        clients.awaitConsumers(deadline);
        ClusterWarmUp.requireAllNodes(cluster);
        if (round.counts().failures() == 0
            && throughputRefusal.isEmpty()
            && throughputAudit.repeats(dropouts)) {
          throughputAudit.awaitReturn(dropouts);
        } else {
          saturations.add(round);
          throughputError = throughputError.or(loop::firstError);
          throughputAudit.keep(dropouts);
        }
      }
    }
  }

  /**
   * Reads back the records of the latency rounds, at most once. Call it before any further load
   * that could cause retention to delete them. If it is not called, {@link #finish} reads them
   * back.
   */
  public LoadFinding.Audit readLatencyBack() throws InterruptedException {
    if (latencyFound == null) {
      latencyFound = open.readBack();
    }
    return latencyFound;
  }

  /**
   * Joins the rounds, reads their records back, and writes their raw files.
   *
   * @param name the base name of the operation files
   * @param pauseLogs where the JVMs' pause logs go
   * @throws TrialException when a load committed nothing
   */
  public LoadFinding finish(
      RawFiles raw, Step step, String name, LoadWatch.Place pauseLogs, WarmUpCurve warmUp)
      throws TrialException, IOException, InterruptedException {
    LoadFinding load = withRefusal(open.finish(storage(raw, step, name), pauseLogs));
    Map<Outcome, Long> counts = new EnumMap<>(Outcome.class);
    for (ClosedLoop.Result round : saturations) {
      round.counts().byOutcome().forEach((how, count) -> counts.merge(how, count, Long::sum));
    }
    double throughput =
        saturations.stream().mapToDouble(ClosedLoop.Result::committedPerSecond).average().orElse(0);
    if (load.achievedPerSecond() == 0 && load.counts().of(Outcome.COMMITTED) == 0) {
      throw nothingCommitted("the open loop", load.counts(), open.refusal(), open.firstError());
    }
    if (!saturations.isEmpty() && throughput == 0 && !mayPass(throughputRefusal)) {
      throw nothingCommitted(
          "the load at full speed", new OutcomeCounts(counts), throughputRefusal, throughputError);
    }
    return load.toBuilder()
        .throughputPerSecond(throughput)
        .throughputCounts(new OutcomeCounts(counts))
        .ownNs(ownNs)
        .warmUp(warmUp)
        .audit(readLatencyBack())
        .throughputAudit(saturations.isEmpty() ? null : throughputAudit.readBack())
        .refusal(
            load.openLoopRefusal()
                .or(() -> throughputRefusal.map(error -> refusal(error, true)))
                .orElse(null))
        .build();
  }

  /**
   * Writes the raw files of an open loop that will not be finished, and returns its latencies so
   * far, or empty if there are none. Any thread may call this during a round.
   */
  public Optional<LoadFinding> keepUnfinished(RawFiles raw, Step step, String name)
      throws IOException {
    return open.store(storage(raw, step, name)).map(this::withRefusal);
  }

  private OpenLoad.Storage storage(RawFiles raw, Step step, String name) {
    return new OpenLoad.Storage(file -> raw.file(step, file), name, slicing, keepsSlowest);
  }

  /** Whether retention could have ended a refusal, so that later bursts would have committed. */
  private boolean mayPass(Optional<LogException> refusal) {
    return refusal.isPresent()
        && RetentionPolicy.of(cluster.backend(), cell.settings())
            .filter(policy -> !policy.keepsAll())
            .isPresent();
  }

  private static TrialException nothingCommitted(
      String load,
      OutcomeCounts counts,
      Optional<LogException> refusal,
      Optional<Throwable> error) {
    if (refusal.isPresent()) {
      return new TrialException(
          load
              + " committed nothing, because the backend refused appends: "
              + refusal.get().getMessage(),
          refusal.get());
    }
    String cause =
        error
            .map(e -> e instanceof CompletionException && e.getCause() != null ? e.getCause() : e)
            .map(e -> "the first error was: " + (e instanceof LogException ? e.getMessage() : e))
            .orElse(
                "none ended in time, so check the disk of the work directory or measure longer");
    return new TrialException(
        load + " committed nothing (" + counts.failures() + " operations failed); " + cause, null);
  }

  @Override
  public void close() {
    asked.close();
  }
}
