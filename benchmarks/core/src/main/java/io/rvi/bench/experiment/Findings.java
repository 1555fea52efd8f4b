package io.rvi.bench.experiment;

import java.util.List;

/**
 * The results of a run, in the order of its steps. They serialise to JSON.
 *
 * @param cells one finding per cell and repetition that was run
 * @param floors one finding per baseline and repetition that was run
 * @param outages one finding per cluster that ran outage trials
 * @param durability one finding per durability trial that was run
 * @param slow one finding per cluster that ran slowdown trials
 * @param rate one finding per cluster that ran a rate sweep
 * @param complete whether every step of the plan was run
 */
public record Findings(
    List<CellFinding> cells,
    List<FloorFinding> floors,
    List<OutageFinding> outages,
    List<DurabilityFinding> durability,
    List<SlowFinding> slow,
    List<RateFinding> rate,
    boolean complete) {
  /**
   * Copies the lists. If a bundle predates an experiment, the missing list of that experiment
   * becomes empty.
   */
  @SuppressWarnings("ConstantValue") // A list that is missing from the JSON arrives as null.
  public Findings {
    cells = List.copyOf(cells);
    floors = List.copyOf(floors);
    outages = outages == null ? List.of() : List.copyOf(outages);
    durability = durability == null ? List.of() : List.copyOf(durability);
    slow = slow == null ? List.of() : List.copyOf(slow);
    rate = rate == null ? List.of() : List.copyOf(rate);
  }

  /** Findings without durability trials, slowdowns or rate sweeps. */
  public Findings(
      List<CellFinding> cells,
      List<FloorFinding> floors,
      List<OutageFinding> outages,
      boolean complete) {
    this(cells, floors, outages, List.of(), List.of(), List.of(), complete);
  }
}
