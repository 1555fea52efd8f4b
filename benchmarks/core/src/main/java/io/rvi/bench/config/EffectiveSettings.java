package io.rvi.bench.config;

import io.rvi.api.Flush;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.os.Secrets;
import io.rvi.bench.plan.BackendSupport;
import io.rvi.bench.plan.LabZooKeeper;
import io.rvi.spi.LogBackend;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingException;
import io.rvi.spi.SettingType;
import io.rvi.spi.Settings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The values that a run's nodes really get, including those that backends derive. */
public final class EffectiveSettings {

  private EffectiveSettings() {}

  /**
   * The run's assignments with derived values filled in. Secrets are hidden, and origins are
   * unchanged.
   */
  public static List<Assignment> of(RunConfig config) {
    Map<String, String> derived = new HashMap<>();
    Lab.backends().stream()
        .filter(backend -> config.grid().backends().contains(backend.name()))
        .forEach(backend -> derived.putAll(derived(config, backend)));
    return config.assignments().stream()
        .map(a -> new Assignment(a.key(), shown(a, derived), a.origin(), a.meaning()))
        .toList();
  }

  private static String shown(Assignment given, Map<String, String> derived) {
    return given.origin().isUsers() && Secrets.isKey(given.key())
        ? Secrets.HIDDEN
        : Secrets.inMessage(derived.getOrDefault(given.key(), given.text()));
  }

  /** The sizes that the run's clusters of one backend can have, ascending. */
  public static List<Integer> nodeCounts(RunConfig config, LogBackend backend) {
    int least = Misfit.minInSync(backend, config.settingsOf(backend.name()));
    return config.clusterSizes().stream().filter(nodes -> nodes >= least).toList();
  }

  /**
   * One backend's derived values, by run key.
   *
   * @throws SettingException if its nodes could not start with these settings
   */
  public static Map<String, String> derived(RunConfig config, LogBackend backend) {
    Set<Flush> flushes = new TreeSet<>(config.flushes());
    Map<String, List<Value>> values = new HashMap<>();
    BackendSupport support = new BackendSupport(backend);
    for (Flush flush : support.among(flushes)) {
      Settings settings = support.withFlush(config.settingsOf(backend.name()), flush);
      for (int nodes : nodeCounts(config, backend)) {
        Map<String, String> derived = backend.derivedSettings(settings, nodes);
        if (config.ownsZooKeeper()) {
          checkTick(backend, settings, derived);
        }
        derived.forEach(
            (key, text) ->
                values
                    .computeIfAbsent(backend.name() + "." + key, any -> new ArrayList<>())
                    .add(new Value(text, nodes, flush)));
      }
    }
    return values.keySet().stream()
        .collect(Collectors.toMap(key -> key, key -> text(values.getOrDefault(key, List.of()))));
  }

  /**
   * Rejects a tick time that the ZooKeeper started by the harness cannot use. That ZooKeeper grants
   * no session timeout that is shorter than its tick time.
   */
  private static void checkTick(
      LogBackend backend, Settings settings, Map<String, String> derived) {
    String session = derived.get("zookeeper.session.timeout");
    for (Setting<?> key : backend.settings()) {
      if (session != null
          && key.key().equals(LabZooKeeper.TICK)
          && settings.get(key) instanceof Duration tick
          && (!LabZooKeeper.isLabTick(tick.toMillis())
              || tick.compareTo(SettingType.DURATION.parse(session)) > 0)) {
        throw new SettingException(
            LabZooKeeper.TICK,
            "must be 10ms to 10s and at most the session timeout, "
                + session
                + "; change it or raise failureDetection");
      }
    }
  }

  /**
   * Formats a derived value, such as {@code 306ms}, or {@code 306ms at nodes=3; 351ms at nodes=5}
   * if it varies.
   */
  private static String text(List<Value> all) {
    boolean byNodes = variesWithin(all, Value::flush);
    boolean byFlush = variesWithin(all, Value::nodes);
    return all.stream()
        .map(
            value ->
                value.text
                    + (byNodes ? " at nodes=" + value.nodes : "")
                    + (byFlush ? " at flush=" + value.flush.name().toLowerCase(Locale.ROOT) : ""))
        .distinct()
        .collect(Collectors.joining("; "));
  }

  private static boolean variesWithin(List<Value> all, Function<Value, Object> axis) {
    return all.stream().map(value -> List.of(axis.apply(value), value.text)).distinct().count()
        > all.stream().map(axis).distinct().count();
  }

  private record Value(String text, int nodes, Flush flush) {}
}
