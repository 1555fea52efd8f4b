package io.rvi.bench.cli.jmh;

import io.rvi.api.Consistency;
import io.rvi.api.Flush;
import io.rvi.bench.config.KeyNames;
import io.rvi.bench.config.UserPaths;
import io.rvi.bench.config.WorkloadKeys;
import io.rvi.bench.experiment.latency.LatencyExperiment;
import io.rvi.bench.jmh.ForkCells;
import io.rvi.bench.jmh.JmhWarmUp;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.load.Arrivals;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.OutageEvent;
import io.rvi.bench.plan.Workload;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingException;
import io.rvi.spi.SettingType;
import java.time.Duration;
import java.util.stream.Collectors;

/**
 * Parses {@code -p} values with the syntax of {@code rvi run}, and converts them to the form that
 * JMH can assign to the benchmarks' fields.
 */
final class ParameterValues {
  private ParameterValues() {}

  /**
   * Returns the value in the form that JMH needs.
   *
   * @param example a valid value, for error messages
   * @param home the user's home directory, for expanding paths
   * @throws SettingException if the value is invalid
   */
  static String normalize(String name, String text, String example, String home) {
    Setting<String> directory = UserPaths.directory(name, "data", "");
    Reading value = new Reading(name, text, example);
    return switch (name) {
      case "backend" -> Lab.backend(SettingType.NAME.parse(text)).name();
      case "replicas" -> value.number(SettingType.INT, 1, ClusterSpec.NODES_MAX);
      case "recordBytes" -> value.size(Cell.RECORD_BYTES_MIN);
      case "partitions" -> WorkloadKeys.PARTITIONS.normalize(text);
      case "producers" -> WorkloadKeys.PRODUCERS.normalize(text);
      case "consumers" -> WorkloadKeys.CONSUMERS.normalize(text);
      case "readBytes" -> value.size(1);
      case "ratePerSecond" -> value.number(SettingType.INT, 1, (int) Arrivals.RATE_MAX);
      case "depth", "filled" -> value.atLeast(1, SettingType.INT);
      case "latencyBaseline" -> LatencyExperiment.BASELINE.normalize(text);
      case "lossRecords" -> value.atLeast(0, SettingType.INT);
      case "seconds" -> value.atLeast(1, time("s"));
      case "extraSeconds", "floorSeconds", "warmUpMaxSeconds" -> value.atLeast(0, time("s"));
      case "warmUpSeconds" -> value.atLeast(JmhWarmUp.AUTOMATIC, time("s"));
      case "resumeMaxMs" -> value.atLeast(1, time("ms"));
      case "flush" ->
          ForkCells.split(text).stream()
              .map(new KeyNames.Match(name, value.flush(), "")::normalize)
              .distinct()
              .collect(Collectors.joining(ForkCells.AND));
      case "topology" -> value.oneOf(Topology.class).normalize(text);
      case "operation" -> value.oneOf(Workload.Kind.class).normalize(text);
      case "arrivals" -> value.oneOf(Workload.Rhythm.class).normalize(text);
      case "event" -> value.oneOf(OutageEvent.class).parse(text).name();
      case "consistency" -> value.oneOf(Consistency.class).parse(text).name();
      case "dataDir", "rawDir" ->
          text.isEmpty() ? text : UserPaths.expand(directory.parse(text), home);
      default -> text;
    };
  }

  /**
   * Returns a setting type for times in the given unit. It accepts a plain number, or a duration
   * that is a whole multiple of the unit.
   */
  private static SettingType<Integer> time(String unit) {
    Duration one = SettingType.DURATION.parse("1" + unit);
    return new SettingType<>(
        "a multiple of 1" + unit,
        text -> {
          if (text.matches(".*\\d")) {
            return SettingType.INT.parse(text);
          }
          Duration time = SettingType.DURATION.parse(text);
          if (!one.multipliedBy(time.dividedBy(one)).equals(time)) {
            throw new IllegalArgumentException(text);
          }
          return Math.toIntExact(time.dividedBy(one));
        },
        String::valueOf);
  }

  private record Reading(String name, String text, String example) {
    <E extends Enum<E>> Setting<E> oneOf(Class<E> type) {
      return Setting.of(name, SettingType.oneOf(type), example, "");
    }

    Setting<Flush> flush() {
      return new Reading(name, text, ForkCells.split(example).get(0)).oneOf(Flush.class);
    }

    String size(int min) {
      return new Reading(name, text, example + "B").atLeast(min, SettingType.BYTES);
    }

    String atLeast(int min, SettingType<Integer> type) {
      return number(type, min, Integer.MAX_VALUE);
    }

    String number(SettingType<Integer> type, int min, int max) {
      String range =
          "must be " + (max == Integer.MAX_VALUE ? "at least " + min : min + " to " + max);
      return new Setting<>(name, type, example, "", n -> n < min || n > max ? range : "")
          .parse(text)
          .toString();
    }
  }
}
