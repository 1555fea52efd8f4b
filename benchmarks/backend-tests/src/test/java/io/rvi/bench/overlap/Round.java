package io.rvi.bench.overlap;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The steps of a round that is being generated, and the outages that are still active after those
 * steps.
 */
final class Round {
  private final List<Step> steps = new ArrayList<>();
  private final List<Fault.Outage> active = new ArrayList<>();

  boolean conflictsWith(Fault fault) {
    return fault instanceof Fault.Outage outage
        && active.stream()
            .anyMatch(other -> !Collections.disjoint(other.resources(), outage.resources()));
  }

  void inject(Fault fault, int holdMs) {
    steps.add(new Step.Inject(fault, holdMs));
    if (fault instanceof Fault.Outage outage) {
      active.add(outage);
    }
  }

  int outages() {
    return active.size();
  }

  /**
   * Returns the active outages that may be healed now, oldest first. A rollback is left out,
   * because a node restored from a backup may restart only after the other outages have healed.
   */
  List<Fault.Outage> healable() {
    return active.stream().filter(outage -> !(outage instanceof Fault.Rollback)).toList();
  }

  void heal(Fault.Outage outage) {
    active.remove(outage);
    steps.add(new Step.Heal(outage));
  }

  void healAllBut(Fault.Outage kept) {
    healable().stream().filter(outage -> !outage.equals(kept)).forEach(this::heal);
  }

  /** Heals the outages that are still active, and returns all steps. */
  List<Step> finish() {
    healable().forEach(this::heal);
    List.copyOf(active).forEach(this::heal);
    return List.copyOf(steps);
  }
}
