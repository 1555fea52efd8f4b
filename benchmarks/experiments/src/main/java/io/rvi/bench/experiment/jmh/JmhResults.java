package io.rvi.bench.experiment.jmh;

import io.rvi.bench.analysis.FigureIndex;
import io.rvi.bench.analysis.Figures;
import io.rvi.bench.analysis.Groups;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.figure.Basis;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.figure.Uncitable;
import io.rvi.bench.figure.Validity;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Rules;
import io.rvi.bench.render.Block;
import io.rvi.bench.render.Sentence;
import io.rvi.bench.report.ConditionsText;
import io.rvi.bench.report.NodeNetwork;
import io.rvi.bench.report.Summary;
import io.rvi.bench.verify.RunVerdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** JMH's JSON results, matched with the combinations that were asked for. */
public final class JmhResults {

  /** The parameters that are already shown in a cell's name or in a table's rows and columns. */
  private static final Set<String> OF_CELLS =
      Set.of(
          "backend",
          "replicas",
          Combination.FLUSH,
          Combination.DEPLOYMENTS,
          "recordBytes",
          Combination.BACKENDS,
          Combination.REPLICA_COUNTS);

  /**
   * The parameters that change what a figure means. Ids include them even if the command gives only
   * one value.
   */
  private static final Set<String> ALWAYS_IN_IDS = Set.of("consistency", "event", "operation");

  /** The notes' words for the benchmarks whose names do not appear in the table's rows. */
  private static final Map<String, String> LOADS =
      Map.of(
          "FailuresTolerated", "Load during failures", "LatencyByReplicas", "Load for latencies");

  /**
   * The maximum length of a variant, which is the suffix that lists parameter values in a figure
   * id. A metric name is limited to 100 characters, which must also include the benchmark and
   * figure names.
   */
  private static final int VARIANT_LENGTH_MAX = 50;

  private final List<Combination> planned;
  private final List<JmhEntry> entries = new ArrayList<>();

  /**
   * Matches JMH's results with the planned combinations. {@code json} is the array that JMH writes
   * with {@code -rf json}.
   */
  public JmhResults(List<Combination> planned, JsonNode json) {
    this(planned, json, Rules.CURRENT);
  }

  private JmhResults(List<Combination> planned, JsonNode json, Rules rules) {
    this.planned = List.copyOf(planned);
    for (Combination one : planned) {
      List<JsonNode> modes = json.valueStream().filter(one::matches).toList();
      for (JsonNode entry : modes) {
        String mode = modes.size() > 1 ? "." + entry.path("mode").asString("") : "";
        entries.add(new JmhEntry(one, entry, variant(one) + mode, rules));
      }
    }
  }

  /**
   * Returns the results from which figures are derived. They are empty if the bundle is not from a
   * JMH run.
   */
  static JmhResults of(RunData run) {
    JmhPlan asked = JmhPlan.of(run);
    return run.derived(
        JmhResults.class,
        (plan, findings) ->
            stored(run, asked, asked.fixesUnits() ? Units.fixed(json(run)) : json(run)));
  }

  /** The results in the units that JMH printed. */
  static JmhResults asPrinted(RunData run) {
    return stored(run, JmhPlan.of(run), json(run));
  }

  private static JmhResults stored(RunData run, JmhPlan asked, JsonNode json) {
    JmhResults results = new JmhResults(asked.combinations(), json, Rules.of(run.plan()));
    results.entries.replaceAll(entry -> entry.in(run));
    return results;
  }

  private static JsonNode json(RunData run) {
    return run.read("raw/" + JmhPlan.FILE, JsonNode.class).orElseGet(Json::object);
  }

  String variant(Combination combination) {
    StringBuilder variant = new StringBuilder();
    combination
        .params()
        .forEach(
            (name, value) -> {
              if (isInVariant(combination, name)) {
                variant.append('.').append(name).append('=');
                variant.append(value.matches("[\\w-]{0,24}") ? value : Combination.digest(value));
              }
            });
    return variant.length() <= VARIANT_LENGTH_MAX
        ? variant.toString()
        : "." + Combination.digest(variant.toString());
  }

  private boolean isInVariant(Combination combination, String name) {
    return !OF_CELLS.contains(name) && (ALWAYS_IN_IDS.contains(name) || varies(combination, name));
  }

  /**
   * Describes a combination's {@link #variant} with every value written out. The result may be
   * empty.
   */
  String variantInWords(Combination combination) {
    return variantInWords(combination, Combination::settings);
  }

  /** Like {@link #variantInWords(Combination)}, but without min ISR, which has its own columns. */
  private String variantInTable(Combination combination) {
    return variantInWords(combination, Combination::settingsBesideColumns);
  }

  private String variantInWords(
      Combination combination, Function<Combination, List<String>> settings) {
    return combination.params().entrySet().stream()
        .filter(one -> isInVariant(combination, one.getKey()))
        .map(
            one ->
                one.getKey().equals(Combination.SETTINGS)
                    ? ownSettings(combination, settings)
                    : one.getKey() + "=" + one.getValue())
        .filter(words -> !words.isEmpty())
        .collect(Collectors.joining(", "));
  }

  /**
   * Describes the settings that distinguish a combination from the other combinations of the same
   * benchmark.
   */
  private String ownSettings(
      Combination combination, Function<Combination, List<String>> settings) {
    List<List<String>> all =
        planned.stream()
            .filter(other -> other.benchmark().equals(combination.benchmark()))
            .map(settings)
            .distinct()
            .toList();
    if (all.size() == 1) {
      return "";
    }
    UnaryOperator<List<String>> unshared =
        own -> own.stream().filter(one -> !all.stream().allMatch(of -> of.contains(one))).toList();
    // Show all settings if the differing ones do not identify each combination, because rows with
    // equal names would merge. For example, two combinations can differ only in the order of their
    // settings, and that order matters.
    boolean areDistinct = all.stream().map(unshared).distinct().count() == all.size();
    List<String> given = settings.apply(combination);
    List<String> shown = areDistinct ? unshared.apply(given) : given;
    return shown.isEmpty() ? "no further setting" : inWords(shown);
  }

  /** Writes each setting as a configuration file does, with a dot after its backend. */
  private static String inWords(List<String> settings) {
    return settings.stream()
        .map(one -> one.replaceFirst("^([\\w-]+):", "$1."))
        .collect(Collectors.joining("; "));
  }

  /**
   * Returns a description of each figure's variant. The description includes the JMH mode if the
   * benchmark ran in several modes.
   */
  Map<FigureId, String> variantsInWords(List<Score> pooled) {
    Map<FigureId, String> words = new HashMap<>();
    for (JmhEntry entry : entries) {
      String mode =
          entriesOf(entry.combination()).size() > 1 ? entry.json().path("mode").asString("") : "";
      String full = ConditionsText.join(variantInWords(entry.combination()), mode);
      String brief = ConditionsText.join(variantInTable(entry.combination()), mode);
      // A column does not show the min ISR of a ratio's denominator.
      for (Score score : scoresOf(entry, pooled).toList()) {
        words.put(score.cited().id(), score.figure().unit().equals("x") ? full : brief);
      }
    }
    return words;
  }

  private static Stream<Score> scoresOf(JmhEntry entry, List<Score> pooled) {
    return Stream.concat(
        entry.scores().stream(), pooled.stream().filter(one -> one.entry().equals(entry)));
  }

  /** Returns the display name of a combination, which consists of its benchmark and its variant. */
  String title(Combination combination) {
    return (combination.name() + " " + variantInWords(combination)).strip();
  }

  boolean varies(Combination combination, String name) {
    return planned.stream()
        .filter(other -> other.benchmark().equals(combination.benchmark()))
        .anyMatch(
            other -> !Objects.equals(other.params().get(name), combination.params().get(name)));
  }

  List<Combination> planned() {
    return planned;
  }

  List<JmhEntry> entries() {
    return entries;
  }

  /** Returns a combination's entries, one for each JMH mode that gave a result. */
  List<JmhEntry> entriesOf(Combination combination) {
    return entries.stream().filter(entry -> entry.combination().equals(combination)).toList();
  }

  List<Score> scores() {
    return entries.stream()
        .flatMap(entry -> entry.scores().stream())
        .flatMap(JmhResults::ownOrShared)
        .toList();
  }

  /** A cell without a trial of its own shares the failure counts of one, and nothing else. */
  private static Stream<Score> ownOrShared(Score score) {
    List<Cell> measured = score.entry().combination().measuredCells();
    if (measured.contains(score.cell())) {
      return Stream.of(score);
    }
    String method =
        score.method()
            + " of "
            + measured.get(0).name()
            + ", because fsync does not change the count";
    return Stream.of(
            new Score(
                score.entry(), score.cell(), score.main(), score.figure(), score.values(), method))
        .filter(shared -> shared.main().kind() == MainFigure.Kind.TOLERANCE);
  }

  /** Judges these results alone, without the losses that forks report through a file. */
  public RunVerdict verdict() {
    RunVerdict verdict = new RunVerdict();
    JmhAnalysis.judge(this, Losses.NONE, verdict);
    return verdict;
  }

  /**
   * Returns the summary for a command that has no complete bundle. It consists of the table, its
   * notes and any lost records.
   *
   * @param changed see {@link JmhPlan#changedParameters}
   * @param isCold see {@link JmhPlan#coldJvms}
   * @param isSound see {@link Summary#warnings}
   */
  public List<Block> summary(
      List<String> changed,
      boolean isCold,
      boolean isSound,
      NodeNetwork network,
      Optional<Duration> p99Limit) {
    boolean isInvalid = verdict().validity() == Validity.INVALID;
    Map<FigureId, Set<Uncitable>> reasons = new HashMap<>();
    scores().forEach(score -> reasons.put(score.cited().id(), score.against(isInvalid, isCold)));
    Summary summary =
        Summary.of(
                planned.stream().flatMap(one -> one.cells().stream()).toList(),
                new FigureIndex(scores().stream().map(Score::cited).toList())
                    .withVariants(variantsInWords(List.of())),
                p99Limit,
                figure -> reasons.getOrDefault(figure.id(), Set.of()))
            .ofEverySize()
            .asAsked();
    List<Block> blocks = new ArrayList<>(summary.table());
    blocks.addAll(notes(changed, List.of(), false));
    blocks.add(new Block.Paragraph("Conditions: " + summary.network(network) + "."));
    blocks.add(new Block.Paragraph(summary.definitions()));
    blocks.add(new Block.Items(summary.warnings(isSound)));
    return blocks;
  }

  /**
   * Returns notes on what the table cannot show: the parameters behind its rows, and why a value is
   * missing.
   *
   * @param hasConditions whether a bundle's conditions follow, which give any constant settings
   */
  List<Block> notes(List<String> changed, List<Score> pooled, boolean hasConditions) {
    boolean areSettingsStated =
        hasConditions
            && planned.stream().map(Combination::settingsBesideColumns).distinct().count() == 1;
    boolean isOneBenchmark = planned.stream().map(Combination::name).distinct().count() == 1;
    Set<String> notes = new LinkedHashSet<>();
    for (Combination one : planned) {
      List<String> words = new ArrayList<>(List.of(ParameterWords.load(one)));
      words.addAll(ParameterWords.conditions(one, changed));
      entriesOf(one).stream().map(JmhEntry::iterations).distinct().forEach(words::add);
      words.add(areSettingsStated ? "" : inWords(one.settingsBesideColumns()));
      words.add(
          one.cells().get(0).topology() == Topology.EMBEDDED
              ? "all nodes in one JVM (do not cite its times)"
              : "");
      boolean isShared =
          entriesOf(one).stream()
              .anyMatch(entry -> one.cells().stream().anyMatch(entry::sharesServerJvm));
      words.add(isShared && !hasConditions ? Basis.SERVER_JVM : "");
      words.removeIf(String::isEmpty);
      String subject =
          ConditionsText.join(
              isOneBenchmark ? "Load" : LOADS.getOrDefault(one.name(), one.name()),
              variantInTable(one));
      notes.add(subject + ": " + String.join(", ", words) + ".");
    }
    notes.addAll(sharedCounts());
    for (JmhEntry entry : entries) {
      if (entry.isUndecided()) {
        Cell cell = entry.combination().cells().get(0);
        String size = Figures.count(cell.replicas(), "replica", "replicas");
        notes.add(
            "The crashes survived by " + cell.backend() + " with " + size + " are undecided.");
      }
      if (entry.combination().params().containsKey("seconds")
          && entry.combination().params().containsKey("ratePerSecond")
          && scoresOf(entry, pooled).noneMatch(score -> score.main().equals(MainFigure.P99))) {
        boolean hasMedian =
            scoresOf(entry, pooled).anyMatch(score -> score.main().equals(MainFigure.P50));
        notes.add(
            "There were too few operations for " + (hasMedian ? "a p99." : "a median or a p99."));
      }
    }
    return notes.stream().<Block>map(Block.Paragraph::new).toList();
  }

  private List<String> sharedCounts() {
    List<Cell> measured =
        planned.stream()
            .filter(one -> one.measuredCells().size() < one.cells().size())
            .map(one -> one.cells().get(0))
            .toList();
    return Groups.by(measured, Cell::flush).stream()
        .map(
            alike ->
                "Fsync does not change the failures survived, so those of %s were counted only %s."
                    .formatted(
                        Sentence.names(alike.stream().map(Cell::backend)),
                        Figures.flush(alike.get(0).flush())))
        .toList();
  }
}
