package io.rvi.bench.run;

import io.rvi.bench.bundle.Json;
import io.rvi.bench.config.Assignment;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** Writes the effective settings and their origins as JSON, by key. */
public final class ConfigJson {
  private ConfigJson() {}

  /** Returns the settings as JSON. */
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
}
