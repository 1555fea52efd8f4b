package io.rvi.bench.experiment;

import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.Lab;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Carries out a plan, one step after the other. A step that fails leaves a finding that says so,
 * and the others go on.
 */
public final class Runner {
  private final Lab lab;
  private final Baselines baselines;
  private final UnaryOperator<ClusterSpec> tuning;
  private final RawFiles raw;
  private final Progress progress;
  // Grow only; guarded by this.
  private final List<CellFinding> cells = new ArrayList<>();
  private final List<FloorFinding> floors = new ArrayList<>();
  private final List<OutageFinding> outages = new ArrayList<>();
  private final List<DurabilityFinding> durability = new ArrayList<>();
  private final List<SlowFinding> slow = new ArrayList<>();
  private final List<RateFinding> rate = new ArrayList<>();
  private boolean complete;

  /**
   * Prepares a run.
   *
   * @param lab where clusters run
   * @param floorBase an existing directory for the floors' files, on the file system of the lab
   * @param tuning what is to be changed of each cluster besides its settings: JVMs, services
   * @param raw where raw files go
   * @param progress hears how it goes on
   */
  public Runner(
      Lab lab, Path floorBase, UnaryOperator<ClusterSpec> tuning, RawFiles raw, Progress progress) {
    this.lab = lab;
    this.baselines = new Baselines(floorBase);
    this.tuning = tuning;
    this.raw = raw;
    this.progress = progress;
  }

  /**
   * Carries out a plan, once.
   *
   * @param plan the plan, stored already
   * @return what it showed
   * @throws InterruptedException when the thread is interrupted; {@link #findings} has what was
   *     found so far
   */
  public Findings run(Plan plan) throws InterruptedException {
    int number = 0;
    for (Step step : plan.steps()) {
      number++;
      progress.began(step, number, plan.steps().size());
      progress.ended(step, carryOut(plan, step, number));
    }
    synchronized (this) {
      complete = true;
    }
    return findings();
  }

  /** What was found so far; may be asked from any thread. */
  public synchronized Findings findings() {
    return new Findings(cells, floors, outages, durability, slow, rate, complete);
  }

  private String carryOut(Plan plan, Step step, int number) throws InterruptedException {
    long seed = Objects.hash(plan.seed(), number);
    if (step instanceof Step.CellStep cellStep) {
      Repetitions repeated = Repetitions.of(plan);
      CellFinding finding =
          new CellTrial(lab, tuning, raw, repeated.shape(cellStep), repeated.step(cellStep), seed)
              .run();
      add(finding);
      return Summaries.of(finding);
    }
    if (step instanceof Step.LoadStep loadStep) {
      List<CellFinding> found = new LatencyRun(raw, plan.shape(), loadStep, seed).run(lab, tuning);
      found.forEach(this::add);
      return summary(loadStep, found);
    }
    if (step instanceof Step.FloorStep floorStep) {
      FloorFinding finding = baselines.measure(floorStep, plan.shape(), seed);
      synchronized (this) {
        floors.add(finding);
      }
      return Summaries.of(finding);
    }
    return carryOutTrials(plan, step, seed);
  }

  private static String summary(Step.LoadStep step, List<CellFinding> found) {
    return found.get(0).failure() != null
        ? Summaries.of(found.get(0))
        : IntStream.range(0, found.size())
            .mapToObj(i -> "n=" + step.cells().get(i).replicas() + " " + Summaries.of(found.get(i)))
            .collect(Collectors.joining("; "));
  }

  /** A repetition has one finding, although its load and then its crashes may be separate steps. */
  private synchronized void add(CellFinding later) {
    for (int i = 0; i < cells.size(); i++) {
      CellFinding earlier = cells.get(i);
      if (earlier.cell().equals(later.cell()) && earlier.fork() == later.fork()) {
        String failure =
            Stream.of(earlier, later)
                .map(CellFinding::failure)
                .filter(Objects::nonNull)
                .distinct()
                .reduce((first, second) -> first + "; " + second)
                .orElse(null);
        cells.set(
            i,
            new CellFinding(
                later.cell(), later.fork(), earlier.load(), later.crash(), later.loss(), failure));
        return;
      }
    }
    cells.add(later);
  }

  private String carryOutTrials(Plan plan, Step step, long seed) throws InterruptedException {
    if (step instanceof Step.OutageStep outageStep) {
      OutageFinding finding =
          new OutageRun(
                  lab,
                  tuning,
                  raw,
                  outageStep,
                  Objects.requireNonNull(plan.outages()).ratePerSecond(),
                  plan.shape().resumeMax(),
                  seed)
              .run();
      synchronized (this) {
        outages.add(finding);
      }
      return Summaries.of(finding);
    }
    if (step instanceof Step.DurabilityStep durabilityStep) {
      DurabilityFinding finding =
          new DurabilityRun(
                  lab,
                  tuning,
                  raw,
                  durabilityStep,
                  Objects.requireNonNull(plan.durability()).records(),
                  plan.shape().resumeMax(),
                  seed)
              .run();
      synchronized (this) {
        durability.add(finding);
      }
      return Summaries.of(finding);
    }
    if (step instanceof Step.SlowStep slowStep) {
      SlowPlan levels = Objects.requireNonNull(plan.slow());
      SlowFinding finding =
          new SlowRun(lab, tuning, raw, slowStep, levels, plan.shape().warmUpLimits(), seed).run();
      List<FloorFinding> beside = baselines.measure(slowStep, levels, seed);
      synchronized (this) {
        slow.add(finding);
        floors.addAll(beside);
      }
      return Summaries.of(finding);
    }
    Step.RateStep rateStep = (Step.RateStep) step;
    RatePlan rates = Objects.requireNonNull(plan.rate());
    RateFinding finding =
        new RateRun(
                lab, tuning, raw, rateStep, rates, plan.shape().warmUpLimits(rates.warmUp()), seed)
            .run();
    synchronized (this) {
      rate.add(finding);
    }
    return Summaries.of(finding, rates);
  }
}
