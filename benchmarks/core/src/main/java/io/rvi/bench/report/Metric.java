package io.rvi.bench.report;

import io.rvi.bench.figure.DecisionTable.Row;
import io.rvi.bench.plan.DurabilityEvent;
import io.rvi.bench.plan.Rules;
import io.rvi.bench.plan.Scenarios;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One row of {@link Metrics}. Its builder methods are called only while that table is being built.
 */
final class Metric {
  /**
   * The id prefix that selects the figure of a design's baseline instead of the design's own
   * figure.
   */
  static final String BASELINE = "baseline:";

  /**
   * The id prefix that selects the figure of the baseline that waits for all replicas, regardless
   * of the design's acknowledgement rule.
   */
  static final String WAITING_FOR_ALL = "all:";

  /** What a metric measures. The kind determines which notes and conditions its table needs. */
  enum Kind {
    OTHER,
    /** A number of crashes after which writes resumed. */
    CRASHES,
    /** A number of disk losses after which no record was missing. */
    DISK_LOSSES,
    LATENCY,
    /** A latency at which requests can queue: over slow links, or at a high rate. */
    QUEUED_LATENCY,
    /** A latency of the baseline that uses the same acknowledgement rule as the design. */
    BASELINE,
    /** A latency relative to that of another backend. */
    RATIO,
    STALL,
    /** The longest gap between acknowledgements without a failure. */
    CONTROL,
    /** The rate that a load reached. It is shown only if a load missed its rate, and then first. */
    RATE_REACHED
  }

  /**
   * Matches the suffix of a JMH figure's id. The suffix contains the parameters and the mode that
   * the JMH command varied, or a digest of them.
   */
  private static final String VARIANT =
      "(?<variant>\\.(?:\\w+=.*|(?:[0-9a-f]{6,}\\.?)?(?:thrpt|avgt|sample|ss)?))?";

  final String name;
  final List<Pattern> ids;
  final List<ChartKind> topics = new ArrayList<>();
  Kind kind = Kind.OTHER;
  boolean isInSummary;
  boolean isDetail;
  boolean isRefinement;
  List<String> medianIds = List.of();
  boolean isWarning;
  boolean countsLostRecords;
  boolean countsUnreadRecords;
  boolean showsEverySize;
  boolean namesLoad;
  boolean isOfFollower;
  boolean showsValues = true;
  String unit = "ms";
  String caveat = "";
  String definition = "";
  String companion = "";
  String conjunction = "";
  Function<Reading, String> remark = reading -> "";
  String remarked = "";
  Predicate<Reading> filter = reading -> true;
  BiFunction<Readings, Design, String> absence = (run, design) -> "";
  BiFunction<Design, Rules, String> scenario = (design, rules) -> "";

  /**
   * Creates a metric. It is not shown anywhere until a builder method says where.
   *
   * @param name the display name, in which {@code #} is replaced by the value that the wildcard in
   *     {@code ids} matched
   * @param ids patterns of figure ids, in the form {@code experiment/metric}. A pattern may have
   *     one wildcard: {@code #} for a number or {@code *} for a word. The matched value is called
   *     the figure's level. Each design uses the first id for which it has a value.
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

  /** Shows this metric in the summary, with the notes that its kind needs. */
  Metric summary(Kind measured) {
    kind = measured;
    return summary();
  }

  /** Shows this metric only in the report and with {@code --all}, because nobody asked for it. */
  Metric detail() {
    isDetail = true;
    return this;
  }

  /**
   * Declares that this metric refines another. It is a {@link #detail} of a table that has both
   * failure counts and latencies.
   */
  Metric refinement() {
    isRefinement = true;
    return this;
  }

  /**
   * Judges this p99 against the user's limit, if there is one.
   *
   * @param medians the id patterns of the same load's median
   */
  Metric limited(String... medians) {
    medianIds = List.of(medians);
    return this;
  }

  boolean hasLimit() {
    return !medianIds.isEmpty();
  }

  Metric chart(ChartKind topic) {
    topics.add(topic);
    return this;
  }

  /**
   * Makes this metric a warning. The first screen lists all figures that meet the condition,
   * however many there are.
   */
  Metric warnIf(Predicate<Reading> condition) {
    isWarning = true;
    return onlyIf(condition);
  }

  /**
   * Replaces this warning by a few words in a cell, wherever the table shows the same design's
   * figure {@code id}.
   *
   * @param isAlways whether the warning holds for every trial
   */
  Metric remark(String words, String id, Predicate<Reading> isAlways) {
    remark = reading -> isAlways.test(reading) ? words : words + " in some trials";
    remarked = id;
    return this;
  }

  /** Omits the values from this warning, so that it lists only the names of the designs. */
  Metric withoutValues() {
    showsValues = false;
    return this;
  }

  /**
   * Makes this metric a warning about lost records. Such metrics also determine whether a report
   * can say that nothing was lost.
   */
  Metric lostRecords() {
    countsLostRecords = true;
    return count().warnIf(one -> one.value() > 0);
  }

  /**
   * Declares that this warning is about records that could not be read back. It is unknown whether
   * such records were lost.
   */
  Metric unreadRecords() {
    countsUnreadRecords = true;
    return this;
  }

  /**
   * Shows this metric for every replica count. By default, it is shown for only the counts that are
   * most common in practice, such as three and five.
   */
  Metric everySize() {
    showsEverySize = true;
    return this;
  }

  /** Adds a description of the load to this metric's name. */
  Metric underLoad() {
    namesLoad = true;
    return this;
  }

  /** Declares that the metric concerns a follower, which with many partitions also leads some. */
  Metric ofFollowerIf(boolean condition) {
    isOfFollower = condition;
    return this;
  }

  Metric unit(String shown) {
    unit = shown;
    return this;
  }

  /** Omits the unit, because this metric's name says what it counts. */
  Metric count() {
    return unit("");
  }

  /**
   * Sets a caveat for a metric whose name alone would mislead. Unlike other caveats, it is also
   * shown in a terminal and in a quotation.
   */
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

  /** Sets the text that explains a missing value for the designs whose row meets the condition. */
  Metric absentIf(Predicate<Row> condition, String words) {
    absence = (run, design) -> Stream.ofNullable(design.row()).anyMatch(condition) ? words : "";
    return this;
  }

  /**
   * Shows only the ratios to the first backend in the same flush class, and names that reference.
   */
  Metric relativeToFirst() {
    absence =
        (run, design) ->
            isOfFirst(run, design)
                    && run.all(this).stream()
                        .filter(filter)
                        .anyMatch(one -> one.design().flush() == design.flush())
                ? "reference"
                : "";
    return onlyIf(one -> one.level().equals(one.run().designs().get(0).backend()));
  }

  /** Shows only the ratios to an ISR backend without fsync, of the designs that need fsync. */
  Metric relativeToIsrWithoutFsync() {
    return onlyIf(
        one ->
            !one.design().waitsForAll()
                && one.run().designs().stream()
                    .anyMatch(other -> other.backend().equals(one.level()) && other.waitsForAll()));
  }

  private static boolean isOfFirst(Readings run, Design design) {
    return design.backend().equals(run.designs().get(0).backend());
  }

  /**
   * Sets the text that explains a missing value for the designs that have the figure {@code id}.
   */
  Metric absentIfMeasured(String id, String words) {
    Metric other = new Metric("", id);
    absence =
        (run, design) ->
            run.all(other).stream().anyMatch(one -> one.design().equals(design)) ? words : "";
    return this;
  }

  /** Appends the event's scenario, which depends on the design, to this metric's name. */
  Metric when(DurabilityEvent event) {
    scenario =
        (design, rules) ->
            (event.takesPower() ? " when " : " after ")
                + Scenarios.describe(event, design.replicas(), design.minInSync(), rules);
    return this;
  }
}
