package io.rvi.bench.trial;

import io.rvi.bench.finding.ConditionMarks;
import io.rvi.bench.os.CpuTicks;

/**
 * Decides which turns of a load are repeated because the hypervisor took the CPUs. Steal time comes
 * in spells of a minute or more, and one spell would otherwise cost a table all its latencies.
 */
final class StolenTurns {
  /** Outlasts such a spell, but still ends a load on a host that is never quiet. */
  private static final int REPEATS_PER_TURN = 3;

  private final int repeatsMax;
  private int repeats;

  StolenTurns(int plannedTurns) {
    this.repeatsMax = REPEATS_PER_TURN * plannedTurns;
  }

  /** Whether a turn with these ticks is repeated. The turn's latencies play no part in that. */
  boolean repeats(CpuTicks turn) {
    boolean isRepeated =
        repeats < repeatsMax
            && turn.stolen() >= ConditionMarks.STOLEN_TICKS_MIN
            && turn.stolenShare() > ConditionMarks.STOLEN_MAX;
    repeats += isRepeated ? 1 : 0;
    return isRepeated;
  }

  int count() {
    return repeats;
  }
}
