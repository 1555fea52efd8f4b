package io.rvi.bench.trial;

import io.rvi.bench.baseline.BaselineFaults;
import io.rvi.bench.baseline.BaselineSpec;
import io.rvi.bench.baseline.RunningBaseline;
import io.rvi.bench.finding.BaselineFinding;
import io.rvi.bench.host.LocalHost;
import io.rvi.bench.lab.Testbed;
import io.rvi.bench.link.Delay;
import io.rvi.bench.load.LoadResult;
import io.rvi.bench.load.OpenLoopPlan;
import io.rvi.bench.load.Rounds;
import io.rvi.bench.plan.BaselineSpecs;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Loads;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * A baseline that is measured in the same slices (short measurement periods) as the backends. One
 * set of processes serves both acknowledgement rules, waiting for all followers and waiting for a
 * majority, so that the rule is the only difference between the two measurements.
 */
public final class SlicedBaseline {
  /**
   * The minimum slice length that is assumed when judging whether the baseline sustained the rate.
   * In a shorter slice, even a real overload would cause no more queueing delay than a single fsync
   * does.
   */
  private static final Duration JUDGED_MIN = Duration.ofMillis(500);

  private final LoadSpec loadSpec;
  private final long seed;
  private final boolean hasJitter;
  private final List<BaselineSpec> specs;
  private final Delay delay;
  private Function<BaselineSpec, String> names;
  private int setUpDivisor = 1;
  private final OpenResources held = new OpenResources();
  private final List<Rule> rules = new ArrayList<>();

  private record Rule(
      BaselineSpec spec, RunningBaseline baseline, Histogram closed, List<LoadResult> rounds) {}

  /**
   * Creates the baseline without starting its processes.
   *
   * @param specs one spec for each acknowledgement rule, as returned by {@link BaselineSpecs#rules}
   * @param hasJitter whether the links are delayed by {@link BaselineSpecs#JITTER} instead of by
   *     the load spec's link delay
   */
  public SlicedBaseline(List<BaselineSpec> specs, LoadSpec loadSpec, boolean hasJitter, long seed) {
    this.specs = List.copyOf(specs);
    this.loadSpec = loadSpec;
    this.hasJitter = hasJitter;
    this.seed = seed;
    this.delay =
        hasJitter
            ? Delay.parse(BaselineSpecs.JITTER)
            : BaselineSpecs.delay(specs.get(0), loadSpec).orElse(Delay.NONE);
    this.names = hasJitter ? BaselineSpecs::jitterName : spec -> BaselineSpecs.name(spec, loadSpec);
  }

  /** Overrides the names of the findings, which default to those of the latency experiment. */
  public SlicedBaseline named(Function<BaselineSpec, String> others) {
    names = others;
    return this;
  }

  /**
   * Shortens the set-up, for a preview that reports only medians. The warm-up still runs its
   * minimum number of operations.
   */
  public void setUpBriefly() {
    setUpDivisor = 3;
  }

  /** Returns the spec of the acknowledgement rule that waits for all followers. */
  public BaselineSpec widest() {
    return specs.get(0);
  }

  private boolean isProxied() {
    return hasJitter || BaselineSpecs.delay(widest(), loadSpec).isPresent();
  }

  /**
   * The expected duration of the set-up and all slices. A brief set-up saves only part of the
   * set-up time, because the processes take just as long to start.
   */
  public double seconds() {
    return (isProxied() ? Baselines.PROXIED_SETUP_S : Baselines.SETUP_S) / Math.sqrt(setUpDivisor)
        + specs.size() * Estimates.seconds(loadSpec.warmUp().plus(loadSpec.measured()));
  }

  /**
   * Starts and warms the processes; {@code base} is an existing directory beside the cells' data.
   */
  public void start(Testbed testbed, Path base) throws IOException, InterruptedException {
    int links = isProxied() ? widest().replicas() - 1 : 0;
    LocalHost local = held.add(new LocalHost());
    BaselineFaults faults = held.add(new BaselineFaults(seed));
    RunningBaseline baseline =
        held.add(
            new RunningBaseline(
                widest(),
                testbed,
                local.place(base),
                isProxied() ? faults::proxy : RunningBaseline.DIRECT));
    faults.delay(links, Baselines.WARM_DELAY);
    for (BaselineSpec spec : specs) {
      baseline.waitFor(spec.acks());
      baseline.warmUp(
          (isProxied() ? Baselines.PROXIED_WARM_UP : Baselines.WARM_UP)
              .dividedBy((long) setUpDivisor * specs.size()));
    }
    faults.delay(links, Delay.NONE);
    Duration closed = Baselines.CLOSED.dividedBy(setUpDivisor);
    for (BaselineSpec spec : specs) {
      baseline.waitFor(spec.acks());
      boolean isLast = rules.size() == specs.size() - 1;
      rules.add(
          new Rule(
              spec,
              baseline,
              isLast ? baseline.closed(closed) : baseline.backToBack(closed),
              new ArrayList<>()));
    }
    faults.delay(links, delay);
  }

  /** Returns one task for each acknowledgement rule. Each run of a task measures one slice. */
  public List<StepWork> slices() {
    return rules.stream().<StepWork>map(rule -> () -> slice(rule)).toList();
  }

  private void slice(Rule rule) throws IOException, InterruptedException {
    int rounds = Loads.rounds(loadSpec);
    rule.baseline().waitFor(rule.spec().acks());
    rule.rounds()
        .add(
            rule.baseline()
                .paced(
                    Loads.arrivals(loadSpec, seed + rule.rounds().size()),
                    loadSpec.warmUp().dividedBy(rounds),
                    loadSpec.measured().dividedBy(rounds),
                    () -> {}));
  }

  /** Returns one finding for each acknowledgement rule. */
  public List<BaselineFinding> findings(int fork, int set, @Nullable String failure) {
    return failure != null
        ? specs.stream().map(spec -> Baselines.failed(names.apply(spec), fork, failure)).toList()
        : rules.stream().map(rule -> finding(rule, fork, set)).toList();
  }

  private BaselineFinding finding(Rule rule, int fork, int set) {
    Rounds rounds = new Rounds(rule.rounds());
    OpenLoopPlan each = rule.rounds().get(0).plan();
    LoadResult joined =
        rounds.joined(
            new OpenLoopPlan(
                each.arrivals(),
                loadSpec.warmUp(),
                loadSpec.measured(),
                each.inFlightMax(),
                each.deadline()));
    BaselineFinding all =
        Baselines.finding(
            names.apply(rule.spec()),
            fork,
            rule.closed(),
            joined,
            2 * delay.meanNs(),
            Collections.max(List.of(each.measured(), JUDGED_MIN)),
            rounds.saturated());
    return all.failure() != null
        ? all
        : new BaselineFinding(
            all.baseline(),
            fork,
            all.closedP50Ns(),
            all.closedP99Ns(),
            all.pacedP50Ns(),
            all.operations(),
            null,
            all.pacedP99Ns(),
            all.pacedOperations(),
            LoadFindings.slices(new LoadFindings.Slicing(set, 1), rounds, null),
            LoadFindings.slowest(joined));
  }

  /** Ends the processes. */
  public void close() {
    held.close();
  }
}
