package io.rvi.bench.internal.engine;

import io.rvi.bench.config.Assignment;
import io.rvi.bench.config.Origin;
import io.rvi.bench.config.RunKeys;
import io.rvi.bench.lab.internal.backend.BackendPath;
import io.rvi.bench.result.Json;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** Writes the effective settings and their origins as JSON, by key. */
public final class ConfigJson {
  private ConfigJson() {}

  /** Returns all settings as JSON, for display to the user. */
  public static String write(List<Assignment> assignments) {
    ObjectNode root = Json.object();
    for (Assignment assignment : assignments) {
      root.putObject(assignment.key())
          .put("value", assignment.text())
          .put("origin", assignment.origin().toString())
          .put("meaning", assignment.meaning());
    }
    return Json.text(root);
  }

  /**
   * Returns the settings to store in a bundle, as JSON. Paths are left out, because they reveal the
   * user's directories and do not affect the figures. The file system type is recorded with the
   * environment.
   */
  public static String writePublic(List<Assignment> assignments) {
    List<Assignment> kept = new ArrayList<>();
    for (Assignment a : assignments) {
      Origin origin = a.origin().withoutDirectory();
      if (!RunKeys.isPath(a.key())) {
        kept.add(new Assignment(a.key(), a.text(), origin, a.meaning()));
      } else if (a.key().equals("backendPath") && !BackendPath.entries().isEmpty()) {
        // Keep the names of the jars, because the command that repeats the run needs them.
        List<String> names =
            BackendPath.entries().stream().map(jar -> "" + jar.getFileName()).toList();
        kept.add(new Assignment(a.key(), String.join(", ", names), origin, a.meaning()));
      }
    }
    return write(kept);
  }
}
