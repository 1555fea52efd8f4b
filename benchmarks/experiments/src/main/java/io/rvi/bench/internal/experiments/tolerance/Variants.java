package io.rvi.bench.internal.experiments.tolerance;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.CrashVariant;
import io.rvi.bench.experiment.LossVariant;
import java.util.List;
import java.util.stream.Stream;

/** Which variant each repetition runs, and what it does. */
public final class Variants {

  private Variants() {}

  static CrashVariant crash(int fork, Cell cell) {
    List<CrashVariant> all =
        Stream.of(CrashVariant.values()).filter(one -> atOnce(one) || killsInTurn(cell)).toList();
    return cell.replicas() == 1 ? CrashVariant.IN_TURN_LEADER_FIRST : all.get(fork % all.size());
  }

  /**
   * A group that shrinks between kills keeps working until two members are left, so the count would
   * depend on the pace of the kills. Up to three replicas, that is the majority anyway.
   */
  static boolean killsInTurn(Cell cell) {
    return !cell.has(Cell.Trait.NO_FIXED_MEMBERSHIP) || cell.replicas() <= 3;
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
