package io.rvi.bench.bundle;

import com.networknt.schema.Error;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.JsonNode;

/**
 * The JSON Schema (draft 2020-12) of each JSON file of a bundle, by the file's path. The schemas
 * are resources of this package, {@code schema/<name>-<version>.schema.json}; nothing is fetched.
 */
final class BundleSchemas {
  /**
   * The schema name for each path. If a name has no version suffix, there is a separate schema file
   * for each version of the bundle format.
   */
  private static final Map<String, String> NAMES =
      Map.ofEntries(
          Map.entry(BundleLayout.MANIFEST, "manifest"),
          Map.entry(BundleLayout.PLAN, "plan-1"),
          Map.entry(BundleIndex.JSON_NAME, "index"),
          Map.entry("config/resolved.json", "resolved-1"),
          Map.entry("config/parity.json", "parity-1"),
          Map.entry("config/backends.json", "backends-1"),
          Map.entry("config/deviations.json", "deviations"),
          Map.entry("config/servers-N.json", "servers-1"),
          Map.entry("env/environment.json", "environment-1"),
          Map.entry("env/interruptions.json", "interruptions-1"),
          Map.entry(RunFiles.BASIS, "basis"),
          Map.entry("derived/problems.json", "problems-1"),
          Map.entry("derived/qualifiers.json", "qualifiers-1"),
          Map.entry("raw/findings.json", "findings-1"),
          Map.entry("derived/decision-table.json", "decision-table"),
          Map.entry(FigureFiles.JSON_PATH, "figures"),
          Map.entry(FigureFiles.CURVES_JSON_PATH, "figures"));

  private static final SchemaRegistry REGISTRY =
      SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12);

  private static final Map<String, Schema> LOADED = new ConcurrentHashMap<>();

  private BundleSchemas() {}

  /** Whether a path has a schema. */
  static boolean knows(String path) {
    return NAMES.containsKey(unnumbered(path));
  }

  private static String unnumbered(String path) {
    return path.replaceFirst("-\\d+\\.json$", "-N.json");
  }

  /**
   * Validates a file's content against the schema for its path, if there is one.
   *
   * @throws IllegalArgumentException with a one-line message that locates the error in the file
   */
  static void check(String path, byte[] bytes) {

    if (knows(path)) {
      check(
          path, Json.parse(new String(bytes, StandardCharsets.UTF_8)), BundleLayout.SCHEMA_VERSION);
    }
  }

  /**
   * Validates a tree that has already been parsed.
   *
   * @throws IllegalArgumentException with a one-line message that locates the error in the file
   */
  static void check(String path, JsonNode tree, int format) {
    int newest =
        switch (path) {
          case BundleLayout.MANIFEST -> BundleLayout.PREVIEW_MANIFEST_VERSION;
          case BundleIndex.JSON_NAME -> BundleIndex.HISTORY_VERSION;
          case RunFiles.BASIS -> format == 1 ? 1 : MeaningFiles.BASIS_VERSION;
          default -> Math.min(format, BundleLayout.SCHEMA_VERSION);
        };
    int version = Math.max(1, Math.min(newest, tree.path("version").asInt(newest)));
    Optional<String> name =
        Optional.ofNullable(NAMES.get(unnumbered(path)))
            .map(base -> base.matches(".*-\\d+") ? base : base + "-" + version);
    if (name.isEmpty()) {
      return;
    }
    List<Error> errors =
        schema(name.get())
            .validate(tree, context -> context.executionConfig(c -> c.locale(Locale.ENGLISH)));
    if (!errors.isEmpty()) {
      Error first = errors.get(0);
      throw new IllegalArgumentException(
          "at "
              + (first.getInstanceLocation().getNameCount() == 0
                  ? "its root"
                  : first.getInstanceLocation())
              + ": "
              + first.getMessage()
              + " (schema "
              + name.get()
              + ")");
    }
  }

  private static Schema schema(String name) {
    return LOADED.computeIfAbsent(name, BundleSchemas::load);
  }

  private static Schema load(String name) {
    String resource = "schema/" + name + ".schema.json";
    try (InputStream in = BundleSchemas.class.getResourceAsStream(resource)) {
      if (in == null) {
        throw new IllegalStateException("this jar lacks its resource " + resource);
      }
      return REGISTRY.getSchema(SchemaLocation.of("urn:rvi:schema:" + name), in, InputFormat.JSON);
    } catch (IOException e) {
      throw new IllegalStateException("resource " + resource + " cannot be read", e);
    }
  }
}
