package io.rvi.bench.run;

import io.rvi.bench.analysis.Groups;
import io.rvi.bench.config.KeyNames;
import io.rvi.bench.config.SharedKeys;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.plan.Cell;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.LogBackend;
import io.rvi.spi.ParityItem;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingException;
import io.rvi.spi.Settings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the differences between the backends of a run that {@code ParitySheet} lets pass: those in
 * {@linkplain SharedKeys shared keys}, and the common settings that a product cannot follow.
 */
public final class UnequalSettings {
  private UnequalSettings() {}

  /** Returns one note for each difference between the backends of these cells. */
  public static List<String> notes(List<Cell> cells) {
    List<String> notes = new ArrayList<>();
    List<Cell> designs =
        Groups.by(cells, cell -> List.of(cell.backend(), cell.settings())).stream()
            .map(same -> same.get(0))
            .toList();
    List<String> backends = cells.stream().map(Cell::backend).distinct().toList();
    for (Setting<?> shared : new SharedKeys(Lab.backends(), backends).declared()) {
      difference(shared, designs).ifPresent(notes::add);
    }
    for (Cell cell : designs) {
      Stream.of(ParityItem.values()).forEach(item -> unfollowed(cell, item).ifPresent(notes::add));
    }
    return notes.stream().distinct().toList();
  }

  private static Optional<String> difference(Setting<?> shared, List<Cell> cells) {
    Map<String, Set<String>> values = new TreeMap<>();
    boolean isSet = cells.stream().anyMatch(cell -> cell.settings().containsKey(shared.key()));
    for (Cell cell : cells) {
      value(shared, cell)
          .or(() -> isSet ? unsetInProduct(shared, cell) : Optional.empty())
          .ifPresent(
              text -> values.computeIfAbsent(cell.backend(), any -> new TreeSet<>()).add(text));
    }
    if (Set.copyOf(values.values()).size() <= 1) {
      return Optional.empty();
    }
    return Optional.of(
        "the backends differ in %s (%s); to make them equal, set one value that all accept, without a prefix"
            .formatted(shared.key(), inWords(values)));
  }

  /** Returns a cell's declared or given value, spelled so that equal values are equal. */
  private static Optional<String> value(Setting<?> shared, Cell cell) {
    Optional<Setting<?>> own = SharedKeys.declared(Lab.backend(cell.backend()), shared.key());
    if (own.isPresent()) {
      String text = cell.settings().getOrDefault(shared.key(), own.get().defaultText());
      return Optional.of(spelling(own.get(), text));
    }
    // A product may have been given the key in another unit, as with log.retention.hours.
    KeyNames names = new KeyNames().add("", List.of(shared));
    return new TreeMap<>(cell.settings())
        .entrySet().stream()
            .flatMap(
                given ->
                    names.find(given.getKey()).map(key -> spelling(key, given.getValue())).stream())
            .findFirst();
  }

  private static Optional<String> unsetInProduct(Setting<?> shared, Cell cell) {
    return SharedKeys.nativeValue(Lab.backend(cell.backend()), shared.key(), "")
        .map(any -> "not set");
  }

  private static String spelling(KeyNames.Match key, String text) {
    try {
      return spelling(key.setting(), key.normalize(text));
    } catch (SettingException onlyTheProductReadsIt) {
      return text;
    }
  }

  private static <T> String spelling(Setting<T> setting, String text) {
    return setting.type().writer().apply(setting.parse(text));
  }

  private static String inWords(Map<String, Set<String>> values) {
    return values.entrySet().stream()
        .map(own -> own.getKey() + " " + String.join(" and ", own.getValue()))
        .collect(Collectors.joining(", "));
  }

  /** Returns a note if a product reports the same value with and without a common setting. */
  private static Optional<String> unfollowed(Cell cell, ParityItem item) {
    // The plan has its own note on a fixed detection time, which the cell holds as its setting.
    boolean isFixed = item == ParityItem.FAILURE_DETECTION && cell.has(Cell.Trait.FIXED_DETECTION);
    String given = cell.settings().get(item.key());
    if (given == null || isFixed || !cell.has(Cell.Trait.EXTERNAL)) {
      return Optional.empty();
    }
    Map<String, String> others = new TreeMap<>(cell.settings());
    others.remove(item.key());
    try {
      String actual = stated(cell, cell.settings(), item);
      boolean isIgnored =
          CommonSettings.all().stream()
              .filter(common -> common.key().equals(item.key()))
              .anyMatch(common -> isChanged(common, given, actual));
      return isIgnored && actual.equals(stated(cell, others, item))
          ? Optional.of(
              "%s cannot follow %s=%s, and has %s; remove the key to compare like with like"
                  .formatted(cell.backend(), item.key(), given, actual))
          : Optional.empty();
    } catch (SettingException neededByAnotherKey) {
      return Optional.empty();
    }
  }

  /** Whether a value is neither the default nor what the product has anyway. */
  private static <T> boolean isChanged(Setting<T> common, String given, String actual) {
    T value = common.parse(given);
    return !value.equals(common.parse(common.defaultText()))
        && !common.type().writer().apply(value).equals(actual);
  }

  private static String stated(Cell cell, Map<String, String> texts, ParityItem item) {
    LogBackend backend = Lab.backend(cell.backend());
    Settings settings =
        Settings.resolve(backend.settings(), texts)
            .with(CommonSettings.FLUSH, cell.flushInEffect());
    return backend.effective(settings, cell.replicas()).getOrDefault(item, "no such setting");
  }
}
