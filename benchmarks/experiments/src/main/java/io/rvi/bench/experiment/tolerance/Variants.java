package io.rvi.bench.experiment.tolerance;

import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.CrashVariant;
import io.rvi.bench.plan.LossVariant;
import java.util.List;
import java.util.stream.Stream;

/**
 * Chooses the crash and disk-loss variant of each repetition, and defines what each variant does.
 */
public final class Variants {

  private Variants() {}

  static CrashVariant crash(int fork, Cell cell) {
    List<CrashVariant> all =
        Stream.of(CrashVariant.values()).filter(one -> atOnce(one) || killsInTurn(cell)).toList();
    return cell.replicas() == 1 ? CrashVariant.IN_TURN_LEADER_FIRST : all.get(fork % all.size());
  }

  /**
   * Whether a cell's replicas may be killed one at a time. A group without fixed membership shrinks
   * between kills and keeps working until two members are left, so the number of crashes that it
   * tolerates would depend on the pace of the kills. With up to three replicas, that number is the
   * same as for a fixed majority, so such a group may still be killed one at a time.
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

  /**
   * Whether this variant has a step, before any disk is lost, that restarts only the replicas that
   * did not acknowledge the last records.
   */
  public static boolean triesLeftBehind(LossVariant loss) {
    return loss == LossVariant.IN_TURN_LEADER_LAST;
  }

  /**
   * Whether this variant restarts the replicas that remain after the predicted number of losses.
   */
  public static boolean revives(LossVariant loss) {
    return loss == LossVariant.IN_TURN_LEADER_FIRST || loss == LossVariant.AT_ONCE_LEADER_LAST;
  }
}
