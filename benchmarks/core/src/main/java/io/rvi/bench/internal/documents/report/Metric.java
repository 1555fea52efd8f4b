package io.rvi.bench.internal.documents.report;

import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.experiment.DurabilityEvent;
import io.rvi.bench.internal.stored.plan.Rules;
import io.rvi.bench.internal.stored.plan.Scenarios;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** One row of {@link Metrics}. Its builder methods are called only while that table is made. */
final class Metric {
  /** Selects the figure of the baseline under a design, instead of the design's own. */
  static final String BASELINE = "baseline:";

  /** Selects the figure of the baseline that waits for all replicas, whatever the design's rule. */
  static final String WAITING_FOR_ALL = "all:";

  /** What a metric measures, where that decides which notes and conditions its table needs. */
  enum Kind {
    OTHER,
    LATENCY,
    /** A latency at which requests can queue: over slow links, or at a high rate. */
    QUEUED_LATENCY,
    /** A latency of the baseline under its design's acknowledgement rule. */
    BASELINE,
    STALL,
    /** The longest gap between acknowledgements without a failure. */
    CONTROL
  }

  /** JMH appends the parameters and the mode that a command varied, or else their digest. */
  private static final String VARIANT =
      "(?<variant>\\.(?:\\w+=.*|(?:[0-9a-f]{6,}\\.?)?(?:thrpt|avgt|sample|ss)?))?";

  final String name;
  final List<Pattern> ids;
  final List<Topic> topics = new ArrayList<>();
  Kind kind = Kind.OTHER;
  boolean isInSummary;
  boolean isWarning;
  boolean countsLostRecords;
  boolean countsUnreadRecords;
  boolean showsEverySize;
  boolean isEssential;
  boolean namesLoad;
  boolean showsValues = true;
  String unit = "ms";
  String caveat = "";
  String definition = "";
  String companion = "";
  String conjunction = "";
  Predicate<Reading> filter = reading -> true;
  Function<Row, String> absence = row -> "";
  BiFunction<Design, Rules, String> scenario = (design, rules) -> "";

  /**
   * A metric that is shown nowhere yet.
   *
   * @param name may contain {@code #} for the level
   * @param ids as {@code experiment/metric}. One {@code #} may stand for a number, or one {@code *}
   *     for a word; that is the figure's level. For each design, the first id with a value counts.
   */
  Metric(String name, String... ids) {
    this.name = name;
    this.ids = Stream.of(ids).map(Metric::pattern).toList();
  }

  private static Pattern pattern(String id) {
    String regex =
        id.replace(".", "\\.")
            .replace("*", "(?<level>[\\w-]+)")
            .replace("#", "(?<level>\\d+(?:\\.\\d+)?)");
    return Pattern.compile(regex + (regex.contains("<level>") ? "" : "(?<level>)") + VARIANT);
  }

  Metric summary() {
    isInSummary = true;
    return this;
  }

  /** Shows it in the summary, with the notes that its kind needs. */
  Metric summary(Kind measured) {
    kind = measured;
    return summary();
  }

  Metric chart(Topic topic) {
    topics.add(topic);
    return this;
  }

  /** Lists the figures that meet a condition on the first screen, whatever their number. */
  Metric warnIf(Predicate<Reading> condition) {
    isWarning = true;
    return onlyIf(condition);
  }

  /** A warning that names only the designs. */
  Metric withoutValues() {
    showsValues = false;
    return this;
  }

  /** A warning that also decides whether a run can say that nothing was lost. */
  Metric lostRecords() {
    countsLostRecords = true;
    return count().warnIf(one -> one.value() > 0);
  }

  /** Says that the warning leaves open whether records were lost. */
  Metric unreadRecords() {
    countsUnreadRecords = true;
    return this;
  }

  /** Shows all replica counts, instead of the usual ones. */
  Metric everySize() {
    showsEverySize = true;
    return essentialIf(true);
  }

  /** Keeps it even in a decision record, which is short. */
  Metric essentialIf(boolean condition) {
    isEssential = condition;
    return this;
  }

  /** Adds the load to its name. */
  Metric underLoad() {
    namesLoad = true;
    return this;
  }

  Metric unit(String shown) {
    unit = shown;
    return this;
  }

  /** Its name says what it counts, so it has no unit. */
  Metric count() {
    return unit("");
  }

  /** A caveat that a terminal and a quotation need too, because the name alone would mislead. */
  Metric definition(String sentence) {
    definition = sentence;
    return this;
  }

  Metric caveat(String sentence) {
    caveat = sentence;
    return this;
  }

  /** Follows each value with another figure of the same design, as in {@code 3 of 5}. */
  Metric beside(String words, String id) {
    conjunction = words;
    companion = id;
    return this;
  }

  Metric onlyIf(Predicate<Reading> condition) {
    filter = condition;
    return this;
  }

  /** Says why a design has no value, where it was tried. */
  Metric absentIf(Predicate<Row> condition, String words) {
    absence = row -> condition.test(row) ? words : "";
    return this;
  }

  /** Ends its name with the event's scenario, which depends on the design. */
  Metric when(DurabilityEvent event) {
    scenario =
        (design, rules) ->
            (event.takesPower() ? " when " : " after ")
                + Scenarios.describe(event, design.replicas(), design.minInSync(), rules);
    return this;
  }
}
