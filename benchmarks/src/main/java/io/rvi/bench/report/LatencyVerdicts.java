package io.rvi.bench.report;

import io.rvi.bench.experiment.DecisionTable;
import io.rvi.bench.experiment.Findings;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.experiment.Tables;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.result.FigureId;
import io.rvi.bench.stats.Comparison;
import io.rvi.bench.stats.Mark;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Whose appends take longer, where two cells differ in their backend alone: the ratio of medians
 * over repetitions, its interval, and what it comes to. Beside it each cell against itself, one
 * half of its repetitions against the other: where that differs, the cell is compared with no other
 * at that percentile.
 */
final class LatencyVerdicts {
  /** The experiment in the ids of its figures. */
  static final String EXPERIMENT = "verdict";

  private static final String TITLE = "Latency compared";

  private static final List<String> HEADER =
      List.of("cell", "percentile", "against", "ratio", "95 % interval", "verdict");

  private static final List<String> LEGEND =
      List.of(
          "Ratio of the medians over repetitions, each on a cluster of its own, with a bootstrap"
              + " interval over them. A verdict takes all of the interval on one side of a band of"
              + " 10 % around 1, or within it; else more repetitions are needed.",
          "itself: every other repetition against the rest. Whatever is called slower or faster"
              + " there is the run's own noise, and the cell is not judged against any other.",
          "Sensitivity: the ratio of two backends stands here under each condition that the run"
              + " varied; rvi sensitivity has it for any other setting, a run for each.");

  private static final String ITSELF = "itself";
  private static final String NOT_JUDGED = "not judged";
  private static final String AGAINST = "against-";

  private LatencyVerdicts() {}

  /** One ratio: a cell's percentile over that of another backend, or of its other half. */
  private record Ratio(
      FigureId id, String against, Comparison comparison, int forks, boolean isDoubted) {
    String percentile() {
      return id.metric().replaceAll("\\..*", "");
    }

    String verdict() {
      return isDoubted ? NOT_JUDGED : comparison.verdict().name().toLowerCase(Locale.ROOT);
    }

    /** A ratio inherits the marks of both its terms. */
    List<Mark> marks(DecisionTable table) {
      List<String> cells = List.of(id.cell(), otherCell(id).orElse(id.cell()));
      return table.rows().stream()
          .filter(row -> cells.contains(row.cell()))
          .map(row -> (percentile().equals("p50") ? row.load().p50() : row.load().p99()).marks())
          .reduce(List.of(), Mark::union);
    }

    boolean isOfItself() {
      return against.equals(ITSELF);
    }

    /** Whether it says that two sets of clusters differ. */
    boolean differs() {
      return comparison.verdict() == Comparison.Verdict.FASTER
          || comparison.verdict() == Comparison.Verdict.SLOWER;
    }

    /** The same, of a cell that differs from itself, or against one. */
    Ratio doubtedIf(boolean isNoise) {
      return new Ratio(id, against, comparison, forks, isNoise);
    }
  }

  private static List<Ratio> ratios(Plan plan, Findings findings) {
    Map<FigureId, double[]> latencies = ForkLatencies.of(findings);
    List<Ratio> ratios = new ArrayList<>();
    latencies.forEach(
        (of, forks) -> {
          String conditions = conditions(of);
          latencies.forEach(
              (other, its) -> {
                boolean isPair =
                    other.metric().equals(of.metric())
                        && conditions(other).equals(conditions)
                        && backend(other).compareTo(backend(of)) < 0;
                if (isPair) {
                  ratios.add(ratio(of, backend(other), forks, its, plan.seed()));
                }
              });
          ratios.add(ratio(of, ITSELF, half(forks, 0), half(forks, 1), plan.seed()));
        });
    Set<String> noisy =
        ratios.stream()
            .filter(ratio -> ratio.isOfItself() && ratio.differs())
            .map(ratio -> ratio.id().cell() + ratio.percentile())
            .collect(Collectors.toSet());
    return ratios.stream().map(ratio -> ratio.doubtedIf(isNoise(ratio, noisy))).toList();
  }

  private static boolean isNoise(Ratio ratio, Set<String> noisy) {
    String other = otherCell(ratio.id()).orElse("");
    return !ratio.isOfItself()
        && (noisy.contains(ratio.id().cell() + ratio.percentile())
            || noisy.contains(other + ratio.percentile()));
  }

  /**
   * Why some of the comparisons are not judged: cells whose repetitions differ among themselves.
   *
   * @param plan of the run
   * @param findings of the run
   * @return one for each cell and percentile; empty when all is well, and where there are too few
   *     repetitions to tell
   */
  static List<String> doubts(Plan plan, Findings findings) {
    return ratios(plan, findings).stream()
        .filter(ratio -> ratio.isOfItself() && ratio.differs())
        // A noisy tail is left unjudged, but does not degrade the bundle.
        .filter(ratio -> !plan.marksFigures() || ratio.percentile().equals("p50"))
        .map(
            ratio ->
                ratio.id().cell()
                    + ": NOISE: half of its repetitions are "
                    + ratio.verdict()
                    + " than the others at "
                    + ratio.percentile())
        .toList();
  }

  private static Ratio ratio(FigureId of, String against, double[] mine, double[] its, long seed) {
    String percentile = of.metric().replaceAll(".*\\.", "");
    return new Ratio(
        new FigureId(EXPERIMENT, of.cell(), percentile + "." + AGAINST + against),
        against,
        Comparison.of(mine, its, Comparison.DEFAULT_BAND, seed),
        mine.length,
        false);
  }

  private static double[] half(double[] forks, int from) {
    return IntStream.range(0, forks.length)
        .filter(fork -> fork % 2 == from)
        .mapToDouble(fork -> forks[fork])
        .toArray();
  }

  /** Whether a ratio is more than the noise of one of its cells. */
  static boolean isJudged(CitedFigure ratio) {
    return !ratio.note().equals(NOT_JUDGED);
  }

  /** The metric of a median's ratio to that of another cell, which differs in its backend alone. */
  static String medianAgainst(String cell) {
    return "p50." + AGAINST + backend(cell);
  }

  /** The cell that a figure compares its own with, if that is another. */
  static Optional<String> otherCell(FigureId id) {
    String against = id.metric().replaceAll(".*" + AGAINST, "");
    return against.equals(ITSELF) ? Optional.empty() : Optional.of(against + conditions(id));
  }

  private static String backend(FigureId id) {
    return backend(id.cell());
  }

  private static String backend(String cell) {
    return cell.replaceAll("-n\\d+-.*", "");
  }

  private static String conditions(FigureId id) {
    return id.cell().substring(backend(id).length());
  }

  /**
   * The table.
   *
   * @param plan of the run
   * @param findings of the run
   * @return none where there are too few repetitions for intervals
   */
  static List<SideTable> of(Plan plan, Findings findings) {
    List<Ratio> ratios = ratios(plan, findings);
    DecisionTable table = Tables.of(plan, findings);
    return ratios.isEmpty()
        ? List.of()
        : List.of(
            new SideTable(
                TITLE,
                finding(ratios),
                HEADER,
                ratios.stream().map(ratio -> row(ratio, table)).toList(),
                IntStream.range(0, HEADER.size()).boxed().toList(),
                LEGEND,
                ratios.stream()
                    .map(ratio -> Arrays.asList("", "", "", ratio.id().toString(), "", ""))
                    .toList()));
  }

  private static String finding(List<Ratio> ratios) {
    List<String> words = new ArrayList<>();
    for (Ratio ratio : ratios) {
      if (!ratio.against().equals(ITSELF) && ratio.percentile().equals("p50")) {
        words.add(ratio.id().cell() + " " + words(ratio) + " " + ratio.against());
      }
    }
    return "Median append: " + (words.isEmpty() ? "one backend alone" : String.join(", ", words));
  }

  private static String words(Ratio ratio) {
    if (ratio.isDoubted()) {
      return "is " + NOT_JUDGED + " against";
    }
    return switch (ratio.comparison().verdict()) {
      case FASTER -> "is faster than";
      case SLOWER -> "is slower than";
      case EQUIVALENT -> "is within a tenth of";
      case INCONCLUSIVE -> "is not decided against";
    };
  }

  private static List<String> row(Ratio ratio, DecisionTable table) {
    return List.of(
        ratio.id().cell(),
        ratio.percentile(),
        ratio.against(),
        String.format(Locale.ROOT, "%.3gx", ratio.comparison().ratio().estimate())
            + Mark.suffix(ratio.marks(table)),
        String.format(
            Locale.ROOT,
            "%.3g to %.3g",
            ratio.comparison().ratio().low(),
            ratio.comparison().ratio().high()),
        ratio.verdict());
  }

  /** The figures, under their ids. */
  static List<CitedFigure> figures(Plan plan, Findings findings) {
    DecisionTable table = Tables.of(plan, findings);
    return ratios(plan, findings).stream()
        .map(
            ratio ->
                new CitedFigure(
                    ratio.id(),
                    ratio.comparison().ratio().estimate(),
                    ratio.comparison().ratio().low(),
                    ratio.comparison().ratio().high(),
                    false,
                    ratio.forks(),
                    "x",
                    ratio.verdict(),
                    ratio.marks(table)))
        .toList();
  }
}
