package io.rvi.bench.config;

import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.os.Shareable;
import io.rvi.bench.plan.Loads;
import io.rvi.spi.LogBackend;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingException;
import io.rvi.spi.SettingType;
import io.rvi.spi.Settings;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Types and checks that configuration keys share. A check returns "" for a valid value. */
public final class KeyChecks {
  /** The value that selects every event. */
  public static final String EVERY_EVENT = "every";

  /** The maximum number of appends in a load that records data for each append. */
  public static final int APPENDS_MAX = Loads.RECORDED_APPENDS_MAX;

  /**
   * The maximum number of cells in a sweep. It admits six backends at every replica count, flush
   * class and min ISR. So many cells already take days to measure.
   */
  private static final int CELLS_MAX = 2_000;

  private KeyChecks() {}

  /** One or more values, separated by commas. */
  public static <T> SettingType<List<T>> listOf(SettingType<T> type) {
    return new SettingType<>(
        type.expected() + ", or several separated by commas",
        new ListReader<>(type),
        values -> values.stream().map(type.writer()).collect(Collectors.joining(", ")));
  }

  private record ListReader<T>(SettingType<T> item) implements Function<String, List<T>> {
    @Override
    public List<T> apply(String text) {
      return Arrays.stream(text.split(",", -1)).map(item::parse).toList();
    }
  }

  /**
   * Whether one of rvi's own keys takes any text. Those of other types take only quantities, or
   * words that rvi knows. So does a delay, whose default is a duration.
   */
  public static boolean isFreeText(Setting<?> key) {
    return SettingType.TEXT.equals(
            key.type().reader() instanceof ListReader<?> list ? list.item() : key.type())
        && !Shareable.isQuantity(key.defaultText());
  }

  /** The type of a text in one of rvi's grammars, which the key's reader checks. */
  public static SettingType<String> grammar(String expected) {
    return new SettingType<>(expected, Function.identity(), Function.identity());
  }

  /** Whether the commas in a text could separate thousands, as in {@code 65,536}. */
  public static boolean mayBeOneNumber(String text) {
    return text.strip().matches("[1-9]\\d{0,2}(,\\d{3})+\\s*\\p{L}*");
  }

  /** A key whose value is a number from {@code min} to {@code max}. */
  public static Setting<Integer> range(String key, int standard, int min, int max, String meaning) {
    return new Setting<>(
        key,
        SettingType.INT,
        Integer.toString(standard),
        meaning,
        value -> value < min || value > max ? "must be " + min + " to " + max : "");
  }

  /** A key whose value is a list of distinct node counts. */
  public static Setting<List<Integer>> counts(String key, String standard, String meaning) {
    return new Setting<>(
        key, listOf(SettingType.INT), standard, meaning, KeyChecks::validateCounts);
  }

  private static String validateCounts(List<Integer> counts) {
    if (counts.stream().anyMatch(count -> count < 1 || count > ClusterSpec.NODES_MAX)) {
      return "must be 1 to " + ClusterSpec.NODES_MAX;
    }
    return validateList(counts);
  }

  /** Rejects blank and duplicate entries. */
  public static String validateList(List<?> values) {
    if (values.stream().anyMatch(value -> value.toString().isBlank())) {
      return "has an empty entry";
    }
    return new HashSet<>(values).size() < values.size() ? "contains a duplicate value" : "";
  }

  /**
   * Rejects replica counts that the user set for a key but that are not among the run's replica
   * counts.
   */
  public static void requireAmongReplicas(RunConfig config, Setting<?> key, List<Integer> counts) {
    List<Integer> replicas = config.grid().replicas();
    if (config.origin(key).isUsers() && !replicas.containsAll(counts)) {
      throw config.refusal(key, counts + " must be among replicas " + replicas);
    }
  }

  /**
   * Rejects a load at the run's rate if it is too long or too fast for an experiment that records
   * data for each append.
   */
  public static void limitAppends(
      RunConfig config, String experiment, Setting<?> key, Duration load) {
    String remedy = ", or use experiment=latency, which has no such limit";
    if (config.value(RunKeys.RATE_PER_SECOND) > Loads.RECORDED_RATE_MAX) {
      throw config.refusal(
          RunKeys.RATE_PER_SECOND,
          "experiment %s takes at most %d; lower it%s"
              .formatted(experiment, Loads.RECORDED_RATE_MAX, remedy));
    }
    if (config.value(RunKeys.RATE_PER_SECOND) * (load.toMillis() / 1_000.0) > APPENDS_MAX) {
      throw config.refusal(
          key,
          "exceeds %d appends per repetition of experiment %s at this ratePerSecond; lower either%s"
              .formatted(APPENDS_MAX, experiment, remedy));
    }
  }

  /**
   * Throws a {@link SettingException} if a backend's settings contradict each other. Too few
   * replicas are no contradiction, but a {@link Misfit}.
   */
  public static void checkSettings(LogBackend backend, Settings settings, int replicas) {
    backend.derivedSettings(settings, Math.max(replicas, Misfit.minInSync(backend, settings)));
  }

  /** Rejects a sweep of more than {@code CELLS_MAX} cells. Call this before listing them. */
  public static void limitCells(double cells) {
    if (cells > CELLS_MAX) {
      throw new ConfigException(
          String.format(
              Locale.ROOT,
              "the lists of values multiply to %,.0f cells, but at most %,d can be measured;"
                  + " shorten a list, such as recordBytes or replicas",
              cells,
              CELLS_MAX));
    }
  }

  /** The events that a key names, in the order of {@code events}. */
  public static <T> List<T> named(
      String key, List<String> typed, List<T> events, Function<T, String> label) {
    List<String> names = typed.stream().map(String::strip).toList();
    if (names.equals(List.of(EVERY_EVENT))) {
      return events;
    }
    List<String> known = events.stream().map(label).toList();
    for (String name : names) {
      if (!known.contains(name)) {
        throw new ConfigException(
            key + ": no event \"" + name + "\"" + Settings.suggestion(name, known));
      }
    }
    return events.stream().filter(event -> names.contains(label.apply(event))).toList();
  }
}
