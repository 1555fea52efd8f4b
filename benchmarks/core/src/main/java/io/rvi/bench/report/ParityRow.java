package io.rvi.bench.report;

import io.rvi.bench.analysis.RunData;
import io.rvi.bench.bundle.RecordedParity;
import io.rvi.bench.lab.SyncLimit;
import io.rvi.bench.render.Sentence;
import io.rvi.spi.ParityItem;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * One setting of the parity check, which tests whether a run's backends are configured alike.
 *
 * @param byBackend each backend's value, in words
 * @param isInherent whether a run accepts a difference in this setting
 */
public record ParityRow(
    String key, SortedMap<String, String> byBackend, boolean isEqual, boolean isInherent) {
  static ParityRow of(Map.Entry<String, JsonNode> stored) {
    JsonNode row = stored.getValue();
    SortedMap<String, String> values = new TreeMap<>();
    row.propertyNames().stream()
        .filter(name -> !name.equals("equal") && !name.equals("inherent"))
        .forEach(backend -> values.put(backend, row.path(backend).asString("")));
    return new ParityRow(
        stored.getKey(),
        values,
        row.path("equal").asBoolean(false),
        row.path("inherent").asBoolean(false));
  }

  /** Returns this row for only some backends, or empty if their values do not differ. */
  public Optional<ParityRow> differingAmong(Collection<String> backends) {
    SortedMap<String, String> own = new TreeMap<>(byBackend);
    own.keySet().retainAll(backends);
    return !isEqual && Set.copyOf(own.values()).size() > 1
        ? Optional.of(new ParityRow(key, own, false, isInherent))
        : Optional.empty();
  }

  /** Lists each backend's value, such as {@code isr 1, raft 8}. */
  public String values() {
    return byBackend.entrySet().stream()
        .map(one -> one.getKey() + " " + one.getValue())
        .collect(Collectors.joining(", "));
  }

  /** The most common value, then the others, such as {@code 5 (etcd and mysql: 1)}. */
  public String withExceptions() {
    String usual =
        Collections.max(
            byBackend.values(),
            Comparator.comparingInt(value -> Collections.frequency(byBackend.values(), value)));
    return byBackend.values().stream()
        .distinct()
        .filter(value -> !value.equals(usual))
        .map(value -> backendsWith(value) + ": " + value)
        .collect(Collectors.joining("; ", usual + " (", ")"));
  }

  private String backendsWith(String value) {
    return Sentence.names(
        byBackend.keySet().stream().filter(backend -> value.equals(byBackend.get(backend))));
  }

  /**
   * For the implementation row, returns the description that each backend gives of itself, if it
   * gives one. For any other row, returns an empty map.
   */
  public SortedMap<String, String> implementations() {
    SortedMap<String, String> stated = new TreeMap<>();
    if (key.equals(ParityItem.IMPLEMENTATION.key())) {
      stated.putAll(byBackend);
      stated.values().removeIf("not stated"::equals);
      // Drop a leading backend name, to avoid text such as "etcd is etcd, ...".
      stated.replaceAll((name, text) -> text.replaceFirst("^" + Pattern.quote(name + ", "), ""));
    }
    return stated;
  }

  /** The text that shows this row's values in the parity table. */
  public String text() {
    return implementations().isEmpty()
        ? values()
        : implementations().entrySet().stream()
            .map(one -> one.getKey() + " is " + one.getValue() + ".")
            .collect(Collectors.joining(" "));
  }

  /**
   * Whether the values differ only because a third-party product cannot use the shared settings.
   */
  public boolean isProductsLimit() {
    return !isEqual
        && isInherent
        && !key.equals(SyncLimit.KEY)
        && Stream.of(ParityItem.values())
            .noneMatch(item -> item.isInherent() && item.key().equals(key));
  }

  /** Whether the values are equal, in words. */
  public String verdict(boolean hasProducts) {
    if (isEqual) {
      return "yes";
    }
    if (key.equals(ParityItem.REPLICATION_WINDOW.key())) {
      return "no; set " + key + " to match " + (hasProducts ? "rvi's own backends" : "them");
    }
    if (isProductsLimit()) {
      return "no; a product has its own value";
    }
    return isInherent ? "no, by design" : "NO";
  }

  /** Whether a run's backends differ in a setting that could have been equal. */
  public static boolean isAllowedToDiffer(RunData run, String key) {
    return run.read(RecordedParity.PATH, JsonNode.class).stream()
        .flatMap(JsonNode::propertyStream)
        .map(ParityRow::of)
        .anyMatch(row -> row.key.equals(key) && !row.isEqual && !row.isInherent);
  }
}
