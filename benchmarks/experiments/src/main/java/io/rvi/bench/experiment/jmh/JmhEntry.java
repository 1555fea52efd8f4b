package io.rvi.bench.experiment.jmh;

import static io.rvi.bench.analysis.PairedRatio.rounded;

import io.rvi.bench.analysis.CrashCounts;
import io.rvi.bench.analysis.FewRepetitions;
import io.rvi.bench.analysis.Figures;
import io.rvi.bench.analysis.LoadFigures;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.figure.CitingRule;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Rules;
import io.rvi.bench.stats.Mark;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.commons.math3.stat.StatUtils;
import tools.jackson.databind.JsonNode;

/**
 * One entry of JMH's JSON: the result of one benchmark and its parameter values in one mode.
 *
 * @param variant the suffix of the entry's ids, which distinguishes it from the benchmark's other
 *     entries for the same cell; may be empty
 * @param rules the rules that the entry was measured under
 */
record JmhEntry(
    Combination combination,
    JsonNode json,
    String variant,
    Rules rules,
    Periods periods,
    Turns turns) {

  /**
   * The fewest forks for a confidence interval. With two forks, Student's interval is too wide to
   * be useful.
   */
  static final int FORKS_FOR_INTERVAL = 3;

  JmhEntry(Combination combination, JsonNode json, String variant, Rules rules) {
    this(combination, json, variant, rules, Periods.NONE, Turns.NONE);
  }

  /** Adds the periods or turns, which only a bundle has. */
  JmhEntry in(RunData run) {
    return new JmhEntry(
        combination, json, variant, rules, Periods.of(run, this), Turns.of(run, this));
  }

  /** Returns a name that identifies this entry among a bundle's entries for one cell. */
  String name() {
    return combination.name() + variant;
  }

  /** The fewest forks with which its times may be cited. */
  int forksNeeded() {
    return turns.areStored()
        ? CitingRule.CLUSTERS_MIN
        : CitingRule.clustersNeeded(periods.perFork());
  }

  /** Returns the number of forks that ended with a result. */
  int forks() {
    JsonNode primary = json.path("primaryMetric");
    return Math.max(primary.path("rawData").size(), primary.path("rawDataHistogram").size());
  }

  /**
   * Returns the number of forks that completed all iterations. With {@code -foe false}, JMH also
   * keeps the earlier iterations of a fork that failed.
   */
  int completeForks() {
    JsonNode primary = json.path("primaryMetric");
    int iterations = json.path("measurementIterations").asInt(0);
    return (int)
        Stream.concat(
                primary.path("rawData").valueStream(),
                primary.path("rawDataHistogram").valueStream())
            .filter(fork -> fork.size() >= iterations)
            .count();
  }

  /**
   * Describes the iterations, for example {@code measured in 5 iterations of 2 s}. Returns an empty
   * string if they have no fixed length and no periods or turns.
   */
  String iterations() {
    if (turns.giveIntervals()) {
      return "in time windows that the designs take in turns, on each of %d sets of fresh JVMs"
          .formatted(forks());
    }
    if (periods.perFork() > 1 && forks() > 1) {
      return "as %d periods on each of %d sets of fresh JVMs".formatted(periods.perFork(), forks());
    }
    if (json.path("mode").asString("").equals("ss")) {
      return "";
    }
    String measured = "measured in " + iterations("measurement", "iteration");
    return json.path("warmupIterations").asInt(0) == 0
        ? measured
        : measured + " after " + iterations("warmup", "warm-up iteration");
  }

  private String iterations(String phase, String noun) {
    return Figures.count(json.path(phase + "Iterations").asInt(0), noun, noun + "s")
        + " of "
        + json.path(phase + "Time").asString("");
  }

  /**
   * Returns the number of trials in each iteration of a single-shot benchmark. JMH reports their
   * average.
   */
  int batch() {
    return Math.max(1, json.path("measurementBatchSize").asInt(1));
  }

  /** Returns the total number of trials that a single-shot benchmark measured. */
  int trials() {
    return batch() * values(json.path("primaryMetric")).stream().mapToInt(List::size).sum();
  }

  /** The values of a secondary result, in the order of forks and iterations. */
  List<Double> reported(String label) {
    return values(secondary(label)).stream().flatMap(List::stream).toList();
  }

  boolean hasCrashes() {
    return !reported("kills").isEmpty();
  }

  /** Whether this entry's benchmark runs trials that store their samples. */
  boolean hasSamples() {
    return combination.isPaired() || hasCrashes() || !reported("committed").isEmpty();
  }

  String unitOf(String label) {
    return unit(secondary(label));
  }

  /**
   * Whether the percentile that JMH reported in sampling mode agrees with its histogram of samples.
   * The rank may be off by one.
   */
  boolean ranksRightly(double percent) {
    JsonNode primary = json.path("primaryMetric");
    double stated = primary.path("scorePercentiles").path(Double.toString(percent)).asDouble(0);
    long all = 0;
    long below = 0;
    long notAbove = 0;
    for (JsonNode fork : primary.path("rawDataHistogram")) {
      for (JsonNode pair : fork.valueStream().flatMap(JsonNode::valueStream).toList()) {
        long count = pair.path(1).asLong(0);
        all += count;
        below += rounded(pair.path(0).asDouble()) < rounded(stated) ? count : 0;
        notAbove += rounded(pair.path(0).asDouble()) <= rounded(stated) ? count : 0;
      }
    }
    double rank = percent / 100 * (all + 1);
    return below <= rank + 1 && notAbove >= rank - 1;
  }

  boolean isUndecided() {
    return isSet("undecided");
  }

  private JsonNode secondary(String label) {
    return json.path("secondaryMetrics").path(label);
  }

  boolean isSet(String label) {
    return secondary(label).path("score").asDouble(0) > 0
        || reported(label).stream().anyMatch(value -> value > 0);
  }

  /** Whether a fork reported a positive value. JMH lists every fork, even one without values. */
  boolean isSet(String label, int fork) {
    return secondary(label)
        .path("rawData")
        .path(fork)
        .valueStream()
        .anyMatch(value -> value.asDouble(0) > 0);
  }

  List<Score> scores() {
    List<Score> scores = new ArrayList<>();
    for (Cell cell : combination.cells()) {
      Stream<MainFigure> ratios =
          Labels.denominators(cell, combination.cells()).stream()
              .filter(other -> !missedRate(cell) && !missedRate(other))
              .map(other -> MainFigure.against(cell, other));
      Stream.concat(MainFigure.SECONDARY.stream(), ratios)
          .forEach(main -> fromSecondary(cell, main).ifPresent(scores::add));
    }
    // Prefer the secondary results, because the primary score of a trial is only its duration.
    return scores.isEmpty() && !combination.isPaired() ? fromPrimary() : scores;
  }

  /** Whether the nodes of a design shared one server JVM. */
  boolean sharesServerJvm(Cell cell) {
    return cell.topology() == Topology.SHARED && isSet(Labels.SERVER_JVM);
  }

  /** Whether a cell of a paired benchmark missed its rate in any fork. */
  boolean missedRate(Cell cell) {
    return combination.isPaired()
        && isSet(Labels.mark(label(cell, MainFigure.P50), Mark.SATURATED));
  }

  private String label(Cell cell, MainFigure main) {
    return combination.isPaired() ? Labels.of(cell, combination.cells(), main.name()) : main.name();
  }

  private Optional<Score> fromSecondary(Cell cell, MainFigure main) {
    if (main.equals(MainFigure.CRASHES) && isUndecided()) {
      // A trial could not decide whether the cluster survived a crash. Report no value, because
      // that trial might have tolerated fewer crashes than the others.
      Figure none = Figure.missing("kills", CrashCounts.UNDECIDED);
      return Optional.of(new Score(this, cell, main, none, List.of(), "fewest in any trial"));
    }
    if ((main.equals(MainFigure.P50) || main.equals(MainFigure.P99)) && missedRate(cell)) {
      // The other forks' values would describe only the clusters that happened to keep up.
      Figure none =
          Figure.missing("ms", LoadFigures.RATE_MISSED).withMarks(List.of(Mark.SATURATED));
      return Optional.of(new Score(this, cell, main, none, List.of(), "averaged over forks"));
    }
    return turns
        .p99(cell, main)
        .map(p99 -> new Score(this, cell, main, p99.figure(), p99.values(), "all forks pooled"))
        .or(() -> score(cell, main, secondary(label(cell, main))));
  }

  private List<Score> fromPrimary() {
    Cell cell = combination.cells().get(0);
    JsonNode primary = json.path("primaryMetric");
    boolean isRate = json.path("mode").asString("").equals("thrpt");
    List<Score> scores = new ArrayList<>();
    if (primary.has("rawDataHistogram")) {
      scores.add(pooled(cell, MainFigure.P50, "50.0"));
      scores.add(pooled(cell, MainFigure.P99, "99.0"));
    }
    score(cell, isRate ? MainFigure.THROUGHPUT : MainFigure.MEAN, primary).ifPresent(scores::add);
    if (isRate) {
      fromSecondary(cell, MainFigure.RECORDS).ifPresent(scores::add);
    }
    return scores;
  }

  private Score pooled(Cell cell, MainFigure main, String percentile) {
    JsonNode primary = json.path("primaryMetric");
    double value = rounded(primary.path("scorePercentiles").path(percentile).asDouble());
    return new Score(
        this,
        cell,
        main,
        marked(Figure.of(value, unit(primary), forks()), cell, main, List.of()),
        List.of(List.of(value)),
        "one operation at a time per thread, all forks pooled");
  }

  private static String unit(JsonNode metric) {
    return metric.path("scoreUnit").asString("").replaceFirst("/op$", "");
  }

  private static List<List<Double>> values(JsonNode metric) {
    return valuesByFork(metric).stream().filter(fork -> !fork.isEmpty()).toList();
  }

  /** Keeps the forks without a value, so that the positions match those of the marks. */
  private static List<List<Double>> valuesByFork(JsonNode metric) {
    Stream<List<Double>> forks =
        metric.has("rawDataHistogram")
            ? metric
                .path("rawDataHistogram")
                .valueStream()
                .map(fork -> List.of(meanOfSamples(fork)))
            : metric
                .path("rawData")
                .valueStream()
                .map(fork -> fork.valueStream().map(one -> one.asDouble(Double.NaN)).toList());
    return forks.map(fork -> fork.stream().filter(Double::isFinite).toList()).toList();
  }

  /**
   * Returns the mean of one fork in JMH's sampling mode. Each iteration of the fork is a list of
   * (value, count) pairs.
   */
  private static double meanOfSamples(JsonNode fork) {
    List<JsonNode> pairs = fork.valueStream().flatMap(JsonNode::valueStream).toList();
    return pairs.stream().mapToDouble(one -> one.path(0).asDouble() * one.path(1).asDouble()).sum()
        / pairs.stream().mapToDouble(one -> one.path(1).asDouble()).sum();
  }

  private Optional<Score> score(Cell cell, MainFigure main, JsonNode metric) {
    String unit = unit(metric);
    List<List<Double>> values = values(metric);
    if (values.isEmpty()) {
      return Optional.empty();
    }
    DoubleSummaryStatistics all =
        values.stream().flatMap(List::stream).mapToDouble(one -> one).summaryStatistics();
    int trials = (int) all.getCount();
    Map.Entry<Figure, String> found =
        switch (main.kind()) {
          case TOLERANCE -> Map.entry(Figure.of(all.getMin(), unit, trials), "fewest in any trial");
          case TOTAL -> Map.entry(Figure.of(all.getSum(), unit, trials), "total of all trials");
          case OUTAGE -> Map.entry(mean(values, unit, trials), "averaged over forks");
          case LATENCY, TAIL, RATE ->
              Map.entry(
                  withInterval(mean(values, unit, values.size()), values, cell, main),
                  "averaged over forks");
        };
    Figure marked = marked(found.getKey(), cell, main, valuesByFork(metric));
    return Optional.of(new Score(this, cell, main, marked, values, found.getValue()));
  }

  private Figure withInterval(Figure mean, List<List<Double>> values, Cell cell, MainFigure main) {
    return turns.areStored()
        ? turns.applyTo(mean, values, cell, main)
        : periods.applyTo(mean, cell, main);
  }

  /**
   * Returns the mean over the forks. Its interval uses only the spread across forks, because the
   * iterations of one fork share a cluster.
   */
  private static Figure mean(List<List<Double>> values, String unit, int sample) {
    double[] forks =
        values.stream()
            .mapToDouble(fork -> fork.stream().mapToDouble(one -> one).sum() / fork.size())
            .toArray();
    double mean = StatUtils.mean(forks);
    if (forks.length < FORKS_FOR_INTERVAL) {
      return Figure.of(rounded(mean), unit, sample);
    }
    double margin = FewRepetitions.meanMargin(forks);
    return new Figure(
        rounded(mean),
        unit,
        rounded(Math.max(0, mean - margin)),
        rounded(mean + margin),
        false,
        sample,
        "");
  }

  private Figure marked(Figure figure, Cell cell, MainFigure main, List<List<Double>> values) {
    if (rules.countsMarkedForks()) {
      ForkMarks marks = marks(cell, main);
      return figure.withMarks(marks.carried(main.kind(), values)).withRemark(marks.remark());
    }
    return figure.withMarks(
        Stream.of(Mark.values())
            .filter(mark -> isSet(Labels.mark(mark)) || isSet(Labels.mark(label(cell, main), mark)))
            .toList());
  }

  ForkMarks marks(Cell cell, MainFigure main) {
    return ForkMarks.of(this, label(cell, main));
  }
}
