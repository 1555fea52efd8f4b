package io.rvi.bench.internal.experiments.tolerance;

import io.rvi.bench.config.ExperimentChoice;
import io.rvi.bench.internal.engine.KeyChecks;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingType;
import java.util.List;

/** The keys of experiment {@code tolerance}. */
public final class ToleranceKeys {
  /** The value of {@code minInSync} that leaves it to the backend's own key. */
  public static final String AS_SET = "as-set";

  public static final Setting<Boolean> CRASHES =
      Setting.of(
          "crashes",
          SettingType.BOOLEAN,
          "true",
          "Whether to kill replicas to count the crashes tolerated.");

  public static final Setting<List<String>> MIN_IN_SYNC =
      new Setting<>(
          "minInSync",
          KeyChecks.listOf(SettingType.TEXT),
          AS_SET,
          "Values of min.insync.replicas for the tolerance experiment: numbers, majority,"
              + " or as-set for the backend's own setting.",
          ToleranceKeys::complainOfMinInSync);

  public static final Setting<Integer> LOSS_RECORDS =
      KeyChecks.range(
          "lossRecords",
          50,
          0,
          10_000,
          "Records written to each topic of a disk-loss trial; 0 skips these trials.");

  private ToleranceKeys() {}

  static List<Setting<?>> all() {
    return List.of(CRASHES, MIN_IN_SYNC, LOSS_RECORDS);
  }

  private static String complainOfMinInSync(List<String> values) {
    boolean areKnown =
        values.equals(List.of(AS_SET))
            || values.stream()
                .allMatch(text -> text.equals(ExperimentChoice.MAJORITY) || text.matches("[1-9]"));
    return areKnown
        ? KeyChecks.complainOfList(values)
        : "must be numbers from 1 to 9, majority, or as-set";
  }
}
