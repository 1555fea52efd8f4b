package io.rvi.bench.analysis;

import io.rvi.bench.baseline.BaselineSpec;
import io.rvi.bench.finding.CellFinding;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.DurabilityPlan;
import io.rvi.bench.plan.OutagePlan;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.RatePlan;
import io.rvi.bench.plan.Repetitions;
import io.rvi.bench.plan.SlowPlan;
import io.rvi.bench.plan.Step;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Restricts a run's data to some of its cells. The result is only suitable for analysis, because
 * the plan's steps are dropped.
 */
public final class CellFilter {
  private CellFilter() {}

  /** Returns the cells of all experiments. A cell may appear several times. */
  public static Stream<Cell> cells(Plan plan) {
    return Stream.concat(plan.cells().stream(), trialCells(plan));
  }

  /**
   * The cells that a step measures. For a baseline step, these are the cells that share the
   * baseline.
   */
  public static List<Cell> cells(Plan plan, Step step) {
    if (step instanceof Step.BaselineStep baseline) {
      BaselineSpec spec = baseline.spec();
      return only(
          plan.cells(),
          cell ->
              cell.replicas() == spec.replicas()
                  && cell.flush() == spec.flush()
                  && cell.recordBytes() == spec.recordBytes());
    }
    if (step instanceof Step.LoadStep load) {
      return load.cells();
    }
    if (step instanceof Step.CellStep && Pairing.haltsNodes(plan)) {
      return only(plan.cells(), cell -> Repetitions.of(plan).crashes(cell, step.fork()));
    }
    if (step instanceof Step.OutageStep outage) {
      return List.of(outage.cell());
    }
    if (step instanceof Step.DurabilityStep durability) {
      return List.of(durability.cell());
    }
    if (step instanceof Step.SlowStep slow) {
      return List.of(slow.cell());
    }
    return List.of(
        step instanceof Step.RateStep rate ? rate.cell() : ((Step.CellStep) step).cell());
  }

  /** Whether the plan's nodes run on hosts of their own. */
  public static boolean isOnHosts(Plan plan) {
    return cells(plan).anyMatch(cell -> cell.topology().isRemote());
  }

  /** Returns the plan restricted to the cells that match {@code keep}. */
  public static Plan plan(Plan plan, Predicate<Cell> keep) {
    OutagePlan o = plan.outages();
    DurabilityPlan d = plan.durability();
    SlowPlan s = plan.slow();
    RatePlan r = plan.rate();
    UnaryOperator<List<Cell>> kept = cells -> only(cells, keep);
    return plan.toBuilder()
        .cells(kept.apply(plan.cells()))
        .outages(
            o == null
                ? null
                : new OutagePlan(
                    only(o.cells(), scope -> keep.test(scope.cell())),
                    o.ratePerSecond(),
                    o.events()))
        .durability(
            d == null
                ? null
                : new DurabilityPlan(
                    kept.apply(d.cells()), d.events(), d.trials(), d.records(), d.writeBack()))
        .slow(
            s == null
                ? null
                : new SlowPlan(
                    kept.apply(s.cells()), s.levels(), s.length(), s.clusters(), s.ratePerSecond()))
        .rate(
            r == null
                ? null
                : new RatePlan(
                    kept.apply(r.cells()),
                    r.ladder(),
                    r.length(),
                    r.warmUp(),
                    r.latencyMax(),
                    r.steps(),
                    r.clusters()))
        .steps(List.of())
        .extras(only(plan.extras(), trial -> keep.test(trial.cell())))
        .build();
  }

  /** Returns only the findings of the plan's cells, together with the findings of all baselines. */
  public static Findings findings(Findings all, Plan plan) {
    Set<String> names = cells(plan).map(Cell::name).collect(Collectors.toSet());
    return new Findings(
        only(all.cells(), found -> names.contains(found.cell())),
        all.baselines(),
        only(all.outages(), found -> names.contains(found.cell())),
        only(all.durability(), found -> names.contains(found.cell())),
        only(all.slow(), found -> names.contains(found.cell())),
        only(all.rate(), found -> names.contains(found.cell())),
        all.complete());
  }

  private static <T> List<T> only(List<T> items, Predicate<T> keep) {
    return items.stream().filter(keep).toList();
  }

  /**
   * Returns one part, such as the load, from each repetition of a cell. Repetitions without that
   * part are skipped.
   */
  public static <T> List<T> found(
      Findings all, Cell cell, Function<CellFinding, @Nullable T> part) {
    return found(all, cell).stream().map(part).filter(Objects::nonNull).toList();
  }

  /** Returns the findings of a cell, one for each repetition. */
  public static List<CellFinding> found(Findings all, Cell cell) {
    String name = cell.name();
    return only(all.cells(), found -> found.cell().equals(name));
  }

  /**
   * The cells of the experiments that list their own cells instead of using {@code plan.cells()},
   * in order. A cell may appear several times.
   */
  public static Stream<Cell> trialCells(Plan plan) {
    Stream.Builder<List<Cell>> cells = Stream.builder();
    if (plan.outages() != null) {
      cells.add(plan.outages().cells().stream().map(OutagePlan.Scope::cell).toList());
    }
    if (plan.slow() != null) {
      cells.add(plan.slow().cells());
    }
    if (plan.rate() != null) {
      cells.add(plan.rate().cells());
    }
    if (plan.durability() != null) {
      cells.add(plan.durability().cells());
    }
    cells.add(plan.extras().stream().map(Plan.Extra::cell).toList());
    return cells.build().flatMap(List::stream);
  }
}
