package io.rvi.bench.upgrade;

import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.FigureId;
import java.util.Set;

/** Classifies figures by their ids, units and notes. */
final class LegacyIds {
  static final Set<String> OPEN_LOOP = Set.of("latency", "floor", "verdict", "cost", "deployment");
  static final Set<String> FAULTS = Set.of("outage", "tolerance", "timeline", "durability", "slow");

  /** The units of times, rates and their ratios, as opposed to counts and sizes. */
  private static final Set<String> SPEEDS = Set.of("ms", "us", "records/s", "x");

  private LegacyIds() {}

  static boolean isMatched(FigureId id) {
    return id.experiment().equals("slow") && group(id).endsWith("-matched");
  }

  static boolean isMeasured(CitedFigure figure) {
    // A load that missed its rate has no value and no forks. It still counts as measured, because
    // its conditions matter.
    return figure.value() == null
        ? !figure.note().startsWith("not measured")
        : figure.forks() > 0 && !figure.id().metric().endsWith(".theory");
  }

  /**
   * Whether the figure depends on JIT compilation. The length of an outage does not, because timers
   * determine it.
   */
  static boolean isSpeed(CitedFigure figure) {
    FigureId id = figure.id();
    boolean isTraffic = id.experiment().equals("deployment") && figure.unit().equals("x");
    return isMeasured(figure)
        && !isTraffic
        && SPEEDS.contains(figure.unit())
        && (id.experiment().matches("rate|slow") || (isOfLoad(id) && !isDeployedFailure(id)));
  }

  /** Whether the figure belongs to a baseline, which runs on bare sockets without a cluster. */
  static boolean isBaseline(FigureId id) {
    return id.metric().startsWith("floor.") || id.metric().endsWith(".baseline");
  }

  static boolean isOfFaults(FigureId id) {
    return FAULTS.contains(id.experiment()) || isDeployedFailure(id);
  }

  static boolean isDeployedFailure(FigureId id) {
    return id.experiment().equals("deployment") && group(id).matches("node-kill|zone-loss");
  }

  static boolean isOfLoad(FigureId id) {
    return OPEN_LOOP.contains(id.experiment()) || id.experiment().equals("throughput");
  }

  /**
   * Whether the figure comes from an outage trial. Outage figures of crash trials, such as {@code
   * leader-kill} and {@code f00.kill1-leader}, do not count.
   */
  static boolean isOutageTrial(FigureId id) {
    return id.experiment().equals("outage") && id.metric().matches("[a-z-]+\\..+");
  }

  /** Returns the first part of the metric's name, which names the event, slowdown or rate. */
  static String group(FigureId id) {
    return id.metric().split("\\.", 2)[0];
  }

  static boolean isCount(CitedFigure figure) {
    return !figure.unit().matches("[num]?s|x|.+/.+");
  }
}
