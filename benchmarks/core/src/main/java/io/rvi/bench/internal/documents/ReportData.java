package io.rvi.bench.internal.documents;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.Claims;
import io.rvi.bench.experiment.DecisionTable;
import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.internal.documents.render.Section;
import io.rvi.bench.internal.figures.CellFilter;
import io.rvi.bench.internal.figures.DecisionTables;
import io.rvi.bench.internal.figures.Groups;
import io.rvi.bench.internal.figures.Pairing;
import io.rvi.bench.internal.figures.description.CellName;
import io.rvi.bench.internal.figures.description.Deployments;
import io.rvi.bench.internal.figures.description.FigureIndex;
import io.rvi.bench.internal.stored.Deviations;
import io.rvi.bench.internal.stored.RecordedConditions;
import io.rvi.bench.internal.stored.RunFiles;
import io.rvi.bench.internal.stored.meaning.Meanings;
import io.rvi.bench.internal.stored.meaning.Qualifiers;
import io.rvi.bench.internal.stored.plan.RateGroups;
import io.rvi.bench.internal.stored.plan.Rules;
import io.rvi.bench.internal.stored.samples.Timeline;
import io.rvi.bench.report.Conditions;
import io.rvi.bench.report.Derived;
import io.rvi.bench.report.DerivedTables;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.result.FigureId;
import io.rvi.bench.result.Json;
import io.rvi.bench.stats.Mark;
import io.rvi.spi.ReplicationProtocol;
import io.rvi.spi.SettingType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The stored results that a report is made of.
 *
 * @param differences how the backends differ, in words; empty if they do not
 * @param claims the verdicts on claims; empty for a bundle that predates claims
 * @param tables the experiments' own sections
 * @param rules the rules under which the run was measured
 * @param declarations what each backend declared of itself
 * @param cells the cells of all experiments, with one cell per name
 * @param notes what the run did not honour or left out, and why
 * @param warnings the notes that belong beside the main table
 * @param timelines the first repetition of each load that is drawn over time
 */
public record ReportData(
    DecisionTable table,
    FigureIndex book,
    Meanings meanings,
    Qualifiers qualifiers,
    String differences,
    Conditions conditions,
    List<ParityRow> parity,
    List<Claims.Claim> claims,
    List<Section> tables,
    Rules rules,
    Map<String, Cell.Declaration> declarations,
    List<Cell> cells,
    List<String> notes,
    List<String> warnings,
    List<Timeline> timelines) {
  /** The name of the condition that says how crashes were simulated, if no process was killed. */
  static final String SIMULATED_CRASHES = "simulated crashes";

  /** Where a bundle describes its backends. */
  public static final String BACKENDS_PATH = "config/backends.json";

  /** Report data without timelines. */
  public ReportData(
      DecisionTable table,
      FigureIndex book,
      Meanings meanings,
      Qualifiers qualifiers,
      String differences,
      Conditions conditions,
      List<ParityRow> parity,
      List<Claims.Claim> claims,
      List<Section> tables,
      Rules rules,
      Map<String, Cell.Declaration> declarations,
      List<Cell> cells,
      List<String> notes,
      List<String> warnings) {
    this(
        table,
        book,
        meanings,
        qualifiers,
        differences,
        conditions,
        parity,
        claims,
        tables,
        rules,
        declarations,
        cells,
        notes,
        warnings,
        List.of());
  }

  /**
   * Builds the report data from a bundle's derived data and the texts of its plan and parity files.
   */
  public static ReportData of(
      Derived derived,
      Meanings meanings,
      Qualifiers qualifiers,
      Conditions conditions,
      String plan,
      String parity,
      List<Section> tables) {
    Plan planned = RunFiles.plan(plan);
    String claims = derived.tables().get(DerivedTables.CLAIMS);
    return new ReportData(
        derived.table(),
        new FigureIndex(
            Stream.concat(derived.figures().stream(), derived.curves().stream()).toList(),
            qualifiers.pooled()),
        meanings,
        qualifiers,
        DecisionTables.differences(planned),
        Pairing.haltsNodes(planned) ? withHalts(conditions) : conditions,
        Json.parse(parity).properties().stream().map(ParityRow::of).toList(),
        claims == null ? List.of() : RunFiles.read(claims, Claims.class).claims(),
        tables,
        Rules.of(planned),
        Stream.concat(planned.cells().stream(), DecisionTables.tabled(planned).stream())
            .collect(Collectors.toMap(Cell::backend, Cell::declaration, (first, other) -> first)),
        Groups.by(CellFilter.cells(planned).toList(), Cell::name).stream()
            .map(same -> same.get(0))
            .toList(),
        List.of(),
        List.of());
  }

  /** Whether the run swept the rates in steps that are long enough to show a capacity. */
  public boolean hasLongRateSteps() {
    return conditions.value("rateTime").stream()
        .map(SettingType.DURATION::parse)
        .anyMatch(step -> step.compareTo(RateGroups.STEP_MIN) >= 0);
  }

  private static Conditions withHalts(Conditions stated) {
    List<Conditions.Fact> facts = new ArrayList<>(stated.facts());
    facts.add(new Conditions.Fact(SIMULATED_CRASHES, "in one JVM"));
    return new Conditions(stated.standing(), facts, stated.command(), stated.processors());
  }

  /**
   * Returns a copy with the plan's notes and the products' versions, parsed from the text of {@link
   * #BACKENDS_PATH}.
   */
  public ReportData withBackends(String text) {
    JsonNode root = Json.parse(text);
    List<Conditions.Fact> facts = new ArrayList<>(conditions.facts());
    root.path("backends").properties().stream()
        .filter(backend -> backend.getValue().has("product"))
        .forEach(
            backend ->
                facts.add(
                    new Conditions.Fact(
                        "product: " + backend.getKey(),
                        backend.getValue().path("product").asString())));
    return with(
        book,
        new Conditions(conditions.standing(), facts, conditions.command(), conditions.processors()),
        root.path("notes").valueStream().map(JsonNode::asString).toList(),
        warnings);
  }

  /**
   * Returns a copy with the settings that were not honoured, parsed from the text of {@link
   * Deviations#PATH}.
   */
  public ReportData withDeviations(String text) {
    Deviations deviations = RunFiles.read(text, Deviations.class);
    List<String> lines = new ArrayList<>(deviations.lines());
    lines.addAll(notes);
    return with(book, conditions, lines, deviations.ofTable());
  }

  /** Returns a copy with the descriptions from {@link Analysis#variants}. */
  public ReportData withVariants(Map<FigureId, String> words) {
    return with(book.withVariants(words), conditions, notes, warnings);
  }

  /** Returns a copy with these timelines. */
  public ReportData withTimelines(List<Timeline> drawn) {
    return with(book, conditions, notes, warnings, drawn);
  }

  private ReportData with(
      FigureIndex figures, Conditions stated, List<String> lines, List<String> ofTable) {
    return with(figures, stated, lines, ofTable, timelines);
  }

  private ReportData with(
      FigureIndex figures,
      Conditions stated,
      List<String> lines,
      List<String> ofTable,
      List<Timeline> drawn) {
    return new ReportData(
        table,
        figures,
        meanings,
        qualifiers,
        differences,
        stated,
        parity,
        claims,
        tables,
        rules,
        declarations,
        cells,
        lines,
        ofTable,
        drawn);
  }

  /** Returns what the run recorded about the conditions of its figures. */
  public RecordedConditions runConditions() {
    return new RecordedConditions(
        conditions.value("placement").isPresent()
            ? ""
            : conditions.value(Conditions.PROCESSOR).orElse(""),
        cells,
        (item, backend) ->
            parity.stream()
                .filter(row -> row.key().equals(item.key()))
                .map(row -> row.byBackend().getOrDefault(backend, ""))
                .findFirst()
                .orElse(""));
  }

  /** The marks of a row. */
  public List<Mark> marks(Row row) {
    return qualifiers.marksOf(row.cell());
  }

  /** Returns the names of the backends, sorted. */
  public List<String> backends() {
    return Stream.concat(table.rows().stream().map(Row::backend), declarations.keySet().stream())
        .distinct()
        .sorted()
        .toList();
  }

  /** Whether a backend declared a trait. */
  public boolean has(String backend, Cell.Trait trait) {
    Cell.Declaration declared = declarations.get(backend);
    return declared != null && declared.traits().contains(trait);
  }

  /** The name of a backend's servers that hold no records; empty if it has none. */
  public String service(String backend) {
    Cell.Declaration declared = declarations.get(backend);
    return declared == null ? "" : Deployments.service(declared);
  }

  /** Whether a backend waits for an in-sync set. */
  public boolean usesInSyncSet(String backend) {
    Cell.Declaration declared = declarations.get(backend);
    return declared != null && declared.protocol() == ReplicationProtocol.IN_SYNC_SET;
  }

  /** Returns a backend's protocol and traits, or null if the run does not store them. */
  public Cell.@Nullable Declaration declaration(String backend) {
    return declarations.get(backend);
  }

  /**
   * Describes a row's min ISR, such as {@code min ISR 2}. It is empty for a backend without that
   * setting.
   */
  public String minIsr(Row row) {
    int least = CellName.of(row).minInSync();
    return least > 1 || usesInSyncSet(row.backend()) ? "min ISR " + least : "";
  }

  /** The rows that these figures belong to, in the order of the table. */
  public List<Row> rows(List<CitedFigure> figures) {
    Set<String> cells = figures.stream().map(one -> one.id().cell()).collect(Collectors.toSet());
    return table.rows().stream().filter(row -> cells.contains(row.cell())).toList();
  }
}
