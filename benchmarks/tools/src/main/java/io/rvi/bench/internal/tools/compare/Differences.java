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

/** Finds the run conditions in which two bundles differ. */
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
   * Returns the conditions that affect a bundle's figures, keyed by name. Conditions that vary from
   * run to run anyway are left out.
   */
  private static Map<String, String> conditions(Bundle bundle) throws BundleException {
    Map<String, String> conditions = new TreeMap<>();
    // Start with the defaults, because a bundle that predates these keys was run with their default
    // values.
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

    // Compare the rules version too, because it determines the measurement methods, such as how
    // stored bytes are counted.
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
