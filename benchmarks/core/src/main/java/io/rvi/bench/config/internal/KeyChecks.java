package io.rvi.bench.config.internal;

import io.rvi.bench.config.ConfigException;
import io.rvi.bench.config.ExperimentChoice;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.config.RunKeys;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.internal.stored.plan.Loads;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.LogBackend;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingException;
import io.rvi.spi.SettingType;
import io.rvi.spi.Settings;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Types and checks that configuration keys share. A check returns "" for a valid value. */
public final class KeyChecks {
  /** The maximum number of appends in a load that records data for each append. */
  public static final int APPENDS_MAX = Loads.RECORDED_APPENDS_MAX;

  private KeyChecks() {}

  /** One or more values, separated by commas. */
  public static <T> SettingType<List<T>> listOf(SettingType<T> type) {
    return new SettingType<>(
        type.expected() + ", or several separated by commas",
        text -> Arrays.stream(text.split(",", -1)).map(type::parse).toList(),
        values -> values.stream().map(type.writer()).collect(Collectors.joining(", ")));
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
    if (config.load().ratePerSecond() > Loads.RECORDED_RATE_MAX) {
      throw config.refusal(
          RunKeys.RATE_PER_SECOND,
          "experiment %s takes at most %d; lower it%s"
              .formatted(experiment, Loads.RECORDED_RATE_MAX, remedy));
    }
    if (config.load().ratePerSecond() * (load.toMillis() / 1_000.0) > APPENDS_MAX) {
      throw config.refusal(
          key,
          "exceeds %d appends per repetition of experiment %s at this ratePerSecond; lower either%s"
              .formatted(APPENDS_MAX, experiment, remedy));
    }
  }

  /**
   * Throws a {@link SettingException} if a cluster with these settings could not start or could not
   * commit a record.
   */
  public static void checkCluster(
      LogBackend backend, Settings settings, int replicas, int recordBytes) {
    int bytesMax = settings.get(CommonSettings.RECORD_BYTES_MAX);
    if (recordBytes > bytesMax) {
      throw new SettingException(
          "recordBytes",
          recordBytes
              + " bytes exceed record.bytes.max, "
              + bytesMax
              + " bytes; raise record.bytes.max or lower recordBytes");
    }
    int pendingMax = settings.get(CommonSettings.PENDING_BYTES);
    if (recordBytes > pendingMax) {
      throw new SettingException(
          CommonSettings.PENDING_BYTES.key(),
          "no record fits in " + pendingMax + " bytes; raise it or lower recordBytes");
    }
    backend.checkRecordSize(settings, recordBytes);
    for (Setting<?> setting : backend.settings()) {
      if (setting.key().equals(Cell.MIN_IN_SYNC)
          && settings.get(setting) instanceof Number least
          && least.intValue() > replicas) {
        throw new SettingException(
            setting.key(),
            least
                + " exceeds replicas "
                + replicas
                + ": no append could ever be acknowledged; lower it or drop that replica count");
      }
    }
    // This call is only a check: it throws if the backend's settings contradict each other.
    backend.derivedSettings(settings, replicas);
  }

  /** The events that a key names, in the order of {@code events}. */
  public static <T> List<T> named(
      String key, List<String> names, List<T> events, Function<T, String> label) {
    if (names.equals(List.of(ExperimentChoice.EVERY_EVENT))) {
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
