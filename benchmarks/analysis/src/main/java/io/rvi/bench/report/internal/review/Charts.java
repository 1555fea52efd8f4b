package io.rvi.bench.report.internal.review;

import io.rvi.bench.report.internal.ConditionsText;
import io.rvi.bench.report.internal.Figures;
import io.rvi.bench.report.internal.document.BarPlot;
import io.rvi.bench.report.internal.document.Block.Conclusion;
import io.rvi.bench.report.internal.document.Sentence;
import io.rvi.bench.report.internal.review.Stalls.Lost;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The charts of latency and of stalls, each under one conclusion. A chart has the figures of a
 * single bundle, because the times of different runs must not be ranked.
 */
final class Charts {
  private final Library library;

  /** Many setups share a chart, and drawing one is slow. */
  private final Map<List<Object>, Conclusion> drawn = new HashMap<>();

  /**
   * A chart.
   *
   * @param statement its conclusion for a reader who does not see it; empty if it has none
   */
  record Drawn(Conclusion conclusion, String statement) {}

  private record Bar(Candidate design, Reading reading) {
    double low() {
      return Figures.low(reading.figure());
    }

    double high() {
      return Figures.high(reading.figure());
    }

    String backend() {
      return Words.backend(design.cell().backend());
    }

    boolean isReliable() {
      return Figures.hasInterval(reading.figure()) && reading.doubts().isEmpty();
    }
  }

  Charts(Library library) {
    this.library = library;
  }

  /** Up to two, for those measures that some bundle has. */
  List<Drawn> of(Evidence evidence) {
    return Stream.concat(
            evidence
                .latencies(Percentile.P50)
                .source()
                .flatMap(one -> latency(evidence, one))
                .stream(),
            evidence.stalls(Lost.LEADER).source().flatMap(one -> stalls(evidence, one)).stream())
        .toList();
  }

  private static List<Bar> bars(Readings readings, Source source) {
    return readings.from(source).entrySet().stream()
        .filter(one -> one.getValue().hasValue())
        .map(one -> new Bar(one.getKey(), one.getValue()))
        .toList();
  }

  private Optional<Drawn> latency(Evidence evidence, Source source) {
    Map<String, List<Bar>> groups = new LinkedHashMap<>();
    for (Percentile percentile : Percentile.values()) {
      groups.put(percentile.title(), bars(evidence.latencies(percentile), source));
    }
    for (Network.Kind kind : Network.Kind.values()) {
      groups.put(
          "p99 " + kind.second, bars(evidence.secondLatencies(kind, Percentile.P99), source));
    }
    List<Bar> medians = bars(evidence.latencies(Percentile.P50), source);
    Optional<String> finding = lowest(medians);
    String scope =
        medians.size() > 2 && medians.size() < evidence.designs.size()
            ? " among the " + Words.number(medians.size()) + " that were measured together"
            : "";
    String title = finding.orElse("This run cannot rank the designs by latency");
    return chart("append-latency", title, "Append latency", "cluster", groups, Reading::setting)
        .map(chart -> new Drawn(chart, finding.map(text -> text + scope + ".").orElse("")));
  }

  /** Medians are compared, because a pooled p99 supports no verdict. */
  private static Optional<String> lowest(List<Bar> medians) {
    if (medians.size() < 2 || !medians.stream().allMatch(Bar::isReliable)) {
      return Optional.empty();
    }
    Bar best = medians.stream().min(Comparator.comparingDouble(Bar::high)).orElseThrow();
    List<Bar> close = medians.stream().filter(one -> one.low() <= best.high()).toList();
    if (close.size() == medians.size()) {
      return Optional.of("No design in this run has a clearly lower median latency");
    }
    if (medians.size() == 2) {
      Bar other = medians.get(1 - medians.indexOf(best));
      return Optional.of(
          best.design().name() + " has a lower median latency than " + other.design().name());
    }
    String names = Sentence.names(close.stream().map(one -> one.design().name()));
    return Optional.of(
        names + (close.size() == 1 ? " has" : " have") + " the lowest median latency");
  }

  private Optional<Drawn> stalls(Evidence evidence, Source source) {
    Map<String, List<Bar>> groups = new LinkedHashMap<>();
    Map<String, List<Bar>> kills = new LinkedHashMap<>();
    for (Lost lost : Lost.values()) {
      List<Bar> own = solid(evidence, lost, source);
      List<Bar> killed = new ArrayList<>();
      for (Bar bar : own) {
        Stalls.afterKill(bar.reading(), lost)
            .ifPresent(one -> killed.add(new Bar(bar.design(), one)));
      }
      groups.put(killed.isEmpty() ? lost.title + " crashes" : lost.title + "'s zone lost", own);
      kills.put(lost.title + " crashes", killed);
    }
    kills.forEach(groups::putIfAbsent);
    Optional<String> finding =
        Stream.of(Lost.values())
            .flatMap(lost -> longer(solid(evidence, lost, source), lost.role).stream())
            .findFirst();
    String title = finding.orElse("This run cannot rank the designs by their stalls");
    String end =
        solid(evidence, Lost.LEADER, source).stream()
            .map(Bar::reading)
            .filter(one -> !evidence.stalls.applies(one))
            .findFirst()
            .map(one -> ", as measured " + evidence.stalls.place(one) + ".")
            .orElse(".");
    return chart(
            "stalls",
            title,
            "Write stall after a failure",
            "trial",
            groups,
            evidence.stalls::conditions)
        .map(chart -> new Drawn(chart, finding.map(text -> text + end).orElse("")));
  }

  private static List<Bar> solid(Evidence evidence, Lost lost, Source source) {
    return bars(evidence.stalls(lost), source).stream()
        .filter(one -> !one.reading().isThin())
        .toList();
  }

  /** Names the two sides of the first clear gap between the stalls. */
  private static Optional<String> longer(List<Bar> stalls, String lost) {
    if (!stalls.stream().allMatch(Bar::isReliable)) {
      return Optional.empty();
    }
    for (Bar bar : stalls.stream().sorted(Comparator.comparingDouble(Bar::high)).toList()) {
      List<Bar> brief = stalls.stream().filter(one -> one.high() <= bar.high()).toList();
      List<Bar> rest = stalls.stream().filter(one -> !brief.contains(one)).toList();
      if (!rest.isEmpty()
          && rest.stream()
              .allMatch(
                  one ->
                      one.low() > bar.high() && Stalls.isFarLonger(one.reading(), bar.reading()))) {
        boolean splitsBackend =
            rest.stream()
                .map(Bar::backend)
                .anyMatch(brief.stream().map(Bar::backend).toList()::contains);
        Function<Bar, String> name = splitsBackend ? one -> one.design().name() : Bar::backend;
        return Optional.of(
            ("Losing " + lost + " stalls " + Sentence.names(rest.stream().map(name)))
                + (" longer than " + Sentence.names(brief.stream().map(name))));
      }
    }
    return Optional.empty();
  }

  /** Empty if no group has a bar. */
  private Optional<Conclusion> chart(
      String id,
      String finding,
      String title,
      String sample,
      Map<String, List<Bar>> groups,
      Function<Reading, String> setting) {
    List<Bar> all = groups.values().stream().flatMap(List::stream).toList();
    if (all.isEmpty()) {
      return Optional.empty();
    }
    Source source = all.get(0).reading().source();
    return Optional.of(
        drawn.computeIfAbsent(
            List.of(id, groups),
            absent -> {
              BarPlot plot = new BarPlot(source.data().backends(), "ms");
              groups.forEach((group, bars) -> bars.forEach(bar -> add(plot, group, bar)));
              String conditions = setting.apply(all.get(0).reading());
              return new Conclusion(
                  source.standing().citation(),
                  new ConditionsText(source.data())
                      .chart(
                          id,
                          Sentence.of(finding),
                          title + ", measured",
                          plot,
                          sample,
                          conditions));
            }));
  }

  private void add(BarPlot plot, String group, Bar bar) {
    library.note(bar.reading());
    plot.add(group, bar.design().cell().backend(), bar.design().name(), bar.reading().figure());
  }
}
