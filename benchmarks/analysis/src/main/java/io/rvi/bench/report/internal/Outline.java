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
  private final Map<Topic, Sentence> claims = new EnumMap<>(Topic.class);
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
    PROTOCOL(" Cause: the protocol.", ". This follows from the protocol."),
    IMPLEMENTATION(
        " Cause: the implementation, not the protocol.",
        ". The implementation causes this, not the protocol."),
    FLUSH_CLASS(" Cause: the flush class, not the protocol.", ", because of the flush class."),
    SETTINGS(
        " The settings differ too, so this run shows no single cause.",
        ". The settings differ too, so this run shows no single cause."),
    UNKNOWN(
        " This run cannot tell protocol from implementation.",
        ". This run cannot tell protocol from implementation."),
    /** It states one backend's figure, or compares equals. */
    NONE("", ".");

    private final String words;

    /** Ends a claim that stands without its evidence. */
    private final String clause;

    Cause(String words, String clause) {
      this.words = words;
      this.clause = clause;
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
    conclude(topic, cause, sentence, new Sentence());
  }

  /** The same in two parts. A summary that has the numbers in a table omits the evidence. */
  public void conclude(Topic topic, Cause cause, Sentence claim, Sentence evidence) {
    claims.putIfAbsent(topic, claim.between("", cause.clause));
    Sentence sentence = new Sentence().append(claim).append(evidence);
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

  /** The warnings, and each topic's first conclusion without its evidence. */
  List<Sentence> claims() {
    return Stream.concat(warnings.stream(), claims.values().stream()).toList();
  }

  List<Answer> answers() {
    return answers.values().stream().flatMap(List::stream).toList();
  }
}
