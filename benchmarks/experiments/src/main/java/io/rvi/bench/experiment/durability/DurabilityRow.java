package io.rvi.bench.experiment.durability;

import io.rvi.bench.finding.DurabilityFinding;
import io.rvi.bench.finding.DurabilityFinding.Trial;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.DurabilityEvent;
import io.rvi.bench.plan.DurabilityEvent.Promise;
import io.rvi.bench.plan.DurabilityPlan;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.stats.ZeroEvents;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The data that one event lost in one cell, compared with the guarantee. In some events, a few
 * replicas restart first, and the rest come back later.
 *
 * @param completed the trials that were carried through
 * @param voids the number of the other trials
 */
public record DurabilityRow(Cell planned, DurabilityEvent event, List<Trial> completed, int voids) {

  /**
   * Returns the rows of a run, by cell in the plan's order and then by event. The run may be
   * incomplete.
   */
  public static List<DurabilityRow> of(Plan plan, Findings findings) {
    DurabilityPlan durability = plan.durability();
    List<DurabilityRow> rows = new ArrayList<>();
    if (durability != null) {
      for (Cell cell : durability.cells()) {
        for (DurabilityEvent event : durability.events()) {
          List<DurabilityFinding> own =
              findings.durability().stream()
                  .filter(found -> found.cell().equals(cell.name()) && found.event() == event)
                  .toList();
          List<Trial> completed =
              own.stream().flatMap(found -> Stream.ofNullable(found.trial())).toList();
          if (!own.isEmpty()) {
            rows.add(new DurabilityRow(cell, event, completed, own.size() - completed.size()));
          }
        }
      }
    }
    return List.copyOf(rows);
  }

  public String cell() {
    return planned.name();
  }

  Promise promise() {
    return event.promise(planned);
  }

  public int trials() {
    return completed.size();
  }

  /** The records acknowledged before the fault, in all trials. */
  public long acked() {
    return sum(trial -> trial.audit().atRisk());
  }

  /** The acknowledged records that the history checker found to be lost. */
  public long lost() {
    return sum(trial -> trial.audit().lost());
  }

  /** The trials that lost a record. */
  public int losing() {
    return count(trial -> trial.audit().lost() > 0);
  }

  /** The lost records as counted by comparing payloads, without the checker. */
  public long countedLost() {
    return sum(Trial::countedLost);
  }

  /** A lower bound on the lost records, from the truncations that nodes reported, if any did. */
  public @Nullable Long nodesCountLost() {
    return known(Trial::nodesCountLost).reduce(Long::sum).orElse(null);
  }

  /** The upper bound that corresponds to {@link #nodesCountLost}. */
  public @Nullable Long nodesCountCut() {
    return known(Trial::nodesCountCut).reduce(Long::sum).orElse(null);
  }

  /** Whether the checker, the payloads and the nodes agree on the loss in every trial. */
  public boolean countsAgree() {
    return completed.stream().allMatch(Trial::countsAgree);
  }

  /** The records that ended up neither readable nor known to be lost. */
  public long unavailable() {
    return sum(trial -> trial.audit().unavailable());
  }

  /** The trials in which the log was read to its end after all replicas had restarted. */
  int served() {
    return count(Trial::served);
  }

  /** The trials in which an append was acknowledged after the fault. */
  int resumed() {
    return count(trial -> trial.outageMs() != null);
  }

  /** The trials in which writes resumed before the last replicas came back. */
  public int servedWithoutRest() {
    return count(trial -> Boolean.TRUE.equals(trial.servedWithoutRest()));
  }

  /** The trials that tested for writes before the last replicas came back. */
  public int triedWithoutRest() {
    return count(trial -> trial.servedWithoutRest() != null);
  }

  /** The median time from the fault to the first acknowledgement; null if there was none. */
  @Nullable Double outageMs() {
    double[] sorted = known(Trial::outageMs).mapToDouble(Long::doubleValue).sorted().toArray();
    int count = sorted.length;
    return count == 0 ? null : (sorted[(count - 1) / 2] + sorted[count / 2]) / 2;
  }

  /**
   * The trials that violated the guarantee. If record loss is allowed, divergence is allowed too,
   * because a log that lost its tail reuses those offsets.
   */
  int broken() {
    Set<String> allowed = promise() == Promise.KEPT ? Set.of() : Set.of("LOST", "DIVERGED");
    return count(trial -> !allowed.containsAll(trial.audit().violations().keySet()));
  }

  /** If nothing was lost, the upper 95% bound on the share of trials that lose records. */
  @Nullable Double losingShareMax95() {
    return completed.isEmpty() || losing() > 0 ? null : ZeroEvents.upperBound95(trials());
  }

  /** Returns a value of each completed trial that has it. */
  <T> Stream<T> known(Function<Trial, @Nullable T> value) {
    return completed.stream().flatMap(trial -> Stream.ofNullable(value.apply(trial)));
  }

  private long sum(ToLongFunction<Trial> value) {
    return completed.stream().mapToLong(value).sum();
  }

  private int count(Predicate<Trial> which) {
    return (int) completed.stream().filter(which).count();
  }
}
