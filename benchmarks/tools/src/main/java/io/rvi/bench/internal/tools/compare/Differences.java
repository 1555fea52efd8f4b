package io.rvi.bench.internal.tools.compare;

import io.rvi.bench.internal.analysis.RunReport;
import io.rvi.bench.internal.stored.RunFiles;
import io.rvi.bench.internal.stored.plan.Layouts;
import io.rvi.bench.internal.tools.attach.report.AttachPlan;
import io.rvi.bench.report.Conditions;
import io.rvi.bench.report.RunJson;
import io.rvi.bench.result.Bundle;
import io.rvi.bench.result.BundleException;
import io.rvi.bench.result.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/** The conditions that two bundles do not share. */
final class Differences {
  private Differences() {}

  /** One line for each condition that differs. */
  static List<String> of(Bundle a, Bundle b) throws BundleException {
    return differences(conditions(a), conditions(b));
  }

  private static List<String> differences(Map<String, String> a, Map<String, String> b) {
    TreeSet<String> names = new TreeSet<>(a.keySet());
    names.addAll(b.keySet());
    List<String> differences = new ArrayList<>();
    for (String name : names) {
      String first = a.getOrDefault(name, "none");
      String second = b.getOrDefault(name, "none");
      if (!first.equals(second)) {
        differences.add(name + ": " + first + " against " + second);
      }
    }
    return differences;
  }

  /**
   * The conditions that figures depend on, by name, without those that vary from run to run anyway.
   */
  private static Map<String, String> conditions(Bundle bundle) throws BundleException {
    Map<String, String> conditions = new TreeMap<>();
    // Bundles that predate these keys were run with their default values.
    conditions.putAll(Layouts.DEFAULTS);
    RunReport.parse(bundle, Conditions.CONFIG_PATH, Json::parse)
        .properties()
        .forEach(
            entry -> conditions.put(entry.getKey(), entry.getValue().path("value").asString("")));
    JsonNode env = RunReport.parse(bundle, Conditions.ENV_PATH, Json::parse);
    for (String path :
        List.of(
            "machine/processors",
            "machine/processorModel",
            "machine/memoryBytes",
            "system/version",
            "jvm/version",
            "disk/fileSystem",
            "source/commit")) {
      conditions.put(path, env.at("/" + path).asString("unknown"));
    }

    conditions.put("machine/cpuQuota", env.at("/machine/cpuQuota").asString("none recorded"));

    // Compare the rules version too, because methods change with it, such as how stored bytes are
    // counted.
    conditions.put(
        "plan/rules",
        RunReport.parse(bundle, RunJson.PLAN_PATH, Json::parse).path("rules").asString("1"));
    String attached = "config/" + AttachPlan.FILE;
    if (bundle.has(attached)) {
      for (AttachPlan.Target target :
          RunReport.parse(bundle, attached, text -> RunFiles.read(text, AttachPlan.class))
              .targets()) {
        target
            .facts()
            .forEach(fact -> conditions.put(target.name() + "/" + fact.name(), fact.value()));
      }
    }
    String backends = "config/backends.json";
    if (bundle.has(backends)) {
      for (JsonNode jar : RunReport.parse(bundle, backends, Json::parse).path("backendPath")) {
        conditions.put("backendPath/" + jar.path("name").asString(), jar.path("sha256").asString());
      }
    }
    return conditions;
  }
}
