package io.rvi.bench.attach;

import io.rvi.bench.attach.TargetFindings.OfferedRate;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.finding.RateVerdict;
import io.rvi.bench.load.LoadClock;
import io.rvi.bench.load.LoadResult;
import io.rvi.bench.load.OpenLoopPlan;
import io.rvi.bench.load.Outcome;
import io.rvi.bench.load.Rounds;
import io.rvi.bench.load.RunningLoad;
import io.rvi.bench.load.WarmUp;
import io.rvi.bench.load.WarmUpCurve;
import io.rvi.bench.load.WarmUpLoad;
import io.rvi.bench.plan.Layouts;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Loads;
import io.rvi.bench.plan.RatePlan;
import io.rvi.bench.trial.LoadFindings;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/**
 * Runs the loads without faults: the latency measurement, in which the targets take turns in short
 * slices, and the rate sweep.
 */
final class SteadyLoads {
  /**
   * The largest allowed backlog, in seconds of load. A load with a larger backlog is stopped to
   * protect the cluster.
   */
  private static final int BEHIND_MAX_S = 5;

  /**
   * The minimum backlog limit, in appends. It keeps a single burst of arrivals from stopping a load
   * with a low rate.
   */
  private static final int BACKLOG_MIN = 100;

  private static final long CHECK_EVERY_MS = 100;

  private final AttachConfig config;
  private final LoadSpec loadSpec;
  private final RawPlace raw;
  private final Random order;
  private final WarmUp firstWarmUp;
  private long compiledMs;
  private boolean isWarm;

  /** The results of one target's time slices in one repetition. */
  private record Slices(LoadedTopic topic, List<LoadResult> appends, List<LoadResult> receipts) {}

  SteadyLoads(AttachConfig config, RawPlace raw) {
    this.config = config;
    this.loadSpec = config.loadSpec();
    this.raw = raw;
    this.order = new Random(config.seed());
    this.firstWarmUp = new WarmUp(loadSpec.warmUpLimits(), this::compilationMs, LoadClock.system());
  }

  /** The time that this JVM has spent compiling since the last call. */
  private long compilationMs() {
    long before = compiledMs;
    compiledMs = ManagementFactory.getCompilationMXBean().getTotalCompilationTime();
    return compiledMs - before;
  }

  /**
   * Runs one repetition of the latency measurement on these fresh topics. Once a quota throttles a
   * target, that target gets no further load.
   */
  void measureLatency(List<LoadedTopic> topics)
      throws StartException, IOException, InterruptedException {
    WarmUpCurve curve = warmUp(topics);
    List<Slices> all =
        topics.stream().map(one -> new Slices(one, new ArrayList<>(), new ArrayList<>())).toList();
    List<Slices> turns = new ArrayList<>(all);
    for (int round = 0; round < Loads.rounds(loadSpec); round++) {
      Collections.shuffle(turns, order);
      for (Slices one : turns) {
        if (!one.topic().site.isThrottled) {
          takeSlice(one);
        }
      }
    }
    OpenLoopPlan whole = plan(loadSpec, 0, loadSpec.warmUp(), loadSpec.measured());
    for (Slices one : all) {
      Site site = one.topic().site;
      if (!site.isThrottled) {
        LoadFinding received =
            one.receipts().isEmpty()
                ? null
                : LoadFindings.paired(
                    new Rounds(one.receipts()), whole, file(site, Layouts.END_TO_END_FILE));
        site.loads.add(
            LoadFindings.paired(
                    new Rounds(one.appends()), whole, file(site, TargetFindings.OPERATIONS))
                .toBuilder()
                .warmUp(curve)
                .endToEnd(received)
                .build());
      }
    }
  }

  private Path file(Site site, String extension) throws IOException {
    return raw.file(
        TargetFindings.path(site.name(), site.loads.size(), TargetFindings.LOAD + extension));
  }

  /**
   * Warms up with the same load that is measured. Warming up at full speed would exceed the peak
   * rate that the user approved.
   */
  private WarmUpCurve warmUp(List<LoadedTopic> topics) throws InterruptedException {
    WarmUp warmUp = isWarm ? firstWarmUp.forFurtherLoad() : firstWarmUp;
    isWarm = true;
    return warmUp.apply(
        WarmUpLoad.inTurn(
            topics.stream()
                .map(topic -> new WarmUpLoad("open loop", length -> window(topic, length)))
                .toList()));
  }

  private WarmUpLoad.Sample window(LoadedTopic topic, Duration length) throws InterruptedException {
    if (topic.site.isThrottled) {
      return new WarmUpLoad.Sample(0, 0);
    }
    try (RunningLoad load = topic.start(plan(loadSpec, 0, Duration.ZERO, length))) {
      Histogram times = load.await().response(Outcome.COMMITTED);
      topic.site.isThrottled = topic.isThrottled();
      return new WarmUpLoad.Sample(times.getTotalCount(), times.getValueAtPercentile(50));
    }
  }

  private void takeSlice(Slices slices) throws StartException, InterruptedException {
    LoadedTopic topic = slices.topic();
    int rounds = Loads.rounds(loadSpec);
    OpenLoopPlan plan =
        plan(
            loadSpec,
            slices.appends().size(),
            loadSpec.warmUp().dividedBy(rounds),
            loadSpec.measured().dividedBy(rounds));
    int first = topic.ledger.next();
    topic.receivers.beginTiming();
    try (RunningLoad load = topic.start(plan)) {
      Optional<LoadResult> result = supervise(topic, load, plan);
      topic.site.isThrottled = topic.isThrottled();
      if (topic.site.isThrottled) {
        return;
      }
      if (result.isEmpty()
          || result.get().counts().of(Outcome.NOT_COMMITTED) > 0
          || result.get().counts().failures() == Math.max(1, result.get().intended())) {
        StartException behind =
            new StartException(
                StartException.Kind.SERVICE,
                "the cluster does not keep up with the load; check its health, or lower ratePerSecond",
                null);
        throw topic.site.failed(
            load.loop()
                .firstError()
                .filter(error -> result.isPresent())
                .map(error -> LoadedTopic.reason(error, behind))
                .orElse(behind));
      }
      slices.appends().add(result.get());
      if (Layouts.of(loadSpec).consumers() > 0) {
        slices
            .receipts()
            .add(
                new LoadResult(
                    plan,
                    topic.site.ask(() -> topic.receivers.endTiming(load.loop(), first)),
                    result.get().sender()));
        topic.site.isThrottled = topic.isThrottled();
      }
    }
  }

  /**
   * Waits for a load and returns its result. If a quota throttles the load or its backlog grows too
   * large, stops the load and the topic's producers and returns empty.
   */
  private static Optional<LoadResult> supervise(
      LoadedTopic topic, RunningLoad load, OpenLoopPlan plan) throws InterruptedException {
    long lengthNs = plan.warmUp().plus(plan.measured()).toNanos();
    double backlogMax = Math.max(BACKLOG_MIN, BEHIND_MAX_S * plan.arrivals().ratePerSecond());
    boolean isFine = true;
    while (isFine && load.loop().elapsedNs() < lengthNs) {
      TimeUnit.NANOSECONDS.sleep(
          Math.min(
              TimeUnit.MILLISECONDS.toNanos(CHECK_EVERY_MS), lengthNs - load.loop().elapsedNs()));
      isFine = !topic.isThrottled() && topic.pending() <= backlogMax;
    }
    if (isFine) {
      LoadResult result = load.await();
      if (!topic.isThrottled()) {
        return Optional.of(result);
      }
    }
    load.loop().stop();
    topic.stopWriting();
    var unused = load.await();
    return Optional.empty();
  }

  /**
   * Offers each rate to the targets in turn. A target drops out at the first rate that it cannot
   * sustain.
   */
  void sweep(List<LoadedTopic> topics, RatePlan sweep) throws IOException, InterruptedException {
    List<LoadedTopic> climbing = new ArrayList<>(topics);
    for (int rate : sweep.ladder()) {
      Collections.shuffle(climbing, order);
      for (LoadedTopic topic : List.copyOf(climbing)) {
        OfferedRate offered = offer(topic, rate, sweep);
        topic.site.sweep.add(offered);
        LoadFinding load = offered.load();
        if (load == null || RateVerdict.of(load, sweep) != RateVerdict.HELD) {
          climbing.remove(topic);
        }
      }
    }
  }

  private OfferedRate offer(LoadedTopic topic, int rate, RatePlan sweep)
      throws IOException, InterruptedException {
    OpenLoopPlan plan = plan(Loads.withRate(loadSpec, rate), 0, sweep.uncounted(), sweep.counted());
    try (RunningLoad load = topic.start(plan)) {
      Optional<LoadResult> result = supervise(topic, load, plan);
      if (result.isEmpty()) {
        return new OfferedRate(rate, topic.isThrottled(), null);
      }
      Path file =
          raw.file(
              TargetFindings.path(
                  topic.site.name(), 0, OfferedRate.file(rate) + TargetFindings.OPERATIONS));
      return new OfferedRate(
          rate, false, LoadFindings.paired(new Rounds(List.of(result.get())), plan, file));
    }
  }

  private OpenLoopPlan plan(LoadSpec load, int round, Duration uncounted, Duration counted) {
    return LoadedTopic.plan(Loads.arrivals(load, config.seed() + round), uncounted, counted);
  }
}
