package io.rvi.bench.experiment;

import java.util.List;

/**
 * The results of a run, in the order of its steps. It serialises to JSON.
 *
 * @param cells one for each cell and repetition that was run
 * @param floors one for each baseline and repetition that was run
 * @param outages one for each cluster that ran outage trials
 * @param durability one for each durability trial that was run
 * @param slow one for each cluster that ran slowdown trials
 * @param rate one for each cluster that ran a rate sweep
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
  /** Copies the lists. A bundle that predates an experiment lacks its list. */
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
