package io.rvi.bench.experiment.jmh;

import io.rvi.bench.analysis.RunData;
import io.rvi.bench.bundle.RecordedSettings;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What a JMH command was asked to run. A bundle stores it, so that missing results can be detected.
 *
 * @param combinations before version 5, only a paired one has several cells
 * @param conditions the options that a citation names, such as {@code -t 4}; none in version 1
 * @param changedParameters the parameters that differ from their defaults; none in version 1
 * @param fsyncDelay the simulated delay of each fsync; empty if there is no delay or the version is
 *     below 4
 * @param coldJvms whether a warm-up was too short for its cluster; absent before version 4
 */
public record JmhPlan(
    int version,
    List<Combination> combinations,
    List<String> conditions,
    List<String> changedParameters,
    String fsyncDelay,
    @Nullable Boolean coldJvms) {

  public static final int VERSION = 5;

  /**
   * The file name that is used both for this record in {@code config/} and for JMH's results in
   * {@code raw/}.
   */
  public static final String FILE = "jmh.json";

  /** Copies the lists, and rejects a format version that this release does not know. */
  public JmhPlan {
    if (version < 1 || version > VERSION) {
      throw new IllegalArgumentException(
          FILE + " has version " + version + "; use the rvi release that wrote it");
    }
    combinations = List.copyOf(combinations);
    conditions = List.copyOf(Objects.requireNonNullElse(conditions, List.of()));
    changedParameters = List.copyOf(Objects.requireNonNullElse(changedParameters, List.of()));
    fsyncDelay = Objects.requireNonNullElse(fsyncDelay, "");
  }

  /**
   * Returns the settings that apply to every combination, although no benchmark declares them as
   * parameters.
   */
  Map<String, String> sharedParameters(RecordedSettings settings) {
    Map<String, String> shared = new TreeMap<>();
    if (!fsyncDelay.isEmpty()) {
      shared.put("fsyncDelay", fsyncDelay);
    }
    settings.roundTrip().ifPresent(delay -> shared.put("roundTrip", delay));
    return shared;
  }

  /**
   * Returns the JMH plan stored in a bundle. The plan has no combinations if the bundle is not from
   * a JMH run.
   */
  public static JmhPlan of(RunData run) {
    return run.derived(
        JmhPlan.class,
        (plan, findings) ->
            run.read("config/" + FILE, JmhPlan.class)
                .orElseGet(() -> new JmhPlan(VERSION, List.of(), List.of(), List.of(), "", false)));
  }

  /**
   * Whether figures have fixed units. In version 1, they have the units in which JMH printed them.
   */
  boolean fixesUnits() {
    return version > 1;
  }

  /**
   * Whether the p99 is pooled over the forks if a single fork is too short for a p99. This is the
   * case from version 4 on.
   */
  boolean poolsTails() {
    return version > 3;
  }

  /**
   * Whether each trial stores its findings and reports every value derived from them to JMH. This
   * is the case from version 3 on.
   */
  boolean storesFindings() {
    return version > 2;
  }
}
