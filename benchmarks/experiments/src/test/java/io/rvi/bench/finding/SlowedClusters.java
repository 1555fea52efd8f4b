package io.rvi.bench.finding;

import io.rvi.api.Flush;
import io.rvi.bench.analysis.LoadFigures;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Step;
import io.rvi.bench.run.TrialRunner;
import io.rvi.bench.stats.Comparison;
import io.rvi.bench.stats.Comparison.Verdict;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.function.UnaryOperator;

/**
 * Measures how often identical real clusters are judged different, and how often a cluster that is
 * 20% slower is judged slower. Each repetition uses a fresh cluster of three processes, connected
 * by links with a constant delay. A plain repetition uses the given delay. In a slowed repetition,
 * the round trip is longer by 20% of the p50 that the first few plain repetitions measured. Both
 * kinds run in a seeded random order.
 *
 * <p>Pairs of sets are then sampled from all repetitions and compared. Each set has ten
 * repetitions, as in the preset {@code standard}. The two sets of a pair share no repetition, but
 * different pairs may overlap.
 *
 * <p>The arguments are {@code BACKEND LINK_DELAY PLAIN SLOWED SEED DIRECTORY}. For example, {@code
 * isr 500us 20 10 1 /tmp/slowed} takes about four minutes. The exit code is 1 unless {@link
 * Result#holds} returns true.
 */
public final class SlowedClusters {
  private static final int FORKS = LoadFigures.FORKS_FOR_INTERVAL;
  private static final int EQUAL_PAIRS = 20;
  private static final int SLOWED_PAIRS = 10;
  private static final double SLOWED_BY = 0.2;

  /** The number of plain repetitions from which the extra delay is computed. */
  private static final int FIRST = 3;

  private static final double RATE = 500;
  private static final Duration WARM_UP = Duration.ofSeconds(1);
  private static final Duration MEASURED = Duration.ofSeconds(2);

  private final Lab lab;
  private final Path directory;
  private final Cell cell;

  private SlowedClusters(Lab lab, Path directory, String backend) {
    this.lab = lab;
    this.directory = directory;
    this.cell = new Cell(backend, 3, Flush.NONE, 1_024, Topology.PROCESSES, Map.of(), false);
  }

  /**
   * Runs the measurement with the arguments that the class comment describes.
   *
   * @throws Exception if a cluster fails
   */
  public static void main(String[] args) throws Exception {
    Result result =
        run(
            args[0],
            Long.parseLong(args[1].replace("us", "")),
            Integer.parseInt(args[2]),
            Integer.parseInt(args[3]),
            Long.parseLong(args[4]),
            Path.of(args[5]));
    System.exit(result.holds() ? 0 : 1);
  }

  /**
   * How often each verdict occurred.
   *
   * @param equal the counts for comparisons of two plain sets of repetitions
   * @param slowed the counts for comparisons of a slowed set with a plain set
   */
  record Result(Map<Verdict, Integer> equal, Map<Verdict, Integer> slowed) {
    /**
     * Whether at most one in 20 equal pairs is judged different, and at least nine in ten slowed
     * pairs are judged slower.
     */
    boolean holds() {
      int different = equal.getOrDefault(Verdict.FASTER, 0) + equal.getOrDefault(Verdict.SLOWER, 0);
      return different <= 1 && slowed.getOrDefault(Verdict.SLOWER, 0) >= SLOWED_PAIRS - 1;
    }
  }

  /**
   * Runs the measurement and prints each step.
   *
   * @param delayUs the one-way delay of the plain links
   * @param plain the repetitions over plain links, 20 or more
   * @param slowed the repetitions over slower links, 10 or more
   * @param seed the seed for the order and for the pairs
   * @param directory the directory for the clusters' files
   */
  static Result run(String backend, long delayUs, int plain, int slowed, long seed, Path directory)
      throws StartException, IOException, InterruptedException {
    if (plain < 2 * FORKS || slowed < FORKS) {
      throw new IllegalArgumentException(
          "a pair takes " + 2 * FORKS + " plain repetitions and " + FORKS + " slowed ones");
    }
    Path base = Files.createDirectories(directory.toAbsolutePath());
    try (Lab lab = Lab.open(base.resolve("lab"))) {
      lab.shareClasses();
      return new SlowedClusters(lab, base, backend)
          .measure(delayUs, plain, slowed, new Random(seed));
    }
  }

  private Result measure(long delayUs, int plainCount, int slowedCount, Random random)
      throws IOException, InterruptedException {
    List<Double> plain = new ArrayList<>();
    List<Double> slowed = new ArrayList<>();
    for (int i = 0; i < FIRST; i++) {
      plain.add(p50Ms(delayUs, i));
    }
    // Half of the extra delay goes in each direction.
    long longerUs = delayUs + Math.round(SLOWED_BY / 2 * 1_000 * median(plain));
    List<Boolean> order = new ArrayList<>(Collections.nCopies(plainCount - FIRST, false));
    order.addAll(Collections.nCopies(slowedCount, true));
    Collections.shuffle(order, random);
    for (boolean isSlowed : order) {
      (isSlowed ? slowed : plain)
          .add(p50Ms(isSlowed ? longerUs : delayUs, plain.size() + slowed.size()));
    }
    say("plain: links %d us each way, p50 %s", delayUs, spread(plain));
    say("slowed: links %d us each way, p50 %s", longerUs, spread(slowed));
    Result result =
        new Result(
            verdicts(EQUAL_PAIRS, plain, plain, random),
            verdicts(SLOWED_PAIRS, slowed, plain, random));
    say("%d equal pairs: %s", EQUAL_PAIRS, result.equal());
    say("%d pairs of a slowed one and a plain one: %s", SLOWED_PAIRS, result.slowed());
    return result;
  }

  /** The median response time of one repetition. */
  private double p50Ms(long delayUs, int number) throws IOException, InterruptedException {
    LoadSpec loadSpec =
        LoadSpec.builder(RATE)
            .warmUp(WARM_UP)
            .measured(MEASURED)
            .resumeMax(Duration.ofSeconds(1))
            .linkDelay(delayUs + "us")
            .build();
    Path raw =
        Files.createDirectories(directory.resolve(String.format(Locale.ROOT, "f%03d", number)));
    CellFinding finding =
        new TrialRunner(lab, directory, UnaryOperator.identity(), (step, name) -> raw.resolve(name))
            .run(loadSpec, new Step.CellStep(cell, number), number);
    LoadFinding load = finding.load();
    if (load == null || load.saturated() || load.p50().atLeast()) {
      throw new IllegalStateException("repetition " + number + ": " + finding.failure());
    }
    double ms = load.p50().valueNs() / 1e6;
    say("%d: links %d us each way, p50 %.3f ms", number, delayUs, ms);
    return ms;
  }

  /**
   * Counts the verdicts for randomly sampled pairs of sets. The two sets of a pair share no
   * repetition.
   */
  private static Map<Verdict, Integer> verdicts(
      int pairs, List<Double> one, List<Double> other, Random random) {
    Map<Verdict, Integer> verdicts = new EnumMap<>(Verdict.class);
    for (int pair = 0; pair < pairs; pair++) {
      List<Double> left = shuffled(one, random);
      List<Double> right =
          one == other ? left.subList(FORKS, left.size()) : shuffled(other, random);
      Verdict verdict =
          Comparison.of(first(left), first(right), Comparison.DEFAULT_BAND, pair).verdict();
      verdicts.merge(verdict, 1, Integer::sum);
    }
    return verdicts;
  }

  private static List<Double> shuffled(List<Double> values, Random random) {
    List<Double> copy = new ArrayList<>(values);
    Collections.shuffle(copy, random);
    return copy;
  }

  private static double[] first(List<Double> values) {
    return values.stream().limit(FORKS).mapToDouble(Double::doubleValue).toArray();
  }

  private static double median(List<Double> values) {
    double[] sorted = values.stream().mapToDouble(Double::doubleValue).sorted().toArray();
    return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
  }

  private static String spread(List<Double> values) {
    double mean = values.stream().mapToDouble(Double::doubleValue).average().orElseThrow();
    double squares = values.stream().mapToDouble(value -> (value - mean) * (value - mean)).sum();
    return String.format(
        Locale.ROOT,
        "%.3f ms, standard deviation %.1f %% over %d repetitions",
        median(values),
        100 * Math.sqrt(squares / (values.size() - 1)) / mean,
        values.size());
  }

  private static void say(String format, Object... values) {
    System.out.println(String.format(Locale.ROOT, format, values));
  }
}
