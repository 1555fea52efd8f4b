package io.rvi.bench.run;

import io.rvi.bench.load.WarmUpLimits;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Loads;
import io.rvi.bench.trial.Estimates;
import java.util.List;

/**
 * The appends that one set of node JVMs receives during its lifetime.
 *
 * @param cells the cells of one backend that share the JVMs; each receives all phases
 * @param phases the periods with a fixed rate
 * @param keys the names of the configuration keys that determine the phases, for use in warnings
 */
public record PlannedLoad(
    List<Cell> cells, List<Phase> phases, Unpaced unpaced, boolean isEmbedded, String keys) {
  /**
   * A period with a constant rate.
   *
   * @param group the number of appends that are due at the same time
   */
  public record Phase(double ratePerSecond, int group, double seconds) {
    /** Returns a period of the latency experiment's open loop. */
    public static Phase of(LoadSpec loadSpec, double seconds) {
      return new Phase(
          loadSpec.ratePerSecond(), Loads.isLong(loadSpec) ? Loads.group(loadSpec) : 1, seconds);
    }
  }

  /**
   * How long each cell receives appends as fast as it acknowledges them.
   *
   * @param coldSeconds while the JVMs are still compiling
   * @param warmSeconds afterwards
   */
  public record Unpaced(double coldSeconds, double warmSeconds) {

    /**
     * Returns the share of one of {@code cells} in a warm-up of the given length. An automatic
     * warm-up ends once the JVMs are warm, whereas one with a minimum length may go on.
     */
    public static Unpaced ofWarmUp(WarmUpLimits limits, double seconds, int cells) {
      double fixed = Math.min(seconds, Estimates.seconds(limits.min()));
      return new Unpaced((seconds - fixed) / cells, fixed / cells);
    }

    /** Adds a measurement at full speed. */
    public Unpaced plus(double seconds) {
      return new Unpaced(coldSeconds, warmSeconds + seconds);
    }
  }

  /**
   * Plans an open loop on the cells of one cluster, of which the first is the widest. Topics that
   * share JVMs are warmed up alternately, so each topic gets only a part of the warm-up time.
   */
  public static PlannedLoad ofOpenLoop(
      LoadSpec loadSpec, List<Cell> cells, boolean isEmbedded, String keys) {
    Cell widest = cells.get(0);
    double warmUp =
        isEmbedded
            ? Estimates.warmUpInOneJvm(loadSpec, widest)
            : Estimates.warmUp(loadSpec, widest);
    return new PlannedLoad(
        cells,
        List.of(Phase.of(loadSpec, warmUp / cells.size() + Estimates.seconds(loadSpec.measured()))),
        Unpaced.ofWarmUp(loadSpec.warmUpLimits(), warmUp, cells.size())
            .plus(Estimates.seconds(loadSpec.saturation())),
        isEmbedded,
        keys);
  }

  /** The backend of this load's cells. */
  public String backend() {
    return cells.get(0).backend();
  }

  /** The total number of replicas in all cells of this load. */
  public int replicas() {
    return cells.stream().mapToInt(Cell::replicas).sum();
  }
}
