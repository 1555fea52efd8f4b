package io.rvi.bench.internal.experiments.durability;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.DurabilityEvent;
import io.rvi.bench.experiment.DurabilityEvent.Promise;
import io.rvi.bench.experiment.DurabilityFinding;
import io.rvi.bench.experiment.DurabilityPlan;
import io.rvi.bench.experiment.DurabilityTable;
import io.rvi.bench.experiment.DurabilityTable.Row;
import io.rvi.bench.experiment.Findings;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.stats.ZeroEvents;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Summarizes the durability trials of each cell. */
public final class DurabilityTables {

  private DurabilityTables() {}

  /** Returns the durability table of a run. The run may be incomplete. */
  public static DurabilityTable of(Plan plan, Findings findings) {
    DurabilityPlan durability = plan.durability();
    List<Row> rows = new ArrayList<>();
    if (durability != null) {
      for (Cell cell : durability.cells()) {
        for (DurabilityEvent event : durability.events()) {
          List<DurabilityFinding> own =
              findings.durability().stream()
                  .filter(found -> found.cell().equals(cell.name()) && found.event() == event)
                  .toList();
          if (!own.isEmpty()) {
            rows.add(row(cell, event, own));
          }
        }
      }
    }
    return new DurabilityTable(rows);
  }

  /** Returns the planned cell that a table row describes. */
  public static Cell cell(Plan plan, Row row) {
    return Objects.requireNonNull(plan.durability()).cells().stream()
        .filter(cell -> cell.name().equals(row.cell()))
        .findFirst()
        .orElseThrow();
  }

  /**
   * Whether a trial violated its guarantee. If record loss is allowed, divergence is allowed too,
   * because a log that lost its tail reuses those offsets.
   */
  private static boolean isBroken(Promise promise, DurabilityFinding.Trial trial) {
    Set<String> allowed = promise == Promise.KEPT ? Set.of() : Set.of("LOST", "DIVERGED");
    return !allowed.containsAll(trial.audit().violations().keySet());
  }

  private static Row row(Cell cell, DurabilityEvent event, List<DurabilityFinding> own) {
    List<DurabilityFinding.Trial> trials =
        own.stream().map(DurabilityFinding::trial).filter(Objects::nonNull).toList();
    Promise promise = event.promise(cell);
    int losing = count(trials, trial -> trial.audit().lost() > 0);
    return new Row(
        cell.name(),
        cell.backend(),
        cell.flush().name().toLowerCase(Locale.ROOT),
        event,
        promise,
        trials.size(),
        own.size() - trials.size(),
        trials.stream().mapToLong(trial -> trial.audit().atRisk()).sum(),
        trials.stream().mapToLong(trial -> trial.audit().lost()).sum(),
        trials.stream().mapToLong(trial -> trial.audit().lost()).max().orElse(0),
        losing,
        trials.stream().mapToLong(DurabilityFinding.Trial::countedLost).sum(),
        sumOfSaid(trials, DurabilityFinding.Trial::nodesCountLost),
        sumOfSaid(trials, DurabilityFinding.Trial::nodesCountCut),
        count(trials, trial -> !trial.countsAgree()),
        trials.stream().mapToLong(trial -> trial.audit().unavailable()).sum(),
        count(trials, DurabilityFinding.Trial::served),
        count(trials, trial -> trial.outageMs() != null),
        count(trials, trial -> Boolean.TRUE.equals(trial.servedWithoutRest())),
        count(trials, trial -> trial.servedWithoutRest() != null),
        medianOutageMs(trials),
        count(trials, trial -> isBroken(promise, trial)),
        trials.isEmpty() || losing > 0 ? null : ZeroEvents.upperBound95(trials.size()));
  }

  private static int count(
      List<DurabilityFinding.Trial> trials, Predicate<DurabilityFinding.Trial> which) {
    return (int) trials.stream().filter(which).count();
  }

  private static @Nullable Long sumOfSaid(
      List<DurabilityFinding.Trial> trials,
      Function<DurabilityFinding.Trial, @Nullable Long> count) {
    List<Long> said = trials.stream().map(count).filter(Objects::nonNull).toList();
    return said.isEmpty() ? null : (Long) said.stream().mapToLong(Long::longValue).sum();
  }

  private static @Nullable Double medianOutageMs(List<DurabilityFinding.Trial> trials) {
    double[] sorted =
        trials.stream()
            .map(DurabilityFinding.Trial::outageMs)
            .filter(Objects::nonNull)
            .mapToDouble(Long::doubleValue)
            .sorted()
            .toArray();
    int count = sorted.length;
    return count == 0 ? null : (sorted[(count - 1) / 2] + sorted[count / 2]) / 2;
  }
}
