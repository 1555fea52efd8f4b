package io.rvi.bench.internal.engine;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.Shape;
import io.rvi.bench.internal.stored.plan.Loads;
import io.rvi.bench.internal.trial.Estimates;
import io.rvi.bench.load.warmup.WarmUpLimits;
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
    public static Phase of(Shape shape, double seconds) {
      return new Phase(
          shape.ratePerSecond(), Loads.isLong(shape) ? Loads.group(shape) : 1, seconds);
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
      Shape shape, List<Cell> cells, boolean isEmbedded, String keys) {
    Cell widest = cells.get(0);
    double warmUp =
        isEmbedded ? Estimates.warmUpInOneJvm(shape, widest) : Estimates.warmUp(shape, widest);
    return new PlannedLoad(
        cells,
        List.of(Phase.of(shape, warmUp / cells.size() + Estimates.seconds(shape.measured()))),
        Unpaced.ofWarmUp(shape.warmUpLimits(), warmUp, cells.size())
            .plus(Estimates.seconds(shape.saturation())),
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
