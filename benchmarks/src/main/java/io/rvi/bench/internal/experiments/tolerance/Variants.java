package io.rvi.bench.internal.experiments.tolerance;

import io.rvi.bench.experiment.CrashVariant;
import io.rvi.bench.experiment.LossVariant;

/** Which variant each repetition runs, and what it does. */
public final class Variants {

  private Variants() {}

  static CrashVariant crash(int fork, int replicas) {
    CrashVariant[] all = CrashVariant.values();
    return replicas == 1 ? CrashVariant.IN_TURN_LEADER_FIRST : all[fork % all.length];
  }

  static LossVariant loss(int fork) {
    LossVariant[] all = LossVariant.values();
    return all[fork % all.length];
  }

  static boolean atOnce(CrashVariant variant) {
    return variant == CrashVariant.AT_ONCE_WITH_LEADER
        || variant == CrashVariant.AT_ONCE_WITHOUT_LEADER;
  }

  static boolean atOnce(LossVariant loss) {
    return loss == LossVariant.AT_ONCE_LEADER_FIRST || loss == LossVariant.AT_ONCE_LEADER_LAST;
  }

  static boolean leaderFirst(LossVariant loss) {
    return loss == LossVariant.AT_ONCE_LEADER_FIRST || loss == LossVariant.IN_TURN_LEADER_FIRST;
  }

  /** Whether the replicas that were cut off are started without the others before any loss. */
  public static boolean triesLeftBehind(LossVariant loss) {
    return loss == LossVariant.IN_TURN_LEADER_LAST;
  }

  /** Whether the replicas that are left at the predicted limit are started. */
  public static boolean revives(LossVariant loss) {
    return loss == LossVariant.IN_TURN_LEADER_FIRST || loss == LossVariant.AT_ONCE_LEADER_LAST;
  }
}
