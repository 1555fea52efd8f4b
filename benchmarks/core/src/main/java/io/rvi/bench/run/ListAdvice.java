package io.rvi.bench.run;

import io.rvi.bench.config.CellKeys;
import io.rvi.bench.config.RunKeys;
import io.rvi.bench.config.ShellWords;
import io.rvi.bench.config.WorkloadKeys;
import io.rvi.bench.host.FsyncDelay;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Setting;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Gives advice when the user lists several values for a key that takes only one. The advice names a
 * command that can compare those values.
 */
final class ListAdvice {
  /** The keys of a run that JMH takes as parameters of the same name. */
  private static final List<Setting<?>> JMH_PARAMETERS =
      List.of(
          RunKeys.RATE_PER_SECOND,
          RunKeys.TOPOLOGY,
          WorkloadKeys.PARTITIONS,
          WorkloadKeys.PRODUCERS,
          WorkloadKeys.CONSUMERS,
          CellKeys.ARRIVALS);

  /**
   * The other keys of a run that can change the ratio between the backends' latencies. {@code rvi
   * sensitivity} measures their effect.
   */
  private static final List<Setting<?>> OF_LATENCY =
      List.of(
          FsyncDelay.KEY,
          CellKeys.ROUND_TRIP,
          RunKeys.DURATION,
          RunKeys.WARMUP,
          RunKeys.NODE_HEAP,
          RunKeys.OPTIMIZING_COMPILER);

  private ListAdvice() {}

  /**
   * Returns the advice that {@code rvi run} and {@code rvi jmh} show when a key is given several
   * values.
   */
  static String of(String key, List<String> values) {
    if (key.equals(CommonSettings.FAILURE_DETECTION.key())) {
      return "to compare several, keep one and add "
          + quoted("-P experiment=detection -P detectionTimes=" + String.join(",", values))
          + " to rvi run";
    }
    boolean isOfBackend = !isAmong(key, Experiments.runKeys());
    if (!isOfBackend && !isAmong(key, JMH_PARAMETERS) && !isAmong(key, OF_LATENCY)) {
      return "to compare several, run once with each, and then use \"rvi compare\"";
    }
    String variations =
        values.stream()
            .skip(1)
            .map(value -> " --vary " + ShellWords.quoted(key + "=" + value))
            .collect(Collectors.joining());
    String sensitivity = quoted("rvi sensitivity -P replicas=3" + variations);
    // Do not suggest JMH if a value contains a comma, because JMH would split the value there.
    boolean suitsJmh =
        (isOfBackend || isAmong(key, JMH_PARAMETERS))
            && values.stream().noneMatch(value -> value.contains(","));
    String jmh =
        isOfBackend
            ? "settings=" + String.join(",", values.stream().map((key + "=")::concat).toList())
            : key + "=" + String.join(",", values);
    return ("to compare several, keep " + values.get(0) + " and add your other options to ")
        + (suitsJmh ? quoted("rvi jmh -p " + ShellWords.quoted(jmh)) + " or " : "")
        + sensitivity;
  }

  private static boolean isAmong(String key, List<Setting<?>> settings) {
    return settings.stream().map(Setting::key).anyMatch(key::equals);
  }

  private static String quoted(String command) {
    return '"' + command + '"';
  }
}
