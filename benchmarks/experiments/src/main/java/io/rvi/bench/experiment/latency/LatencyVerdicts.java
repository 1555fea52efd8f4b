package io.rvi.bench.experiment.latency;

import io.rvi.bench.analysis.CellName;
import io.rvi.bench.analysis.DecisionTables;
import io.rvi.bench.analysis.DescribedFigure;
import io.rvi.bench.analysis.FewRepetitions;
import io.rvi.bench.analysis.Figures;
import io.rvi.bench.analysis.Measurement;
import io.rvi.bench.analysis.PairedRatio;
import io.rvi.bench.analysis.Pairing;
import io.rvi.bench.figure.DecisionTable;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.figure.Problem;
import io.rvi.bench.figure.Severity;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Rules;
import io.rvi.bench.render.Section;
import io.rvi.bench.report.Columns;
import io.rvi.bench.stats.Comparison;
import io.rvi.bench.stats.Interval;
import io.rvi.bench.stats.Mark;
import io.rvi.bench.verify.StoredValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Compares the latency of cells that differ only in their backend. As a noise check, it also
 * compares one half of each cell's repetitions with the other half. If the halves differ at a
 * percentile, the cell's unpaired comparisons at that percentile get no verdict. Paired comparisons
 * (of medians that were measured in alternating slices) still get one.
 */
final class LatencyVerdicts {
  private static final List<String> LEGEND =
      List.of(
          "Each ratio compares medians over clusters, in pairs if they took turns. A"
              + " verdict requires the whole interval to lie above, below or within a 10%"
              + " band around 1.",
          "itself: odd repetitions against even ones. A difference there is noise, and"
              + " the cell is then compared with others only in pairs.",
          "Use rvi sensitivity to see how a ratio depends on other settings.");

  private static final String MEANING = "The ratio of two append latencies";
  private static final String ITSELF = "itself";
  private static final String NOT_JUDGED = "not judged";
  private static final String AGAINST = ".against-";

  private final Plan plan;
  private final Findings findings;
  private final List<Ratio> ratios = new ArrayList<>();

  /**
   * The ratio of a cell's percentile to the same percentile of another backend, or the ratio
   * between the two halves of the cell's repetitions.
   */
  private record Ratio(
      String cell,
      String percentile,
      String against,
      Comparison comparison,
      int forks,
      boolean isPaired) {
    String id() {
      return id(percentile);
    }

    String id(String of) {
      return StoredValues.VERDICT + "/" + cell + "/" + of + AGAINST + against;
    }

    String words(String of) {
      return of + (against.equals(ITSELF) ? ", odd over even repetitions" : "");
    }

    boolean involves(String other) {
      return cells(FigureId.parse(id())).contains(other);
    }

    boolean isNoise() {
      return against.equals(ITSELF)
          && (comparison.verdict() == Comparison.Verdict.FASTER
              || comparison.verdict() == Comparison.Verdict.SLOWER);
    }
  }

  /** Compares all cells that have enough repetitions for an interval. */
  LatencyVerdicts(Plan plan, Findings findings) {
    this.plan = plan;
    this.findings = findings;
    Map<FigureId, double[]> latencies = ForkLatencies.of(plan, findings);
    for (Map.Entry<FigureId, double[]> own : latencies.entrySet()) {
      FigureId id = own.getKey();
      for (Map.Entry<FigureId, double[]> entry : latencies.entrySet()) {
        FigureId other = entry.getKey();
        if (other.metric().equals(id.metric())
            && conditions(other).equals(conditions(id))
            && backend(other).compareTo(backend(id)) < 0) {
          add(id, backend(other), own.getValue(), entry.getValue());
        }
      }
      add(id, ITSELF, half(own.getValue(), 0), half(own.getValue(), 1));
    }
  }

  private void add(FigureId id, String against, double[] own, double[] other) {
    Comparison unpaired =
        Pairing.applies(plan)
            ? FewRepetitions.compare(own, other, plan.seed())
            : Comparison.of(own, other, Comparison.DEFAULT_BAND, plan.seed());
    Optional<Comparison> paired =
        against.equals(ITSELF) || !id.metric().equals(LatencyAnalysis.P50)
            ? Optional.empty()
            : paired(id.cell(), against + conditions(id))
                .map(ratio -> new Comparison(ratio, unpaired.band(), unpaired.a12()));
    String percentile = id.metric().replaceAll(".*\\.", "");
    ratios.add(
        new Ratio(
            id.cell(),
            percentile,
            against,
            paired.orElse(unpaired),
            own.length,
            paired.isPresent()));
  }

  private Optional<Interval> paired(String cell, String other) {
    return PairedRatio.of(Pairing.medians(findings, cell), Pairing.medians(findings, other))
        .flatMap(PairedRatio::acrossRepetitions);
  }

  private static double[] half(double[] forks, int from) {
    return IntStream.range(0, forks.length)
        .filter(fork -> fork % 2 == from)
        .mapToDouble(fork -> forks[fork])
        .toArray();
  }

  private static String backend(FigureId id) {
    return CellName.of(id.cell()).map(CellName::backend).orElse(id.cell());
  }

  private static String conditions(FigureId id) {
    return id.cell().substring(backend(id).length());
  }

  /** The one or two cells that a ratio compares. */
  static List<String> cells(FigureId ratio) {
    String against = ratio.metric().replaceFirst(".*?" + Pattern.quote(AGAINST), "");
    return against.equals(ITSELF)
        ? List.of(ratio.cell())
        : List.of(ratio.cell(), against + conditions(ratio));
  }

  private boolean isDoubted(Ratio ratio) {
    return !ratio.against().equals(ITSELF)
        && !ratio.isPaired()
        && ratios.stream()
            .filter(noise -> noise.isNoise() && noise.percentile().equals(ratio.percentile()))
            .anyMatch(noise -> ratio.involves(noise.cell()));
  }

  private String verdict(Ratio ratio) {
    return isDoubted(ratio)
        ? NOT_JUDGED
        : ratio.comparison().verdict().name().toLowerCase(Locale.ROOT);
  }

  /**
   * Whether the backends were measured in alternating slices. If so, the host's drift between
   * repetitions cancels out in {@link LatencyRatios} and is not reported as a problem of the run.
   */
  private boolean isSuperseded() {
    return findings.cells().stream()
            .anyMatch(found -> found.load() != null && found.load().slices() != null)
        && plan.cells().stream().noneMatch(cell -> Pairing.wasApart(plan, findings, cell));
  }

  /**
   * Returns a problem for each cell and percentile at which the two halves of the repetitions
   * differ.
   */
  public List<Problem> problems() {

    return ratios.stream()
        .filter(ratio -> ratio.isNoise() && !isSuperseded())
        // A noisy tail percentile gets no verdict, but does not degrade the bundle.
        .filter(ratio -> !Rules.of(plan).marksFigures() || ratio.percentile().equals("p50"))
        .map(
            ratio ->
                new Problem(
                    Severity.DEGRADED,
                    new Problem.Scope(LatencyAnalysis.NAME, ratio.cell(), "", true),
                    null,
                    "NOISE",
                    (ratio.cell() + ": NOISE: half of its repetitions are " + verdict(ratio))
                        + (" than the others at " + ratio.percentile())))
        .toList();
  }

  /** Whether the two halves of a cell's repetitions differ at a percentile. */
  boolean isNoisy(String cell, String percentile) {
    return ratios.stream()
        .anyMatch(
            one -> one.isNoise() && one.cell().equals(cell) && one.percentile().equals(percentile));
  }

  /**
   * Returns the ratios as figures. Each inherits the marks that its numerator and denominator have
   * in the decision table.
   */
  public List<DescribedFigure> figures(DecisionTable table) {
    List<DescribedFigure> figures =
        new ArrayList<>(columns(table).described(ratios, LatencyVerdicts::how));
    Set<String> ids = ratios.stream().map(Ratio::id).collect(Collectors.toSet());
    // Programs that read the figures expect a p99 verdict for each median verdict, so add its id
    // even if it has no value.
    for (Ratio median : ratios) {
      String id = median.id("p99");
      if (ids.add(id)) {
        Figure missing = Figure.missing("x", "a verdict needs a p99 from each repetition");
        figures.add(
            how(median)
                .statistic(Figures.cite(id, missing), MEANING + " (" + median.words("p99") + ")."));
      }
    }
    return figures;
  }

  private static Measurement how(Ratio ratio) {
    Measurement how = LatencyAnalysis.loads(ratio.cell(), ratio.forks());
    cells(FigureId.parse(ratio.id())).stream()
        .filter(cell -> !cell.equals(ratio.cell()))
        .forEach(how::comparing);
    return how;
  }

  private Figure figure(Ratio ratio, DecisionTable table) {
    List<Mark> marks =
        table.rows().stream()
            .filter(row -> ratio.involves(row.cell()))
            .map(row -> ratio.percentile().equals("p50") ? row.load().p50() : row.load().p99())
            .map(Figure::marks)
            .reduce(List.of(), Mark::union);
    Interval of = ratio.comparison().ratio();
    return new Figure(
        of.estimate(), "x", of.low(), of.high(), false, ratio.forks(), verdict(ratio), marks);
  }

  private Columns<Ratio> columns(DecisionTable table) {
    Columns<Ratio> c = new Columns<>(Ratio::id);
    c.about(ratio -> ratio.words(ratio.percentile()));
    c.show("cell", Ratio::cell);
    c.show("percentile", Ratio::percentile);
    c.show("against", Ratio::against);
    c.show("ratio", ratio -> figure(ratio, table)).cite("").means(MEANING + ".");
    c.show(
        "95 % interval", ratio -> Figures.cite(ratio.id(), figure(ratio, table)).shortInterval());
    c.show("verdict", this::verdict);
    return c;
  }

  List<Section> sections(DecisionTable table) {
    String caption = "Append latency over that of another backend, and of the cell itself";
    List<String> legend = new ArrayList<>(LEGEND);
    if (DecisionTables.pooling(findings, table.rows()).isPresent()) {
      legend.add("A pooled p99 gets no verdict, which needs a p99 from each repetition.");
    }
    return ratios.isEmpty()
        ? List.of()
        : List.of(columns(table).section("Latency compared", caption, ratios, legend));
  }
}
