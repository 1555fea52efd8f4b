package io.rvi.bench.internal.report;

import io.rvi.bench.internal.document.Block.Answer;
import io.rvi.bench.internal.document.Chart;
import io.rvi.bench.internal.document.Sentence;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Collects what the experiments have to say about a run. */
public final class Outline {
  private static final int FINDINGS_MAX = 5;

  final List<Chart> overview = new ArrayList<>();
  final List<Answer> answers = new ArrayList<>();
  final Map<String, String> unmeasured = new LinkedHashMap<>();
  private final Map<Rank, List<Sentence>> findings = new EnumMap<>(Rank.class);

  private final Headlines headlines;
  boolean hasSteadyLoad;
  boolean variesDetection;

  Outline(FigureBook book) {
    headlines = new Headlines(book);
  }

  /** How much a finding matters, most important first. */
  public enum Rank {
    SAFETY,
    HEADLINE,
    MAJOR,
    SUPPORTING,
    MINOR
  }

  /** Where an experiment offers its figures to the sections that span experiments. */
  public Headlines headlines() {
    return headlines;
  }

  /**
   * Says that latency was measured under the run's steady load, which the conditions then state.
   */
  public void measuredSteadyLoad() {
    hasSteadyLoad = true;
  }

  /** Says that some trials overrode the run's failure detection time. */
  public void variedDetection() {
    variesDetection = true;
  }

  /** Offers a sentence, without its full stop, for the first screen. */
  public void finding(Rank rank, Sentence sentence) {
    findings.computeIfAbsent(rank, key -> new ArrayList<>()).add(sentence.between("", "."));
  }

  /** Puts a chart and its finding on the first screen. */
  public void overview(Chart chart) {
    overview.add(chart);
    finding(Rank.HEADLINE, chart.finding());
  }

  /** Adds a section, and offers its chart's finding. The text has at most 80 words. */
  public void answer(Rank rank, String question, Chart chart, Sentence text) {
    answers.add(new Answer(question, chart, text));
    finding(rank, chart.finding());
  }

  /** Names something that the run lacks, and the arguments of {@code run} that measure it. */
  public void unmeasured(String what, String arguments) {
    unmeasured.put(what, arguments);
  }

  List<Sentence> findings() {
    return findings.values().stream().flatMap(List::stream).limit(FINDINGS_MAX).toList();
  }

  List<Chart> charts() {
    return Stream.concat(overview.stream(), answers.stream().map(Answer::chart)).toList();
  }
}
