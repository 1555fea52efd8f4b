package io.rvi.bench.internal.stored;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.DurabilityPlan;
import io.rvi.bench.experiment.LoadScope;
import io.rvi.bench.experiment.OutagePlan;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.experiment.Prediction;
import io.rvi.bench.experiment.RatePlan;
import io.rvi.bench.experiment.Shape;
import io.rvi.bench.experiment.SlowPlan;
import io.rvi.bench.result.Json;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Converts a run's records to the JSON files of its bundle, and back. */
public final class RunFiles {
  /** The path of the plan in a bundle. */
  public static final String PLAN = "plan.json";

  /** The path of the findings in a bundle. */
  public static final String FINDINGS = "raw/findings.json";

  private static final JsonMapper MAPPER = JsonMapper.builder().build();

  private RunFiles() {}

  /** Plain data as JSON. */
  public static String write(Record data) {
    JsonNode tree = MAPPER.valueToTree(data);
    return Json.text(tree);
  }

  /**
   * Reads plain data.
   *
   * @throws IllegalArgumentException when it is not that
   */
  public static <T> T read(String text, Class<T> type) {
    try {
      return MAPPER.treeToValue(Json.parse(text), type);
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
    JsonNode root = Json.parse(text);
    if (root.path("repetitions").asInt(0) < 1 || !root.path("cells").isArray()) {
      throw new IllegalArgumentException("not a plan: it needs cells and 1 or more repetitions");
    }
    try {
      return new Plan(
          root.path("name").asString(),
          root.path("seed").asLong(),
          root.path("repetitions").asInt(),
          MAPPER.treeToValue(root.path("shape"), Shape.class),
          list(root, "cells", Cell[].class),
          optional(root, "outages", OutagePlan.class),
          optional(root, "durability", DurabilityPlan.class),
          optional(root, "slow", SlowPlan.class),
          optional(root, "rate", RatePlan.class),
          optional(root, "load", LoadScope.class),
          List.of(),
          list(root, "predictions", Prediction[].class),
          list(root, "differences", String[].class),
          root.path("rules").asInt(1),
          list(root, "extras", Plan.Extra[].class));
    } catch (JacksonException e) {
      throw new IllegalArgumentException("not a plan: " + e.getOriginalMessage(), e);
    }
  }

  private static <T> List<T> list(JsonNode root, String name, Class<T[]> type) {
    return root.hasNonNull(name) ? List.of(MAPPER.treeToValue(root.path(name), type)) : List.of();
  }

  /** A part that plans of other experiments, and older ones, lack. */
  private static <T> @Nullable T optional(JsonNode root, String name, Class<T> type)
      throws JacksonException {
    JsonNode part = root.path(name);
    return part.isObject() ? MAPPER.treeToValue(part, type) : null;
  }
}
