package io.rvi.bench.internal.stored.legacy;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.internal.stored.meaning.Basis;
import io.rvi.bench.result.FigureId;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The relations between figures, which {@code basis.json} does not store up to version 2. They are
 * looked up by metric, which is safe because a released metric never changes its meaning.
 */
public final class LegacyRoles {
  /** Maps each count to the metric of its total. */
  private static final Map<Pattern, String> TOTALS =
      Map.of(
          Pattern.compile("durability/([\\w-]+)\\.(lost|lost\\.by-payload|erased|unavailable)"),
          "$1.acked",
          Pattern.compile(
              "durability/([\\w-]+)\\.(losing|erasing|served|resumed(\\.\\w+-intact)?)"),
          "$1.trials",
          Pattern.compile("tolerance/acked\\.(lost|duplicated)"),
          "acked.checked",
          Pattern.compile("tolerance/colocated\\.lost\\.measured"),
          "colocated.at-risk.measured",
          Pattern.compile("tolerance/([\\w-]+)\\.served"),
          "$1.restarts",
          Pattern.compile("deployment/records\\.lost"),
          "records.at-risk",
          Pattern.compile("rate/([\\d.]+)\\.(held|missed)"),
          "$1.trials",
          Pattern.compile("outage/([\\w-]+)\\.above-3-detections"),
          "$1.trials");

  private static final Pattern JMH_BASELINE = Pattern.compile("jmh/\\w+\\.floor\\..+");

  private static final Pattern AGAINST_BASELINE =
      Pattern.compile(
          "ratio/p50\\.against-baseline.*|(floor|slow)/.+\\.(overhead|ratio)"
              + "|jmh/\\w+\\.(p50|p99|rate)\\.ratio.*");

  /** The words for the level of delay in each experiment that has several. */
  private static final Map<String, String> LEVELS =
      Map.of("slow", "a slow follower (#)", "distance", "added round trip #");

  private LegacyRoles() {}

  /** Describes the delay that a figure was measured under, or returns an empty string. */
  public static String level(FigureId id, Basis basis) {
    String level = basis.subject().part().replace("-matched", "");
    if (id.metric().matches(".*-matched\\.p50\\.against-\\w+(-flush-\\w+)?(\\.within-run)?")) {
      level += ", only the first design with raised limits";
    }
    return level.isEmpty() ? "" : LEVELS.getOrDefault(id.experiment(), "").replace("#", level);
  }

  /** Returns the figure that says what a count is out of, if that metric has one. */
  public static Optional<FigureId> total(FigureId count) {
    for (Map.Entry<Pattern, String> total : TOTALS.entrySet()) {
      Matcher metric = total.getKey().matcher(key(count));
      if (metric.matches()) {
        StringBuilder name = new StringBuilder();
        metric.appendReplacement(name, total.getValue());
        return Optional.of(new FigureId(count.experiment(), count.cell(), name.toString()));
      }
    }
    return Optional.empty();
  }

  /** Whether a figure is a baseline's, although JMH stores it as a figure of the backend. */
  public static boolean isBaseline(FigureId id) {
    return JMH_BASELINE.matcher(key(id)).matches();
  }

  public static boolean isAgainstBaseline(FigureId id) {
    return AGAINST_BASELINE.matcher(key(id)).matches();
  }

  /** Whether a figure of {@code own} is a ratio to {@code other}, a cell of another backend. */
  public static boolean isAgainst(FigureId id, Cell own, Cell other) {
    String flush =
        other.flush() == own.flush()
            ? ""
            : "-flush-" + other.flush().name().toLowerCase(Locale.ROOT);
    return other.replicas() == own.replicas()
        && other.recordBytes() == own.recordBytes()
        && !other.backend().equals(own.backend())
        && (id.metric() + ".").contains(".against-" + other.backend() + flush + ".");
  }

  /** Whether a ratio compares a cell with matched windows to the same cell as it was configured. */
  public static boolean isAgainstItself(FigureId id, String backend) {
    return (id.metric() + ".").contains("-matched.p50.against-" + backend + ".");
  }

  private static String key(FigureId id) {
    return id.experiment() + "/" + id.metric();
  }
}
