package io.rvi.bench.report;

import io.rvi.bench.bundle.RecordedSettings;
import io.rvi.bench.bundle.RecordedSettings.Value;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.render.Sentence;
import io.rvi.common.ProductParts;
import io.rvi.spi.LogBackend;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Puts a run's settings into words. A key that {@link KeyPhrases} does not cover appears as {@code
 * key=value} whenever it was set, so that new keys and backends' own keys are always mentioned.
 */
public record SettingPhrases(RecordedSettings settings, List<String> backends) {
  /** The settings that apply to all backends. */
  public List<String> shared() {
    Stream<String> others =
        set()
            .filter(value -> !KeyPhrases.covers(value.key()))
            .filter(
                value -> backends.stream().noneMatch(name -> value.key().startsWith(name + ".")))
            .map(value -> value.key() + "=" + value.text());
    return Stream.concat(KeyPhrases.of(settings), others).toList();
  }

  /**
   * The keys that were set for one backend. Min ISR is omitted, because the backend's column
   * heading shows it. If the backend's product has several parts, the keys that do not name their
   * part come first, as one phrase that does.
   */
  public List<String> of(String backend) {
    String prefix = backend + ".";
    Map<String, List<String>> byPart = new TreeMap<>();
    List<String> others = new ArrayList<>();
    for (Value value : set().filter(one -> one.key().startsWith(prefix)).toList()) {
      String key = value.key().substring(prefix.length());
      if (!key.equals(Cell.MIN_IN_SYNC)) {
        recipient(backend, key)
            .map(part -> byPart.computeIfAbsent(part, any -> new ArrayList<>()))
            .orElse(others)
            .add(key + "=" + value.text());
      }
    }
    List<String> phrases = new ArrayList<>();
    byPart.forEach((part, keys) -> phrases.add(Sentence.names(keys.stream()) + " on " + part));
    phrases.addAll(others);
    return phrases;
  }

  private static Optional<String> recipient(String backend, String key) {
    for (LogBackend one : Lab.backends()) {
      if (one.name().equals(backend) && one instanceof ProductParts parts) {
        return parts.recipient(key);
      }
    }
    return Optional.empty();
  }

  private Stream<Value> set() {
    return settings.values().stream().filter(Value::isSet);
  }
}
