package io.rvi.bench.config;

import io.rvi.api.Flush;
import io.rvi.bench.lab.BackendPath;
import io.rvi.bench.lab.SyncLimit;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.BackendSupport;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.LabZooKeeper;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Feature;
import io.rvi.spi.LogBackend;
import io.rvi.spi.ParityItem;
import io.rvi.spi.Service;
import io.rvi.spi.SettingException;
import io.rvi.spi.Settings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Lists the settings that must be equal for a fair comparison (the parity items), with the
 * effective value that each backend reports. A run is rejected if its backends differ in an item,
 * unless the difference is inherent to their designs. The user can allow any other difference by
 * naming its item, and every output that compares the backends then says so.
 *
 * @param rows one for each item that a backend of the run reports
 */
public record ParitySheet(List<Row> rows) {
  private static final String NOT_STATED = "not stated";

  public ParitySheet {
    rows = List.copyOf(rows);
  }

  /**
   * One parity item.
   *
   * @param values the effective value by backend
   * @param isInherent whether a difference is unavoidable, because it is inherent to the designs or
   *     because a backend, such as a third-party product, cannot use the common value
   */
  public record Row(String key, Map<String, String> values, boolean isInherent) {
    public Row {
      values = Collections.unmodifiableMap(new TreeMap<>(values));
    }

    /** Whether all backends have the same value. */
    public boolean isEqual() {
      return new HashSet<>(values.values()).size() <= 1;
    }

    /** Formats the row, such as {@code linger (isr 0ms, raft 5ms)}. */
    String inWords() {
      return values.entrySet().stream()
          .map(value -> value.getKey() + " " + value.getValue())
          .collect(Collectors.joining(", ", key + " (", ")"));
    }
  }

  /**
   * Builds the sheet of a run.
   *
   * @param backends must include all backends that the run names
   * @throws ConfigException if a backend's settings contradict each other
   */
  public static ParitySheet of(RunConfig config, Collection<LogBackend> backends) {
    return of(config, backends, FlushChoices.amongUsers(config, config.grid().points()));
  }

  /** Returns the sheet of a command that measures only some points of the configuration's grid. */
  public static ParitySheet of(
      RunConfig config, Collection<LogBackend> backends, Collection<Grid.Point> measured) {
    List<Statement> statements =
        BackendPath.addTo(backends).stream()
            .filter(backend -> config.grid().backends().contains(backend.name()))
            .filter(backend -> runs(config, new BackendSupport(backend)))
            .map(backend -> Statement.of(config, backend, measured))
            .toList();
    List<Row> rows = new ArrayList<>();
    for (ParityItem item : ParityItem.values()) {
      if (statements.stream().anyMatch(one -> one.items().containsKey(item))) {
        boolean isInherent = item.isInherent() || isProductsLimit(item, statements);
        rows.add(new Row(item.key(), values(statements, one -> one.text(item)), isInherent));
      }
    }
    String thresholds =
        config.thresholdScaling() == 1
            ? ""
            : " at " + config.thresholdScaling() + " times the default thresholds";
    String compiler =
        config.optimizingCompiler()
            ? "C1 and C2"
                + thresholds
                + "; C1 only in outages, durability, deployment failures and crashes without load"
            : "C1 only";
    rows.add(jvm(config, statements, "heap", config.heapBytes() + "B a node"));
    String collector = config.value(OneJvm.KEY) ? "the client's collector" : "the G1 collector";
    rows.add(jvm(config, statements, "collector", collector + " (serial in failure trials)"));
    rows.add(jvm(config, statements, "compiler", compiler));
    if (statements.stream().anyMatch(one -> one.has(Cell.Trait.NO_LINK_FAULTS))) {
      Function<Statement, String> links =
          one ->
              one.has(Cell.Trait.NO_LINK_FAULTS)
                  ? "direct"
                  : "proxied in outage, slow and fault trials";
      rows.add(new Row("peerLinks", values(statements, links), true));
    }
    if (statements.stream().anyMatch(Statement::needsZooKeeper)) {
      rows.add(new Row(SyncLimit.KEY, values(statements, one -> syncLimit(config, one)), true));
    }
    return new ParitySheet(rows);
  }

  private static String syncLimit(RunConfig config, Statement one) {
    if (!one.needsZooKeeper()) {
      return "needs no ensemble";
    }
    if (!config.ownsZooKeeper()) {
      return "that of the external ensemble";
    }
    Settings settings = config.settingsOf(one.backend().name());
    int tickMs = LabZooKeeper.services(settings.given()).tickMs();
    return SyncLimit.ticks(settings, tickMs) * tickMs + "ms";
  }

  private static boolean runs(RunConfig config, BackendSupport support) {
    return support.lacks(config.topology(), config.value(OneJvm.KEY)).isEmpty()
        && !support.among(config.grid().flushes()).isEmpty()
        && !EffectiveSettings.nodeCounts(config, support.backend()).isEmpty();
  }

  /**
   * Whether an item differs only because some backend cannot follow the shared settings. Such a
   * backend is a third-party product or lacks a feature. If a backend-specific key contributes to
   * the difference, the difference is attributed to the user instead.
   */
  private static boolean isProductsLimit(ParityItem item, List<Statement> all) {
    return all.stream().map(one -> one.text(item)).distinct().count() > 1
        && all.stream()
                .filter(one -> !one.isLimited(item))
                .map(one -> one.text(item))
                .distinct()
                .count()
            <= 1
        && all.stream()
            .allMatch(one -> Objects.equals(one.items().get(item), one.shared().get(item)));
  }

  private static Map<String, String> values(List<Statement> all, Function<Statement, String> text) {
    return all.stream().collect(Collectors.toMap(one -> one.backend().name(), text));
  }

  /** A row for a JVM setting that the harness applies to all nodes. */
  private static Row jvm(RunConfig config, List<Statement> all, String key, String value) {
    String text = config.topology() != Topology.EMBEDDED ? value : "shared";
    return new Row(
        key,
        values(all, one -> one.has(Cell.Trait.NATIVE) ? "not a JVM" : text),
        all.stream().anyMatch(one -> one.has(Cell.Trait.NATIVE)));
  }

  /**
   * The parity items that a backend reports.
   *
   * @param shared the items that the backend would report if its backend-specific keys were not set
   */
  private record Statement(
      LogBackend backend, Map<ParityItem, String> items, Map<ParityItem, String> shared) {
    static Statement of(RunConfig config, LogBackend backend, Collection<Grid.Point> measured) {
      try {
        EffectiveSettings.derived(config, backend); // Throws if no node could start.
        return new Statement(
            backend,
            stated(config, backend, config.settingsOf(backend.name()), measured),
            withoutOwnKeys(config, backend, measured));
      } catch (SettingException e) {
        throw new ConfigException(backend.name() + "." + e.key() + ": " + e.complaint());
      }
    }

    private static Map<ParityItem, String> withoutOwnKeys(
        RunConfig config, LogBackend backend, Collection<Grid.Point> measured) {
      Map<String, String> texts = new HashMap<>();
      config.assignments().stream()
          .filter(
              given -> CommonSettings.all().stream().anyMatch(key -> key.key().equals(given.key())))
          .filter(
              given ->
                  !given.key().equals(CommonSettings.FLUSH.key())
                      && given.origin().kind() != Origin.Kind.DEFAULT)
          .forEach(given -> texts.put(given.key(), given.text()));
      try {
        return stated(config, backend, Settings.resolve(backend.settings(), texts), measured);
      } catch (SettingException onlyValidWithOwnKeys) {
        return Map.of();
      }
    }

    String text(ParityItem item) {
      return items.getOrDefault(item, NOT_STATED);
    }

    boolean needsZooKeeper() {
      return backend.services().contains(Service.ZOOKEEPER);
    }

    boolean has(Cell.Trait trait) {
      return BackendSupport.traits(backend).contains(trait);
    }

    /**
     * Whether the backend may be unable to use the same value for an item as the other backends.
     * For an external program, this is true of every item. For other backends, it is true only of
     * the items that depend on a missing feature.
     */
    boolean isLimited(ParityItem item) {
      Set<Feature> explaining =
          switch (item) {
            case FLUSH, UNAWAITED_FSYNC ->
                Set.of(Feature.FLUSH_NONE, Feature.FLUSH_GROUP, Feature.FLUSH_EACH);
            case LEADER_PLACEMENT, LEADER_BALANCE -> Set.of(Feature.PLACEMENT);
            default -> Set.of();
          };
      return has(Cell.Trait.EXTERNAL)
          || !Collections.disjoint(explaining, backend.missingFeatures().keySet());
    }
  }

  /**
   * Returns the parity items that one backend reports. If an item varies between clusters, its text
   * lists all of its values.
   */
  private static Map<ParityItem, String> stated(
      RunConfig config, LogBackend backend, Settings given, Collection<Grid.Point> measured) {
    Map<ParityItem, Set<String>> texts = new TreeMap<>();
    // Skip single-node clusters, which have no failure to detect, unless the run has no other
    // cluster size.
    List<Integer> all = EffectiveSettings.nodeCounts(config, backend);
    List<Integer> counts = all.stream().filter(nodes -> nodes > 1 || all.size() == 1).toList();
    Map<Boolean, Set<String>> inFlightBySync = new TreeMap<>();
    for (Flush flush : new BackendSupport(backend).among(config.grid().flushes())) {
      Settings settings = new BackendSupport(backend).withFlush(given, flush);
      for (int nodes : counts) {
        Map<ParityItem, String> items = backend.effective(settings, nodes);
        items.forEach(
            (item, text) -> texts.computeIfAbsent(item, any -> new LinkedHashSet<>()).add(text));
        String inFlight = items.get(ParityItem.IN_FLIGHT);
        if (inFlight != null
            && measured.stream()
                .anyMatch(one -> one.backend().equals(backend.name()) && one.flush() == flush)) {
          inFlightBySync
              .computeIfAbsent(flush != Flush.NONE, any -> new LinkedHashSet<>())
              .add(inFlight);
        }
      }
    }
    Map<ParityItem, String> joined = new TreeMap<>();
    texts.forEach((item, values) -> joined.put(item, String.join(" or ", values)));
    // Tables quote this limit beside latencies, so it must say which value belongs to which design.
    List<String> limits =
        inFlightBySync.values().stream().map(own -> String.join(" or ", own)).distinct().toList();
    if (!limits.isEmpty()) {
      String withFsync = limits.size() == 1 ? "" : " (" + limits.get(1) + " with fsync)";
      joined.put(ParityItem.IN_FLIGHT, limits.get(0) + withFsync);
    }
    // Assume no compression if a backend does not report it, so that the backend still passes the
    // parity check.
    joined.putIfAbsent(ParityItem.COMPRESSION, "none");
    return joined;
  }

  /** The differences that are not inherent, each formatted with its values. */
  public List<String> differences() {
    return rows.stream()
        .filter(row -> !row.isEqual() && !row.isInherent())
        .map(Row::inWords)
        .toList();
  }

  /**
   * Rejects the run if the backends differ in an item that is neither inherent nor allowed.
   *
   * @throws ConfigException naming each such item, its values, and what to do
   */
  public void refuseUnless(Collection<String> allowed) {
    List<Row> refused =
        rows.stream()
            .filter(row -> !row.isEqual() && !row.isInherent() && !allowed.contains(row.key()))
            .toList();
    if (!refused.isEmpty()) {
      Set<String> names = new LinkedHashSet<>(allowed);
      refused.forEach(row -> names.add(row.key()));
      throw new ConfigException(
          "parity: backends differ in "
              + refused.stream().map(Row::inWords).collect(Collectors.joining("; "))
              + "; make them equal, or allow it with "
              + RunKeys.ALLOW.key()
              + "="
              + String.join(",", names)
              + ", which marks the pair as DEGRADED");
    }
  }
}
