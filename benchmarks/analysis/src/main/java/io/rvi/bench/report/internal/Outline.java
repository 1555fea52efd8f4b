package io.rvi.bench.report.internal;

import io.rvi.bench.report.internal.document.Block.Answer;
import io.rvi.bench.report.internal.document.Chart;
import io.rvi.bench.report.internal.document.Sentence;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Collects what the experiments have to say about a run. */
public final class Outline {
  private static final int CONCLUSIONS_MAX = 5;

  final Map<String, String> unmeasured = new LinkedHashMap<>();
  private final List<Sentence> warnings = new ArrayList<>();
  private final Map<Topic, List<Sentence>> conclusions = new EnumMap<>(Topic.class);
  private final Map<Topic, List<Answer>> answers = new EnumMap<>(Topic.class);
  private final Headlines headlines;
  boolean hasSteadyLoad;
  boolean variesDetection;
  private boolean listsUnmeasured = true;

  Outline(FigureIndex book) {
    headlines = new Headlines(book);
  }

  /** What a conclusion or an answer is about, in the order of its weight in a decision. */
  public enum Topic {
    CRASHES,
    STALLS,
    DISK_LOSS,
    POWER_LOSS,
    LATENCY,
    OTHER
  }

  /** What a conclusion follows from. */
  public enum Cause {
    PROTOCOL(" Cause: the protocol."),
    IMPLEMENTATION(" Cause: the implementation, not the protocol."),
    FLUSH_CLASS(" Cause: the flush class, not the protocol."),
    UNKNOWN(" This run cannot tell protocol from implementation."),
    /** It states one backend's figure, or compares equals. */
    NONE("");

    private final String words;

    Cause(String words) {
      this.words = words;
    }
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

  /** Puts a sentence, without its full stop, before all conclusions. */
  public void warn(Sentence sentence) {
    warnings.add(sentence.between("", "."));
  }

  /** Offers a conclusion for the first screen: the claim, then its numbers, without a full stop. */
  public void conclude(Topic topic, Cause cause, Sentence sentence) {
    conclusions
        .computeIfAbsent(topic, absent -> new ArrayList<>())
        .add(sentence.between("", "." + cause.words));
  }

  /** Adds a section with a chart, its finding and a table of its values. */
  public void answer(Topic topic, String question, Chart chart) {
    answers.computeIfAbsent(topic, absent -> new ArrayList<>()).add(new Answer(question, chart));
  }

  /** Names something that the run lacks, and the arguments of {@code run} that measure it. */
  public void unmeasured(String what, String arguments) {
    if (listsUnmeasured) {
      unmeasured.put(what, arguments);
    }
  }

  /** For figures that do not come from {@code run}, whose experiments would report them missing. */
  public void omitUnmeasured() {
    listsUnmeasured = false;
    unmeasured.clear();
  }

  /**
   * The warnings and the conclusions. Each topic's first conclusion outranks any topic's second.
   */
  List<Sentence> findings() {
    List<Sentence> kept =
        Stream.concat(
                conclusions.values().stream().map(own -> own.get(0)),
                conclusions.values().stream().flatMap(own -> own.stream().skip(1)))
            .limit(CONCLUSIONS_MAX)
            .toList();
    return Stream.concat(
            warnings.stream(),
            conclusions.values().stream().flatMap(List::stream).filter(kept::contains))
        .toList();
  }

  List<Answer> answers() {
    return answers.values().stream().flatMap(List::stream).toList();
  }
}
