package io.rvi.bench.report;

import io.rvi.bench.analysis.CellFilter;
import io.rvi.bench.analysis.CellName;
import io.rvi.bench.analysis.Conditions;
import io.rvi.bench.analysis.DecisionTables;
import io.rvi.bench.analysis.Deployments;
import io.rvi.bench.analysis.FigureIndex;
import io.rvi.bench.analysis.Groups;
import io.rvi.bench.analysis.Pairing;
import io.rvi.bench.bundle.Deviations;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.bundle.Timeline;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.Claims;
import io.rvi.bench.figure.DecisionTable;
import io.rvi.bench.figure.DecisionTable.Row;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.figure.Meanings;
import io.rvi.bench.figure.Qualifiers;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.RateGroups;
import io.rvi.bench.plan.Rules;
import io.rvi.bench.render.Section;
import io.rvi.bench.stats.Mark;
import io.rvi.bench.upgrade.RecordedConditions;
import io.rvi.spi.ParityItem;
import io.rvi.spi.ReplicationProtocol;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The stored results that a report is made of.
 *
 * @param differences how the backends differ, in words; empty if they do not
 * @param haltsNodes whether crashes were simulated in one JVM, with no process killed
 * @param products the name and version of each backend that is a third party's product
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
    FigureIndex figures,
    Meanings meanings,
    Qualifiers qualifiers,
    String differences,
    Conditions conditions,
    boolean haltsNodes,
    Map<String, String> products,
    List<Claims.Claim> claims,
    List<Section> tables,
    Rules rules,
    Map<String, Cell.Declaration> declarations,
    List<Cell> cells,
    List<String> notes,
    List<String> warnings,
    List<Timeline> timelines) {
  /** Where a bundle describes its backends. */
  public static final String BACKENDS_PATH = "config/backends.json";

  /** Builds the report data from a bundle's derived data and the text of its plan. */
  public static ReportData of(
      Derived derived,
      Meanings meanings,
      Qualifiers qualifiers,
      Conditions conditions,
      String plan,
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
        conditions,
        Pairing.haltsNodes(planned),
        Map.of(),
        claims == null ? List.of() : RunFiles.read(claims, Claims.class).claims(),
        tables,
        Rules.of(planned),
        Stream.concat(planned.cells().stream(), DecisionTables.tabled(planned).stream())
            .collect(Collectors.toMap(Cell::backend, Cell::declaration, (first, other) -> first)),
        Groups.by(CellFilter.cells(planned).toList(), Cell::name).stream()
            .map(same -> same.get(0))
            .toList(),
        List.of(),
        List.of(),
        List.of());
  }

  /** Whether the run swept the rates in steps that are long enough to show a capacity. */
  public boolean hasLongRateSteps() {
    return conditions.settings().duration("rateTime").stream()
        .anyMatch(step -> step.compareTo(RateGroups.STEP_MIN) >= 0);
  }

  /** The rows of the parity sheet. */
  public List<ParityRow> parity() {
    return conditions.parity().sheet().propertyStream().map(ParityRow::of).toList();
  }

  public Optional<ParityRow> parity(ParityItem item) {
    return parity().stream().filter(row -> row.key().equals(item.key())).findFirst();
  }

  /**
   * Returns a copy with the plan's notes and the products' versions, parsed from the text of {@link
   * #BACKENDS_PATH}.
   */
  public ReportData withBackends(String text) {
    JsonNode root = Json.parse(text);
    Map<String, String> versions = new LinkedHashMap<>();
    root.path("backends")
        .forEachEntry(
            (backend, stated) -> {
              if (stated.has("product")) {
                versions.put(backend, stated.path("product").asString());
              }
            });
    return with(
        figures,
        versions,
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
    return with(figures, products, lines, deviations.ofTable());
  }

  /** Returns a copy with the descriptions from {@link Analysis#variants}. */
  public ReportData withVariants(Map<FigureId, String> words) {
    return with(figures.withVariants(words), products, notes, warnings);
  }

  /** Returns a copy with these timelines. */
  public ReportData withTimelines(List<Timeline> drawn) {
    return with(figures, products, notes, warnings, drawn);
  }

  private ReportData with(
      FigureIndex figures, Map<String, String> versions, List<String> lines, List<String> ofTable) {
    return with(figures, versions, lines, ofTable, timelines);
  }

  private ReportData with(
      FigureIndex figures,
      Map<String, String> versions,
      List<String> lines,
      List<String> ofTable,
      List<Timeline> drawn) {
    return new ReportData(
        table,
        figures,
        meanings,
        qualifiers,
        differences,
        conditions,
        haltsNodes,
        versions,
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
    return new RecordedConditions(conditions.environment().processor(), conditions.parity(), cells);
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
