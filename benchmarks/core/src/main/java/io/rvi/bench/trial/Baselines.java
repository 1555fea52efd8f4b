package io.rvi.bench.trial;

import io.rvi.bench.baseline.BaselineFaults;
import io.rvi.bench.baseline.BaselineSpec;
import io.rvi.bench.baseline.RunningBaseline;
import io.rvi.bench.baseline.SaturatedBaseline;
import io.rvi.bench.finding.BaselineFinding;
import io.rvi.bench.host.Child;
import io.rvi.bench.host.LocalHost;
import io.rvi.bench.lab.Testbed;
import io.rvi.bench.link.Delay;
import io.rvi.bench.load.Arrivals;
import io.rvi.bench.load.LoadResult;
import io.rvi.bench.os.LabException;
import io.rvi.bench.plan.BaselineSpecs;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Loads;
import io.rvi.bench.plan.SlowLevel;
import io.rvi.bench.plan.SlowLevels;
import io.rvi.bench.plan.SlowPlan;
import io.rvi.bench.plan.Step;
import io.rvi.bench.remote.Fleet;
import io.rvi.bench.stats.SampleSize;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/**
 * Measures the bare-socket baseline under a backend's conditions: the same rate, arrivals, link
 * proxies and slow followers. No cluster may run meanwhile. Failures are recorded in the findings.
 */
public final class Baselines {
  static final Duration WARM_UP = Duration.ofMillis(300);
  static final Duration PROXIED_WARM_UP = Duration.ofMillis(1_500);
  static final Duration CLOSED = Duration.ofMillis(200);

  /**
   * The warm-up for JMH's longer measurements. It can be this short because a baseline consists of
   * a few loops, which the JIT compiles quickly.
   */
  private static final Duration LONG_WARM_UP = Duration.ofSeconds(3);

  private static final Duration LONG_WARM_UP_MAX = Duration.ofSeconds(15);

  /**
   * A tiny link delay for the warm-up. It exercises the proxies' timer code while the load runs at
   * nearly full speed.
   */
  static final Delay WARM_DELAY = new Delay.Constant(20_000);

  /**
   * The typical time in seconds to start and warm up the processes without proxies. {@code
   * PROXIED_SETUP_S} is the time with proxies.
   */
  static final double SETUP_S = 1.7;

  static final double PROXIED_SETUP_S = 3;

  /**
   * The number of samples to take when latencies vary widely, as they do with random delays or slow
   * followers.
   */
  private static final int SPREAD_SAMPLES = 500;

  private static final double LEVEL_MIN_S = 5;

  private final Testbed testbed;
  private final Path base;

  /**
   * Creates an instance. {@code base} must be an existing directory on the same file system as the
   * cells' data.
   */
  public Baselines(Testbed testbed, Path base) {
    this.testbed = testbed;
    this.base = base;
  }

  /**
   * Measures a step's baseline without interruption. A plan that interleaves its loads in rounds
   * uses {@link SlicedBaseline} instead.
   */
  public BaselineFinding measure(Step.BaselineStep step, LoadSpec loadSpec, long seed)
      throws InterruptedException {
    BaselineSpec spec = step.spec();
    String name = BaselineSpecs.name(spec, loadSpec);
    Arrivals arrivals = Loads.arrivals(loadSpec, seed);
    Delay delay = BaselineSpecs.delay(spec, loadSpec).orElse(Delay.NONE);
    boolean proxied = BaselineSpecs.delay(spec, loadSpec).isPresent();

    try {
      return run(
          spec,
          new Setup(seed, proxied, proxied ? PROXIED_WARM_UP : WARM_UP, CLOSED),
          (baseline, faults, closed) -> {
            faults.delay(proxied ? spec.replicas() - 1 : 0, delay);
            LoadResult paced =
                baseline.paced(arrivals, length(loadSpec, arrivals, delay), () -> {});
            return finding(name, step.fork(), closed, paced, 2 * delay.meanNs());
          });
    } catch (IOException | LabException e) {
      return failed(name, step.fork(), String.valueOf(e.getMessage()));
    }
  }

  /**
   * Measures the baseline under each of the step's slowdowns (delays or pauses), using the
   * acknowledgement rule of the step's cell. Returns one finding per slowdown.
   */
  public List<BaselineFinding> measure(Step.SlowStep step, SlowPlan plan, long seed)
      throws InterruptedException {
    List<SlowLevel> levels = levels(step);
    List<BaselineFinding> found = new ArrayList<>();
    if (levels.isEmpty()) {
      return found;
    }
    BaselineSpec spec = BaselineSpecs.under(step.cell());
    try {
      return run(
          spec,
          new Setup(seed, true, PROXIED_WARM_UP, CLOSED),
          (baseline, faults, closed) -> {
            for (SlowLevel level : levels) {
              LoadResult paced = slowed(baseline, faults, level, plan);
              found.add(
                  finding(
                      BaselineSpecs.name(spec, level),
                      step.fork(),
                      closed,
                      paced,
                      2e6 * level.millis()));
            }
            return found;
          });
    } catch (IOException | LabException e) {
      for (SlowLevel level : levels.subList(found.size(), levels.size())) {
        String why = String.valueOf(e.getMessage());
        found.add(failed(BaselineSpecs.name(spec, level), step.fork(), why));
      }
    }
    return found;
  }

  /** Measures a cell's baseline under an open loop. */
  public LoadResult paced(Cell cell, double ratePerSecond, Duration measured)
      throws IOException, InterruptedException {
    return run(
        BaselineSpecs.under(cell),
        new Setup(0, false, LONG_WARM_UP, CLOSED),
        (baseline, faults, closed) ->
            baseline.paced(new Arrivals.Constant(ratePerSecond), measured, () -> {}));
  }

  /** Measures the latencies of a cell's baseline with one append in flight, in nanoseconds. */
  Histogram closed(Cell cell, Duration warmUp, Duration measured)
      throws IOException, InterruptedException {
    Duration enough = warmUp.compareTo(LONG_WARM_UP_MAX) < 0 ? warmUp : LONG_WARM_UP_MAX;
    return run(
        BaselineSpecs.under(cell),
        new Setup(0, false, enough, measured),
        (baseline, faults, closed) -> closed);
  }

  /** Measures the baseline's throughput with a full pipeline, in payloads per second. */
  double saturated(BaselineSpec spec, int inFlight, Duration measured) throws IOException {
    return SaturatedBaseline.perSecond(
        spec,
        inFlight,
        testbed.fleet().placesOr(new LocalHost().place(base)),
        testbed.disk(),
        LONG_WARM_UP,
        measured);
  }

  /** Returns the expected duration of a step's baseline, in seconds. */
  public static double seconds(Step.BaselineStep step, LoadSpec loadSpec) {
    Delay delay = BaselineSpecs.delay(step.spec(), loadSpec).orElse(Delay.NONE);
    return (delay.equals(Delay.NONE) ? SETUP_S : PROXIED_SETUP_S)
        + length(loadSpec, new Arrivals.Constant(loadSpec.ratePerSecond()), delay).toMillis() / 1e3;
  }

  /** Returns the expected duration of a step's baselines with slow followers, in seconds. */
  public static double seconds(Step.SlowStep step, SlowPlan plan) {
    long millis =
        levels(step).stream()
            .mapToLong(level -> length(plan).toMillis() + SlowLevels.addedRoundTripMs(level))
            .sum();
    return millis == 0 ? 0 : PROXIED_SETUP_S + millis / 1e3;
  }

  /**
   * Returns the step's slowdowns, except those that cut a link. Cutting a link tests failure
   * detection, which the baseline does not have.
   */
  private static List<SlowLevel> levels(Step.SlowStep step) {
    return step.levels().stream()
        .filter(level -> step.cell().declaresProtocol() && level.kind() != SlowLevel.Kind.LINK_CUT)
        .toList();
  }

  /** How a baseline starts: its warm-up, then a closed loop of the given length. */
  private record Setup(long seed, boolean isProxied, Duration warmUp, Duration closed) {}

  /**
   * A measurement to run on a baseline that is warmed up. It receives the latencies of the initial
   * closed loop.
   */
  private interface Work<T> {
    T on(RunningBaseline baseline, BaselineFaults faults, Histogram closed)
        throws IOException, InterruptedException;
  }

  private <T> T run(BaselineSpec spec, Setup setup, Work<T> work)
      throws IOException, InterruptedException {
    int links = setup.isProxied() ? spec.replicas() - 1 : 0;
    try (LocalHost local = new LocalHost();
        BaselineFaults faults = new BaselineFaults(setup.seed());
        RunningBaseline baseline =
            new RunningBaseline(
                spec,
                testbed,
                local.place(base),
                setup.isProxied() ? faults::proxy : RunningBaseline.DIRECT)) {
      faults.delay(links, WARM_DELAY);
      baseline.warmUp(setup.warmUp());
      faults.delay(links, Delay.NONE);
      return work.on(baseline, faults, baseline.closed(setup.closed()));
    }
  }

  private static LoadResult slowed(
      RunningBaseline baseline, BaselineFaults faults, SlowLevel level, SlowPlan plan)
      throws IOException, InterruptedException {
    Arrivals arrivals = new Arrivals.Constant(plan.ratePerSecond());
    Duration length = length(plan);
    if (level.kind() == SlowLevel.Kind.PAUSES) {
      List<Child> victims = baseline.followers().subList(0, level.followers());
      return baseline.paced(
          arrivals, length, () -> pauseRepeatedly(victims, level.millis(), length));
    }
    faults.delay(level.followers(), new Delay.Constant(level.millis() * 1_000_000));
    LoadResult paced = baseline.paced(arrivals, length, () -> {});
    faults.delay(level.followers(), Delay.NONE);
    // Let the delayed bytes drain, or they would hold up the next slowdown's measurement. Some may
    // still be in flight, because a majority acknowledges without waiting for them.
    Thread.sleep(SlowLevels.addedRoundTripMs(level));
    return paced;
  }

  private static void pauseRepeatedly(List<Child> victims, long millis, Duration length)
      throws InterruptedException {
    long startNs = System.nanoTime();
    for (long atNs = 0; atNs < length.toNanos(); atNs += SlowLevels.PAUSE_EVERY_NS) {
      TimeUnit.NANOSECONDS.sleep(startNs + atNs - System.nanoTime());
      BaselineFaults.pause(victims, millis);
    }
  }

  /**
   * Returns how long to measure the baseline. This is one second, or longer if a median needs more
   * samples. It never exceeds the time for which the backend is measured.
   */
  private static Duration length(LoadSpec loadSpec, Arrivals arrivals, Delay delay) {
    double ns = 1e9;
    Arrivals.Schedule schedule = arrivals.schedule();
    for (int i = 0; i < SampleSize.carriedFrom(0.5); i++) {
      ns = Math.max(ns, schedule.nextNs() + 1.0);
    }
    if (!(delay instanceof Delay.Constant)) {
      // A link draws a new delay only when the previous delay has passed, so samples that are
      // closer together are correlated.
      ns = Math.max(ns, SPREAD_SAMPLES * Math.max(1e9 / loadSpec.ratePerSecond(), delay.meanNs()));
    }
    return Duration.ofNanos(Math.min((long) ns, loadSpec.measured().toNanos()));
  }

  /**
   * Returns how long to measure the baseline under one slowdown. This is a whole number of seconds,
   * because pauses repeat every second, but it never exceeds the time for which the backend is
   * measured under that slowdown.
   */
  private static Duration length(SlowPlan plan) {
    long seconds = (long) Math.ceil(Math.max(LEVEL_MIN_S, SPREAD_SAMPLES / plan.ratePerSecond()));
    return Duration.ofMillis(Math.min(1_000 * seconds, plan.length().toMillis()));
  }

  private static BaselineFinding finding(
      String name, int fork, Histogram closed, LoadResult paced, double injectedNs) {
    return finding(
        name, fork, closed, paced, injectedNs, paced.plan().measured(), paced.saturated());
  }

  /**
   * Builds a baseline's finding. {@code stretch} is how long the load ran without interruption,
   * which is how long a queue could grow.
   */
  static BaselineFinding finding(
      String name,
      int fork,
      Histogram closed,
      LoadResult paced,
      double injectedNs,
      Duration stretch,
      boolean missedRate) {
    if (paced.intended() == 0) {
      return failed(name, fork, "no append was due; raise the rate or the duration");
    }
    long p50Ns = paced.percentile(0.5).valueNs();
    // A short load can look saturated just because it ends with a round trip in flight. A baseline
    // that really cannot sustain the rate builds a queue, and the median append then waits for half
    // of that queue.
    double queueNs = (1 - LoadResult.SATURATED_BELOW) * stretch.toNanos() / 2;
    if (missedRate && p50Ns > 2 * injectedNs + queueNs) {
      return failed(name, fork, "could not sustain the rate; lower it");
    }
    return new BaselineFinding(
        name,
        fork,
        closed.getValueAtPercentile(50),
        closed.getValueAtPercentile(99),
        p50Ns,
        closed.getTotalCount(),
        null,
        paced.percentile(0.99).valueNs(),
        paced.intended());
  }

  /** Returns the finding for a baseline that could not be measured. */
  public static BaselineFinding failed(String baseline, int fork, String why) {
    return new BaselineFinding(
        baseline, fork, 0, 0, 0, 0, "baseline: " + Fleet.redact(why), 0L, 0L);
  }
}
