package io.rvi.bench.finding;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.rvi.bench.baseline.BaselineSpec;
import io.rvi.bench.plan.BaselineSpecs;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.LoadLevel;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Loads;
import java.util.List;
import java.util.stream.Stream;

/**
 * The results of a run, in the order of its steps. They serialise to JSON.
 *
 * @param cells one finding per cell and repetition that was run
 * @param baselines one finding per baseline and repetition that was run
 * @param outages one finding per cluster that ran outage trials
 * @param durability one finding per durability trial that was run
 * @param slow one finding per cluster that ran slowdown trials
 * @param rate one finding per cluster that ran a rate sweep
 * @param complete whether every step of the plan was run
 */
public record Findings(
    List<CellFinding> cells,
    @JsonProperty("floors") List<BaselineFinding> baselines,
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
    baselines = List.copyOf(baselines);
    outages = outages == null ? List.of() : List.copyOf(outages);
    durability = durability == null ? List.of() : List.copyOf(durability);
    slow = slow == null ? List.of() : List.copyOf(slow);
    rate = rate == null ? List.of() : List.copyOf(rate);
  }

  /** Findings without durability trials, slowdowns or rate sweeps. */
  public Findings(
      List<CellFinding> cells,
      List<BaselineFinding> baselines,
      List<OutageFinding> outages,
      boolean complete) {
    this(cells, baselines, outages, List.of(), List.of(), List.of(), complete);
  }

  /** Returns a cell's loads at the plan's own rate, one for each repetition that has one. */
  public List<LoadFinding> loads(String cell) {
    return loads(cell, LoadLevel.BASE);
  }

  /** Returns a cell's loads at a level, one for each repetition that has one. */
  public List<LoadFinding> loads(String cell, LoadLevel level) {
    return cells.stream()
        .filter(found -> found.cell().equals(cell))
        .flatMap(found -> Stream.ofNullable(found.load(level)))
        .toList();
  }

  /**
   * Whether a cell's baseline ran with the same link delay as the cell. Older bundles never delayed
   * the baseline's links.
   */
  public boolean hasBaselineOnSameLinks(Cell cell, LoadSpec loadSpec) {
    String name = BaselineSpecs.name(BaselineSpecs.under(cell), loadSpec);
    return Loads.delay(loadSpec, cell).isEmpty()
        || baselines.stream().anyMatch(found -> found.baseline().equals(name));
  }

  /** The successful runs of a cell's baseline in the latency experiment. */
  public List<BaselineFinding> baselinesOf(Cell cell, LoadSpec loadSpec) {
    BaselineSpec spec = BaselineSpecs.under(cell);
    String name =
        hasBaselineOnSameLinks(cell, loadSpec) ? BaselineSpecs.name(spec, loadSpec) : spec.name();
    return baselines.stream()
        .filter(found -> cell.declaresProtocol() && found.baseline().equals(name))
        .filter(found -> found.failure() == null)
        .toList();
  }
}
