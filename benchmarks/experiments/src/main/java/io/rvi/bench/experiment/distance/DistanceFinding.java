package io.rvi.bench.experiment.distance;

import io.rvi.api.Flush;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.report.ConditionsText;
import io.rvi.bench.verify.RawCheck;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The results that one cluster recorded.
 *
 * @param loads the load at each distance (added round-trip time); after a failure, only the loads
 *     that lost records
 * @param flushes the flush settings that were measured together in this trial; empty in older
 *     bundles, which have separate trials for each setting
 * @param matched the settings that widened the windows (the limits on requests in flight) in the
 *     same way for every backend; empty if the cell ran as configured
 */
public record DistanceFinding(
    String cell,
    int fork,
    List<Load> loads,
    @Nullable String failure,
    List<Flush> flushes,
    Map<String, String> matched) {
  /** The load at one distance. */
  public record Load(Distance distance, LoadFinding found) {}

  /** Copies the collections. Older bundles lack {@code flushes} and {@code matched}. */
  public DistanceFinding {
    loads = List.copyOf(loads);
    flushes = flushes == null ? List.of() : List.copyOf(flushes);
    matched = matched == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(matched));
  }

  /** The findings of a run, in plan order. */
  static List<DistanceFinding> of(RunData run) {
    return run.plan().extras().stream()
        .filter(trial -> trial.experiment().equals(Distance.NAME))
        .map(trial -> RawCheck.directory(trial.cell().name(), trial.fork()))
        .flatMap(directory -> Stream.of(Windows.values()).map(one -> directory + file(one)))
        .flatMap(path -> run.read(path, DistanceFinding.class).stream())
        .toList();
  }

  /**
   * Returns the finding's file name. The name depends on whether the windows are configured or
   * matched, because both findings are stored in the same directory.
   */
  public static String file(Windows windows) {
    return Distance.NAME + windows.suffix() + ".json";
  }

  /** Returns the display name, such as {@code isr-n3-none-1024, matched windows}. */
  public String name() {
    return ConditionsText.join(cell, windows().words());
  }

  Windows windows() {
    return matched.isEmpty() ? Windows.CONFIGURED : Windows.MATCHED;
  }
}
