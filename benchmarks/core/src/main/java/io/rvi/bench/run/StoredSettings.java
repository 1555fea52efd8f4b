package io.rvi.bench.run;

import io.rvi.bench.bundle.Deviations;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.bundle.LocalPaths;
import io.rvi.bench.config.Assignment;
import io.rvi.bench.config.EffectiveSettings;
import io.rvi.bench.config.Origin;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.config.RunKeys;
import io.rvi.bench.lab.BackendPath;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.os.Secrets;
import io.rvi.bench.os.Shareable;
import io.rvi.bench.remote.Fleet;
import io.rvi.spi.LogBackend;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Writes settings in the forms that bundles store, which hold only {@link Shareable} values. */
public final class StoredSettings {
  /** The name in {@code config/} of the file that {@link #input} writes. */
  public static final String INPUT = "input.yaml";

  private StoredSettings() {}

  /** Returns a run's {@code resolved.json}, with the values that its backends derive. */
  public static String resolved(RunConfig config) {
    List<Assignment> effective = EffectiveSettings.of(config);
    List<Assignment> all = new ArrayList<>();
    for (Assignment given : config.assignments()) {
      String text = effective.get(all.size()).text();
      // A backend may derive one value from another that is withheld.
      String shared = text.equals(given.text()) ? text : Fleet.redact(text);
      all.add(
          new Assignment(
              given.key(), shared, given.origin(), given.meaning(), isSafe(config, given)));
    }
    return resolved(all);
  }

  /** Returns the keys that the user's files set for a run. */
  public static List<Assignment> ofFiles(RunConfig config) {
    return config.assignments().stream()
        .filter(a -> a.origin().kind() == Origin.Kind.FILE)
        .map(a -> new Assignment(a.key(), a.text(), a.origin(), a.meaning(), isSafe(config, a)))
        .toList();
  }

  /**
   * Nothing checks the words in a key that the run does not use, such as an experiment's events.
   */
  private static boolean isSafe(RunConfig config, Assignment given) {
    boolean isUnused =
        config.deviations().stream()
            .anyMatch(one -> one.kind() == Deviations.Kind.UNUSED && one.key().equals(given.key()));
    return given.isShareable() && (!isUnused || Shareable.isPlain(given.text()));
  }

  /**
   * Returns {@code resolved.json}. Paths and hosts are left out, because they do not affect the
   * figures. The file system type is recorded with the environment.
   */
  public static String resolved(List<Assignment> assignments) {
    List<Assignment> kept = new ArrayList<>();
    for (Assignment a : assignments) {
      Origin origin = a.origin().withoutDirectory();
      if (!RunKeys.isPath(a.key())) {
        String text = a.isShareable() ? a.text() : Secrets.HIDDEN;
        kept.add(new Assignment(a.key(), text, origin, a.meaning(), true));
      } else if (a.key().equals("backendPath") && !BackendPath.entries().isEmpty()) {
        // Keep the names of the jars, because the command that repeats the run needs them.
        List<String> names =
            BackendPath.entries().stream().map(jar -> "" + jar.getFileName()).toList();
        kept.add(new Assignment(a.key(), String.join(", ", names), origin, a.meaning(), true));
      }
    }
    return ConfigJson.write(kept);
  }

  /**
   * Returns a configuration file that stands in for the user's. It is written from the checked
   * values, because a file's comments and overridden values may hold anything.
   */
  public static String input(List<Assignment> assignments) {
    return assignments.stream()
        .map(
            given ->
                given.isShareable()
                    ? given.key() + ": " + Json.object().stringNode(given.text()) + "\n"
                    : "# " + given.key() + ": " + Secrets.HIDDEN + "\n")
        .collect(
            Collectors.joining("", "# The keys of the original file that repeat the run.\n", ""));
  }

  /** Returns a plan, or other JSON that describes clusters, as it is stored. */
  public static String inJson(String json) {
    JsonNode root = Json.parse(json);
    JsonNode stored = root.deepCopy();
    withhold(stored);
    return LocalPaths.redact(stored.equals(root) ? json : Json.text(stored));
  }

  private static void withhold(JsonNode node) {
    if (node.path("backend").isString() && node.path("settings") instanceof ObjectNode settings) {
      LogBackend backend = Lab.backend(node.path("backend").asString());
      for (String key : List.copyOf(settings.propertyNames())) {
        if (!Shareable.admits(backend, key, settings.path(key).asString())) {
          settings.put(key, Secrets.HIDDEN);
        }
      }
    }
    node.values().forEach(StoredSettings::withhold);
  }
}
