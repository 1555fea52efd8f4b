package io.rvi.bench.report.internal.review;

import io.rvi.bench.report.internal.Figures;
import io.rvi.bench.report.internal.document.Sentence;
import io.rvi.bench.report.internal.review.Limit.Measured;
import io.rvi.bench.report.internal.review.Limit.Verdict;
import io.rvi.bench.result.CitedFigure;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A cluster that the reader runs, as one bundle of {@code rvi attach} measured it. It is judged as
 * it is deployed, under the load and the fault of that run.
 */
record ExistingCluster(Source source, String name) {
  private static final String LOST = "records.lost";

  /** Each name once, from the preferred source that has it. */
  static List<ExistingCluster> of(List<Source> sources) {
    Map<String, ExistingCluster> byName = new LinkedHashMap<>();
    for (Source source : sources) {
      source
          .data()
          .book()
          .matching(source.experiment(Subject.EXISTING_CLUSTERS), LOST)
          .map(figure -> new ExistingCluster(source, figure.id().cell()))
          .forEach(one -> byName.putIfAbsent(one.name, one));
    }
    return List.copyOf(byName.values());
  }

  Times times() {
    Sentence opening = new Sentence().strong("Existing cluster " + name + ":");
    figure(LOST)
        .ifPresent(
            lost ->
                opening
                    .say(" ")
                    .append(
                        Figures.value(lost) > 0
                            ? Verdict.missed(words("it lost ", lost)).reason()
                            : words("It lost ", lost))
                    .say("."));
    figure("fault.replicas-lost")
        .filter(count -> Figures.value(count) > 0 && source.doubts(count).isEmpty())
        .ifPresent(
            count ->
                opening.append(
                    source
                        .cite(
                            count, Figures.count((int) Figures.value(count), "replica", "replicas"))
                        .between(" It kept writing without ", ".")));
    Optional<CitedFigure> p99 = figure("append.p99");
    Optional<CitedFigure> stall = figure("fault.stall.max").or(() -> figure("watch.stall.max"));
    figure("append.p50")
        .ifPresent(
            one ->
                opening
                    .append(words(" Its median was ", one))
                    .say(" at " + source.data().meanings().basis(one).load() + "."));
    p99.ifPresent(one -> opening.append(words(" Its p99 was ", one)).say("."));
    stall.ifPresent(one -> opening.append(words(" Its longest stall was ", one)).say("."));
    return new Times(
        opening,
        limit("p99", p99.map(one -> Measured.p99(source, one, words("a p99 of ", one)))),
        limit(
            "stall", stall.map(one -> Measured.stall(source, one, words("a stall of ", one), 0))));
  }

  private static Limit limit(String name, Optional<Measured> time) {
    return Limit.of(
        Map.of(0.0, Verdict.open("This run does not decide the " + name + " limit.")),
        time.stream().toList());
  }

  private Sentence words(String before, CitedFigure figure) {
    return source.cite(figure, figure.shortText()).between(before, "");
  }

  private Optional<CitedFigure> figure(String metric) {
    return source
        .data()
        .book()
        .measured(source.experiment(Subject.EXISTING_CLUSTERS), name, metric);
  }
}
