package io.rvi.bench.jmh;

import io.rvi.bench.internal.stored.LocalPaths;
import io.rvi.bench.result.Json;
import java.util.List;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Removes the paths of the launcher and the JVM from JMH's JSON, which users share. */
final class SharedResults {
  /** Matches the JVM flags that forks inherit from {@code ./rvi}, and that affect no figure. */
  private static final Pattern LAUNCHER_FLAG =
      Pattern.compile("-Drvi\\.(columns|launcher|published)=");

  private SharedResults() {}

  static boolean isLauncherFlag(String flag) {
    return LAUNCHER_FLAG.matcher(flag).lookingAt();
  }

  /** Takes the text that {@code -rf json} writes. */
  static String withoutPaths(String results) {
    JsonNode entries = Json.parse(results);
    for (JsonNode entry : entries) {
      List<String> flags =
          entry
              .path("jvmArgs")
              .valueStream()
              .map(JsonNode::asString)
              .filter(flag -> !isLauncherFlag(flag))
              .map(LocalPaths::redact)
              .toList();
      ObjectNode fields = (ObjectNode) entry;
      fields.put("jvm", LocalPaths.redact(entry.path("jvm").asString("")));
      flags.forEach(fields.putArray("jvmArgs")::add);
    }
    return Json.text(entries);
  }
}
