package io.rvi.bench.report;

import io.rvi.bench.analysis.Measurement;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.finding.MissedRate;
import io.rvi.bench.load.Outcome;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.render.Block;
import io.rvi.bench.render.Section;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Explains, below a run's table, each load that has no latency because it missed its rate. */
public final class MissedLoads {
  private final List<Design> designs;
  private final boolean areRatesTabled;
  private final List<String> items = new ArrayList<>();

  /**
   * Creates an empty list.
   *
   * @param cells all cells of the experiment, from which a name must tell a cell apart
   * @param areRatesTabled whether the table shows the median of the rates that these loads reached
   */
  public MissedLoads(List<Cell> cells, boolean areRatesTabled) {
    this.designs = cells.stream().map(Design::of).toList();
    this.areRatesTabled = areRatesTabled;
  }

  /** Adds an item if any of these repetitions of one load missed its rate. */
  public void add(Cell cell, List<LoadFinding> loads) {
    add(cell, "", loads);
  }

  /** Takes the words that tell this load from the cell's others, such as its round trip. */
  public void add(Cell cell, String which, List<LoadFinding> loads) {
    List<LoadFinding> missed =
        loads.stream()
            .filter(LoadFinding::saturated)
            .sorted(Comparator.comparingDouble(LoadFinding::achievedPerSecond))
            .toList();
    if (missed.isEmpty()) {
      return;
    }
    LoadFinding slowest = missed.get(0);
    boolean isOne = loads.size() == 1;
    String reached =
        isOne && areRatesTabled
            ? ""
            : (missed.size() > 1 ? " The slowest" : " It")
                + (" reached " + Measurement.rate((double) Math.round(slowest.achievedPerSecond())))
                + ".";
    items.add(
        Design.of(cell).fullName(designs)
            + (which.isEmpty() ? "" : ", " + which + ",")
            + (" missed the rate of " + Measurement.rate(slowest.targetPerSecond()))
            + (isOne ? "" : " in " + missed.size() + " of " + loads.size() + " repetitions")
            + (", so that load has no latency." + reached + " " + cause(slowest)));
  }

  private static String cause(LoadFinding load) {
    long acknowledged = load.counts().of(Outcome.COMMITTED);
    Optional<String> error = load.openLoopRefusal().map(LoadFinding.Refusal::message);
    if (error.isPresent()) {
      return "After " + acknowledged + " appends, the backend refused further ones: " + error.get();
    }
    String cause = MissedRate.of(load).words();
    long due = load.counts().total();
    long unsent = load.counts().of(Outcome.OVERFLOWED);
    long failed = due - acknowledged - unsent;
    return (Character.toUpperCase(cause.charAt(0)) + cause.substring(1) + ". In the end, ")
        + (acknowledged == due ? "all " : acknowledged + " of the ")
        + (due + " appends were acknowledged")
        + (failed == 0 ? "" : (unsent == 0 ? ", and " : ", ") + failed + " failed or timed out")
        + (unsent == 0 ? "." : ", and " + unsent + " were never sent.");
  }

  /** Returns the section with the list, or no section if every load reached its rate. */
  public List<Section> sections(String title) {
    return items.isEmpty()
        ? List.of()
        : List.of(Section.of(title, Block.Items.of(items)).onFirstScreen());
  }
}
