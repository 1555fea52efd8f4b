package io.rvi.bench.bundle;

import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Plan;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Converts a run's records to the JSON files of its bundle, and back. */
public final class RunFiles {
  /** The path of the plan in a bundle. */
  public static final String PLAN = "plan.json";

  /**
   * The path of the file that records what a JMH command was asked to run. Only JMH bundles have
   * it.
   */
  public static final String JMH_PLAN = "config/jmh.json";

  /** The path of the findings in a bundle. */
  public static final String FINDINGS = "raw/findings.json";

  /** The path of a file that is present only if the bundle measured existing clusters. */
  public static final String ATTACH = "config/attach.json";

  /** The path of the file with the trials of a fault schedule and their verdicts. */
  public static final String FAULT_TRIALS = "derived/faults.json";

  /** The path of the file that says what each figure is, and how it was measured. */
  public static final String BASIS = "derived/basis.json";

  /** The path of the run's problems. */
  public static final String PROBLEMS = "derived/problems.json";

  /** The path of the facts that limit the figures, such as whether the run was a preview. */
  public static final String QUALIFIERS = "derived/qualifiers.json";

  /** The path of the decision table, which lists all cells. */
  public static final String TABLE = "derived/decision-table.json";

  /**
   * The name of the file in {@code config/} that contains the command to repeat a run. Only
   * commands other than {@code rvi run} write this file.
   */
  public static final String COMMAND = "command.txt";

  /**
   * The name of a fault trial's history file, which is in the directory of the trial's repetition.
   */
  public static final String FAULT_HISTORY = "faults.history";

  private static final JsonMapper MAPPER = JsonMapper.builder().build();

  private static final DefaultPrettyPrinter LINE_PER_ENTRY =
      new DefaultPrettyPrinter()
          .withObjectIndenter(new ShallowIndenter(1))
          .withArrayIndenter(new ShallowIndenter(2));

  private RunFiles() {}

  /** Serializes a record to JSON. */
  public static String write(Record data) {
    JsonNode tree = MAPPER.valueToTree(data);
    return Json.text(tree);
  }

  /**
   * Serializes a record with one list entry per line, because full indentation would make the
   * largest files much larger.
   */
  public static String writeCompact(Record data) {
    // Writing and re-parsing the text rejects numbers that JSON cannot represent.
    JsonNode checked = Json.parse(write(data));
    return MAPPER.writer().with(LINE_PER_ENTRY).writeValueAsString(checked) + "\n";
  }

  /**
   * Parses JSON into a value of the given type.
   *
   * @throws IllegalArgumentException if the text is malformed
   */
  public static <T> T read(String text, Class<T> type) {
    return convert(Json.parse(text), type);
  }

  /** Reads a record from a file of a bundle. The bundle caches the result. */
  public static <T extends Record> T read(Bundle bundle, String path, Class<T> type)
      throws BundleException {
    return bundle.read(path, type, tree -> convert(tree, type));
  }

  private static <T> T convert(JsonNode tree, Class<T> type) {
    try {
      return MAPPER.treeToValue(tree, type);
    } catch (JacksonException e) {
      throw new IllegalArgumentException(
          "not " + type.getSimpleName() + ": " + e.getOriginalMessage(), e);
    }
  }

  /**
   * Reads a plan for analysis. Its steps are left out: they are stored without their types, and
   * nothing is derived from them.
   *
   * @throws IllegalArgumentException if the text is not a plan
   */
  public static Plan plan(String text) {
    return toPlan(Json.parse(text));
  }

  /** Reads the plan of a bundle. The bundle caches the result. */
  public static Plan plan(Bundle bundle) throws BundleException {
    return bundle.read(PLAN, Plan.class, RunFiles::toPlan);
  }

  /** Returns every distinct cell of a stored plan, including those of its experiments. */
  public static List<Cell> cells(JsonNode plan) {
    return plan.findParents("backend").stream()
        .filter(node -> node.has("topology"))
        .distinct()
        .map(node -> convert(node, Cell.class))
        .toList();
  }

  private static Plan toPlan(JsonNode root) {
    if (root.path("repetitions").asInt(0) < 1 || !root.path("cells").isArray()) {
      throw new IllegalArgumentException("not a plan: it needs cells and 1 or more repetitions");
    }
    ObjectNode plan = (ObjectNode) root;
    plan.putArray("steps");
    plan.put("name", root.path("name").asString()).put("seed", root.path("seed").asLong());
    // Supply defaults for the fields that older plans lack.
    plan.put("rules", root.path("rules").asInt(1));
    Stream.of("predictions", "differences", "extras")
        .filter(name -> !root.hasNonNull(name))
        .forEach(plan::putArray);
    try {
      return MAPPER.treeToValue(plan, Plan.class);
    } catch (JacksonException e) {
      String why =
          e.getCause() instanceof IllegalArgumentException refused
              ? refused.getMessage()
              : e.getOriginalMessage();
      throw new IllegalArgumentException("not a plan: " + why, e);
    }
  }
}
