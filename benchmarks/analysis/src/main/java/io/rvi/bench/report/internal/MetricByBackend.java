package io.rvi.bench.report.internal;

import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.report.internal.document.Sentence;
import io.rvi.bench.result.CitedFigure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** One metric of each backend under equal conditions, and what can be said of it. */
public record MetricByBackend(ReportData data, List<Reading> all) {
  /** Of more backends than this, a sentence names only the lowest and the highest. */
  private static final int LISTED_MAX = 3;

  /** A figure that has a value. */
  public record Reading(Row row, CitedFigure figure) {
    /** The figure's value. */
    public double value() {
      return Figures.value(figure);
    }
  }

  /** Under the conditions that most backends share, preferring three replicas. */
  public static MetricByBackend of(ReportData data, String experiment, String metric) {
    return of(data, experiment, metric, row -> true);
  }

  /** The same among some of the cells. */
  public static MetricByBackend of(
      ReportData data, String experiment, String metric, Predicate<Row> among) {
    Map<List<Object>, Map<String, Reading>> groups = new LinkedHashMap<>();
    for (Row row :
        data.table().rows().stream().filter(among).sorted(ReportData.PREFERRED).toList()) {
      List<Object> key = List.of(row.replicas(), row.flush(), row.recordBytes());
      Map<String, Reading> group = groups.computeIfAbsent(key, absent -> new TreeMap<>());
      data.book()
          .measured(experiment, row.cell(), metric)
          .ifPresent(figure -> group.putIfAbsent(row.backend(), new Reading(row, figure)));
    }
    Map<String, Reading> best =
        groups.values().stream().reduce(Map.of(), (a, b) -> b.size() > a.size() ? b : a);
    return new MetricByBackend(data, List.copyOf(best.values()));
  }

  /** Another metric of the same cells, where they have it. */
  public MetricByBackend with(String experiment, String metric) {
    List<Reading> others = new ArrayList<>();
    for (Row row : rows()) {
      data.book()
          .measured(experiment, row.cell(), metric)
          .ifPresent(one -> others.add(new Reading(row, one)));
    }
    return new MetricByBackend(data, others);
  }

  /** Those that meet a condition. */
  public MetricByBackend where(Predicate<Reading> condition) {
    return new MetricByBackend(data, all.stream().filter(condition).toList());
  }

  /** Whether no backend has the metric. */
  public boolean isEmpty() {
    return all.isEmpty();
  }

  /** The cells, by backend. */
  public List<Row> rows() {
    return all.stream().map(Reading::row).toList();
  }

  /** Such as {@code isr and raft}. */
  public String backends() {
    return Sentence.names(rows().stream().map(Row::backend));
  }

  /** Such as {@code isr (min ISR 1) and raft}. */
  public String names() {
    return Sentence.names(rows().stream().map(data::name));
  }

  /** The names and the form of a verb that agrees with them, followed by a space. */
  public String subject(String singular, String plural) {
    return names() + " " + (all.size() == 1 ? singular : plural) + " ";
  }

  /** Such as {@code 3 replicas}. */
  public String replicas() {
    return Figures.count(all.get(0).row().replicas(), "replica", "replicas");
  }

  /** Such as {@code 0.6 ms for isr and 3.1 ms for raft}. */
  public Sentence values() {
    if (all.size() <= LISTED_MAX) {
      return Sentence.list(all.stream().map(this::value).toList());
    }
    List<Reading> sorted = sorted();
    CitedFigure first = sorted.get(0).figure();
    if (all.stream().allMatch(one -> one.figure().shortText().equals(first.shortText()))) {
      return new Sentence().show(first, words(first)).say(" for " + backends());
    }
    return value(sorted.get(0))
        .between("between ", " and ")
        .append(value(sorted.get(all.size() - 1)));
  }

  private Sentence value(Reading one) {
    return new Sentence()
        .show(one.figure(), words(one.figure()))
        .say(" for " + data.name(one.row()));
  }

  private static String words(CitedFigure figure) {
    return Sentence.singular(figure.shortText()).replace(">=", "at least");
  }

  private List<Reading> sorted() {
    return all.stream().sorted(Comparator.comparingDouble(Reading::value)).toList();
  }

  /**
   * The values after some opening words, and what keeps them from being ranked.
   *
   * @param sample what the sample size counts, such as {@code cluster}
   */
  public Sentence statement(String opening, String sample) {
    return values().between(opening + " ", reservations(sample));
  }

  /** Such as {@code " (1 cluster each, cold JVMs)"}; empty if the values can be ranked. */
  public String reservations(String sample) {
    return reservations(sample, true);
  }

  /** The same for values that a {@link Contrast} has told apart. */
  public String limits(String sample) {
    return reservations(sample, false);
  }

  private String reservations(String sample, boolean ranksAll) {
    List<CitedFigure> figures = all.stream().map(Reading::figure).toList();
    StringJoiner words = new StringJoiner(", ", " (", ")").setEmptyValue("");

    if (!figures.stream().allMatch(Figures::hasInterval)) {
      words.add(Figures.sample(figures, sample) + (all.size() > 1 ? " each" : ""));
    } else if (ranksAll && overlaps()) {
      words.add(
          all.size() > 2 ? "some intervals overlap" : "no clear difference: the intervals overlap");
    }
    data.book().pooling(figures).ifPresent(words::add);
    new Caveats(data).of(figures).forEach(words::add);
    return words.toString();
  }

  private boolean overlaps() {
    List<Reading> sorted = sorted();
    return IntStream.range(1, all.size())
        .anyMatch(
            i -> Figures.low(sorted.get(i).figure()) <= Figures.high(sorted.get(i - 1).figure()));
  }
}
