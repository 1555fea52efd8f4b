package io.rvi.bench.bundle;

import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.Digits;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.stats.IntervalKind;
import io.rvi.bench.stats.Mark;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Stores a run's figures as JSON and as CSV. The CSV follows RFC 4180, with a header line, one row
 * per figure and decimal points in every locale. The files hold no result ids, because a result id
 * is just the bundle digest combined with the figure's id.
 */
public final class FigureFiles {
  /** The path of the JSON file in a bundle. */
  public static final String JSON_PATH = "derived/figures.json";

  /** The path of the CSV file in a bundle. */
  public static final String CSV_PATH = "derived/figures.csv";

  /**
   * The path of the JSON file with the chart figures. These supplement the main figures, and the
   * charts are drawn from them.
   */
  public static final String CURVES_JSON_PATH = "derived/curves.json";

  /** The path of the chart figures as CSV. */
  public static final String CURVES_CSV_PATH = "derived/curves.csv";

  /**
   * The paths of all JSON files of figures that a bundle may have. A figure id occurs in at most
   * one of them.
   */
  public static final List<String> JSON_PATHS = List.of(JSON_PATH, CURVES_JSON_PATH);

  /** Whole numbers below this limit are exact in a double, and are written without a point. */
  private static final double EXACT_MAX = 1L << 53;

  private FigureFiles() {}

  /**
   * Writes the JSON and CSV files.
   *
   * @param figures all figures, with unique ids
   * @throws BundleException if a file cannot be written
   */
  public static void write(List<CitedFigure> figures, BundleWriter writer) throws BundleException {
    write(JSON_PATH, json(figures), writer);
    write(CSV_PATH, csv(figures), writer);
  }

  /**
   * Writes the chart figures as JSON and CSV.
   *
   * @param figures all chart figures. Their ids must be unique and must differ from the ids of the
   *     main figures.
   * @throws BundleException if a file cannot be written
   */
  public static void writeCurves(List<CitedFigure> figures, BundleWriter writer)
      throws BundleException {
    write(CURVES_JSON_PATH, json(figures), writer);
    write(CURVES_CSV_PATH, csv(figures), writer);
  }

  private static void write(String path, String text, BundleWriter writer) throws BundleException {
    writer.add(
        BundleDirectory.DERIVED,
        path.substring(BundleDirectory.DERIVED.directory().length() + 1),
        text);
  }

  /**
   * The figures as JSON text.
   *
   * @throws IllegalArgumentException if two figures have the same id
   */
  public static String json(List<CitedFigure> figures) {
    refuseTwins(figures);
    ObjectNode root = Json.object();
    root.put("schema", "rvi-figures");
    root.put("version", BundleLayout.SCHEMA_VERSION);
    ArrayNode nodes = root.putArray("figures");
    figures.forEach(figure -> nodes.add(json(figure)));
    return Json.text(root);
  }

  /** One figure as a JSON object. */
  public static ObjectNode json(CitedFigure figure) {
    ObjectNode node = Json.object();
    node.put("id", figure.id().toString());
    put(node, "value", figure.value());
    put(node, "low", figure.low());
    put(node, "high", figure.high());
    node.put("atLeast", figure.atLeast());
    node.put("forks", figure.forks());
    node.put("unit", figure.unit());
    node.put("note", figure.note());
    if (!figure.marks().isEmpty()) {
      ArrayNode names = node.putArray("marks");
      figure.marks().forEach(mark -> names.add(mark.name()));
    }
    if (figure.intervalKind() != IntervalKind.CONFIDENCE) {
      node.put("intervalKind", figure.intervalKind().name());
    }
    if (figure.likeControl()) {
      node.put("likeControl", true);
    }
    return node;
  }

  private static void put(ObjectNode node, String name, @Nullable Double number) {
    if (number == null) {
      node.putNull(name);
    } else if (number == Math.rint(number) && Math.abs(number) < EXACT_MAX) {
      node.put(name, number.longValue());
    } else {
      node.put(name, number);
    }
  }

  /**
   * The figures as CSV text.
   *
   * @throws IllegalArgumentException if two figures have the same id
   */
  public static String csv(List<CitedFigure> figures) {
    refuseTwins(figures);
    return withKinds(columns()).text(figures);
  }

  /** The figures as CSV text with a column that names the bundle, for an exported file. */
  public static String csv(List<CitedFigure> figures, String bundle) {
    refuseTwins(figures);
    return withKinds(columns().column("bundle", one -> bundle)).text(figures);
  }

  /** Appends the columns that older bundles lack, which therefore come last. */
  private static Csv<CitedFigure> withKinds(Csv<CitedFigure> csv) {
    return csv.column(
            "intervalKind",
            one -> one.intervalKind() == IntervalKind.CONFIDENCE ? "" : one.intervalKind().name())
        .column("likeControl", one -> one.likeControl() ? "true" : "");
  }

  private static Csv<CitedFigure> columns() {
    return new Csv<CitedFigure>()
        .column("experiment", one -> one.id().experiment())
        .column("cell", one -> one.id().cell())
        .column("metric", one -> one.id().metric())
        .column("value", one -> plain(one.value()))
        .column("low", one -> plain(one.low()))
        .column("high", one -> plain(one.high()))
        .column("atLeast", CitedFigure::atLeast)
        .column("forks", CitedFigure::forks)
        .column("unit", CitedFigure::unit)
        .column("note", CitedFigure::note)
        .column("marks", one -> String.join(" ", one.marks().stream().map(Mark::name).toList()));
  }

  /** Reads the figures that {@link #json} wrote. */
  public static List<CitedFigure> of(JsonNode root) {
    JsonNode nodes = root.path("figures");
    if (!nodes.isArray()) {
      throw new IllegalArgumentException("field figures is missing");
    }
    return nodes.valueStream().map(FigureFiles::figure).toList();
  }

  private static CitedFigure figure(JsonNode node) {
    return new CitedFigure(
        FigureId.parse(node.path("id").asString("")),
        new Figure(
            number(node, "value"),
            node.path("unit").asString(""),
            number(node, "low"),
            number(node, "high"),
            node.path("atLeast").asBoolean(false),
            node.path("forks").asInt(0),
            node.path("note").asString(""),
            node.path("marks").valueStream().map(mark -> Mark.valueOf(mark.asString())).toList(),
            IntervalKind.valueOf(
                node.path("intervalKind").asString(IntervalKind.CONFIDENCE.name()))),
        node.path("likeControl").asBoolean(false));
  }

  private static void refuseTwins(List<CitedFigure> figures) {
    Set<FigureId> seen = new HashSet<>();
    for (CitedFigure figure : figures) {
      if (!seen.add(figure.id())) {
        throw new IllegalArgumentException("two figures are named " + figure.id());
      }
    }
  }

  private static @Nullable Double number(JsonNode node, String name) {
    return node.path(name).isNumber() ? node.path(name).asDouble() : null;
  }

  private static String plain(@Nullable Double value) {
    return value == null ? "" : Digits.plain(value);
  }
}
