package io.rvi.bench.review;

import io.rvi.bench.analysis.Figures;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.render.Sentence;
import io.rvi.bench.report.Subject;
import io.rvi.bench.review.Limit.Measured;
import io.rvi.bench.review.Limit.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A cluster that the reader of a review operates, as measured by {@code rvi attach}. It is judged
 * as it is deployed, under the loads and faults of those runs.
 *
 * <p>A measured p99 shows that a limit is met only if the run's rate and record size were similar
 * to the reader's or higher. It shows that a limit is missed only if they were similar or lower.
 * The cluster meets a stall limit only if it always recovered and its longest stall has no warning
 * mark.
 */
record ExistingCluster(List<Source> sources, String name) {
  private static final String LOST = "records.lost";

  private record Found(Source source, CitedFigure figure) {
    double value() {
      return Figures.value(figure);
    }

    Sentence words(String before) {
      return source.cite(figure, figure.shortText()).between(before, "");
    }

    boolean isQuotable() {
      return source.isQuotable(figure);
    }

    Sentence sentence(String name, boolean isShown) {
      return isShown
          ? words(" Its " + name + " was ").say(".")
          : Sentence.of(" Its " + name + " has no reliable figure.");
    }

    Measured asP99(Load wanted) {
      return under(wanted, Measured.p99(source, figure, words("a p99 of ")));
    }

    Measured asMedian(Load wanted) {
      return under(wanted, Measured.median(source, figure, words("a median of ")));
    }

    private Measured under(Load wanted, Measured time) {
      Load run = new Load(source.rate(), source.recordBytes());
      return time.onlyIf(wanted.isCoveredBy(run), wanted.covers(run));
    }

    /**
     * Treats the figure as a stall. An observed stall counts even if the cluster never recovered
     * from it.
     */
    Measured asStall() {
      Measured usual = Measured.stall(source, figure, words("a stall of "), 0);
      return new Measured(figure, usual.words(), usual.canAdmit(), figure.marks().isEmpty(), 0);
    }
  }

  /** Returns one cluster for each distinct name, with all its sources in order of preference. */
  static List<ExistingCluster> of(List<Source> sources) {
    Map<String, List<Source>> byName = new LinkedHashMap<>();
    for (Source source : sources) {
      source
          .data()
          .figures()
          .matching(source.experiment(Subject.EXISTING_CLUSTERS), LOST)
          .forEach(
              figure ->
                  byName
                      .computeIfAbsent(figure.id().cell(), name -> new ArrayList<>())
                      .add(source));
    }
    return byName.entrySet().stream()
        .map(one -> new ExistingCluster(one.getValue(), one.getKey()))
        .toList();
  }

  Times times(Load load) {
    Sentence opening = new Sentence().strong("Existing cluster " + name + ":");
    Optional<Found> lost = positive(LOST);
    Optional<Found> stopped = positive("fault.stopped");
    lost.ifPresent(one -> opening.say(" ").append(ruledOut(one.words("it lost "), one)));
    stopped.ifPresent(
        one ->
            opening
                .say(" ")
                .append(
                    ruledOut(
                        one.source().cite(one.figure(), "writes did not resume until the heal"),
                        one)));
    if (lost.isEmpty() && stopped.isEmpty()) {
      find(LOST).findFirst().ifPresent(one -> opening.append(one.words(" It lost ")).say("."));
      positive("fault.replicas-lost")
          .filter(one -> one.source().doubts(one.figure()).isEmpty())
          .ifPresent(
              one ->
                  opening.append(
                      one.source()
                          .cite(
                              one.figure(), Figures.count((int) one.value(), "replica", "replicas"))
                          .between(" It kept writing without ", ".")));
    }
    Optional<Found> median = find("append.p50").findFirst();
    Optional<Found> p99 =
        find("append.p99")
            .filter(one -> median.stream().allMatch(other -> other.source().equals(one.source())))
            .findFirst();
    List<Found> stalls = worstFirst("stall.max");
    List<Found> unrecovered = worstFirst("unrecovered");
    describeLatency(opening, median, p99);
    // A problem of the run, such as a cluster that never recovered, does not undo a stall.
    stalls.stream()
        .findFirst()
        .ifPresent(
            one -> opening.append(one.sentence("longest stall", one.figure().marks().isEmpty())));
    unrecovered.forEach(
        one -> opening.say(" It was not seen to recover in run " + one.source().key() + "."));
    return new Times(
        opening,
        limit(
            load.isGiven() ? "p99 limit at " + load.words() : "p99 limit",
            Stream.concat(
                p99.stream().map(one -> one.asP99(load)),
                median.filter(any -> p99.isPresent()).stream().map(one -> one.asMedian(load)))),
        stopped.isEmpty()
            ? stallLimit(stalls, unrecovered.isEmpty())
            : Limit.of(
                Map.of(
                    0.0, new Verdict(Limit.Status.MISSED, Sentence.of("It meets no stall limit."))),
                List.of()));
  }

  /** Names the load once, with the median or else with the p99. */
  private static void describeLatency(Sentence text, Optional<Found> median, Optional<Found> p99) {
    Optional<Found> quoted = median.filter(Found::isQuotable);
    quoted.ifPresent(one -> text.append(one.words(" Its median was ")).say(atLoad(one) + "."));
    p99.ifPresent(
        one ->
            text.append(
                one.sentence("p99" + (quoted.isPresent() ? "" : atLoad(one)), one.isQuotable())));
  }

  private static String atLoad(Found found) {
    return " at " + found.source().data().meanings().basis(found.figure()).load();
  }

  private List<Found> worstFirst(String metric) {
    return Stream.concat(find("fault." + metric), find("watch." + metric))
        .filter(one -> one.value() > 0)
        .sorted(Comparator.comparingDouble(Found::value).reversed())
        .toList();
  }

  /**
   * Returns the verdicts on stall limits. Any stall can show that a limit is missed. Only the
   * longest stall can show that a limit is met, and only if all outages ended.
   */
  private static Limit stallLimit(List<Found> all, boolean recovered) {
    boolean ended = recovered && all.stream().noneMatch(one -> one.figure().atLeast());
    return limit(
        "stall limit",
        all.stream().map(one -> one.asStall().onlyIf(ended && one.equals(all.get(0)), true)));
  }

  /**
   * Returns the reason why the cluster is ruled out. The reason names the run that showed the
   * problem, because that may not be the latest run.
   */
  private static Sentence ruledOut(Sentence why, Found in) {
    return Verdict.missed(why.say(" in run " + in.source().key() + ".")).reason();
  }

  private static Limit limit(String name, Stream<Measured> times) {
    return Limit.of(
        Map.of(0.0, Verdict.open("This run does not decide the " + name + ".")), times.toList());
  }

  private Optional<Found> positive(String metric) {
    return find(metric).filter(one -> one.value() > 0).findFirst();
  }

  private Stream<Found> find(String metric) {
    return sources.stream()
        .flatMap(
            source ->
                source
                    .data()
                    .figures()
                    .measured(source.experiment(Subject.EXISTING_CLUSTERS), name, metric)
                    .map(figure -> new Found(source, figure))
                    .stream());
  }
}
