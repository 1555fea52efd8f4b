package io.rvi.bench.compare;

import io.rvi.bench.attach.AttachPlan;
import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.bundle.RecordedEnvironment;
import io.rvi.bench.bundle.RecordedParity;
import io.rvi.bench.bundle.RecordedSettings;
import io.rvi.bench.bundle.RecordedSettings.Value;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.plan.Layouts;
import io.rvi.bench.report.RunReport;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Finds the run conditions in which two bundles differ. */
final class Differences {
  private Differences() {}

  /** Returns the conditions that differ, by name. */
  static List<Difference> of(Bundle a, Bundle b) throws BundleException {
    Map<String, String> first = conditions(a);
    Map<String, String> second = conditions(b);
    Map<String, String> firstInherited = inherited(a);
    Map<String, String> secondInherited = inherited(b);
    Set<String> chosen = chosen(a);
    chosen.addAll(chosen(b));
    Set<String> names = new TreeSet<>(first.keySet());
    names.addAll(second.keySet());
    // Setting a key to the value that the other run inherited changes nothing.
    names.removeIf(
        name ->
            first.containsKey(name) != second.containsKey(name)
                && firstInherited.containsKey(name)
                && firstInherited.get(name).equals(secondInherited.get(name)));
    return names.stream()
        .map(
            name ->
                new Difference(
                    name,
                    first.getOrDefault(name, firstInherited.get(name)),
                    second.getOrDefault(name, secondInherited.get(name)),
                    chosen.contains(name)))
        .filter(Difference::isReal)
        .toList();
  }

  private static Set<String> chosen(Bundle bundle) throws BundleException {
    return settings(bundle).stream()
        .filter(Value::isSet)
        .map(Value::key)
        .collect(Collectors.toCollection(HashSet::new));
  }

  private static List<Value> settings(Bundle bundle) throws BundleException {
    return RecordedSettings.of(RunReport.parse(bundle, RecordedSettings.PATH, Json::parse))
        .values();
  }

  /**
   * Returns each backend's values of the common settings, such as {@code isr.batchBytes}. The
   * configuration has such a key only if it was set, whereas the parity sheet has what was in
   * effect.
   */
  private static Map<String, String> inherited(Bundle bundle) throws BundleException {
    Map<String, String> values = new HashMap<>();
    if (!bundle.has(RecordedParity.PATH)) {
      return values;
    }
    JsonNode sheet = RunReport.parse(bundle, RecordedParity.PATH, Json::parse);
    for (Setting<?> setting : CommonSettings.all()) {
      for (Map.Entry<String, JsonNode> backend : sheet.path(setting.key()).properties()) {
        if (backend.getValue().isString()) {
          values.put(
              backend.getKey() + "." + setting.key(),
              readable(setting, backend.getValue().asString()));
        }
      }
    }
    return values;
  }

  /** The sheet gives sizes in bytes, so a default is shown as the manual writes it. */
  private static String readable(Setting<?> setting, String value) {
    try {
      return setting.parse(value).equals(setting.parse(setting.defaultText()))
          ? setting.defaultText()
          : value;
    } catch (SettingException inWords) {
      return value;
    }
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
    conditions.put("compileThresholdPercent", "100");
    conditions.put("latencyBaseline", "true");
    settings(bundle).forEach(value -> conditions.put(value.key(), value.text()));
    JsonNode env = RunReport.parse(bundle, RecordedEnvironment.PATH, Json::parse);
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
        RunReport.parse(bundle, RunFiles.PLAN, Json::parse).path("rules").asString("1"));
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
