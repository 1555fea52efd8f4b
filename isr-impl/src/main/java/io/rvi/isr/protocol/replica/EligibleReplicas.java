package io.rvi.isr.protocol.replica;

import io.rvi.isr.protocol.Member;
import io.rvi.isr.protocol.PartitionState;
import java.util.ArrayList;
import java.util.List;

/** Computes a partition's eligible leader replicas (R18, KIP-966). */
final class EligibleReplicas {
  private EligibleReplicas() {}

  /**
   * Returns the eligible replicas to store with a new ISR. The list is empty if the ISR has the
   * required size. Otherwise it contains the replicas that were in sync or eligible before and are
   * not in the new ISR. Those replicas still have every committed record, because nothing commits
   * while the ISR is too small.
   *
   * @param required the minimum ISR size for commits
   */
  static List<Member> beside(PartitionState before, List<Member> isr, int required) {
    if (isr.size() >= required) {
      return List.of();
    }
    List<Member> eligible = new ArrayList<>();
    for (Member member : before.isr()) {
      if (PartitionState.find(isr, member.node()) == null) {
        eligible.add(member);
      }
    }
    for (Member member : before.elr()) {
      boolean elsewhere =
          PartitionState.find(isr, member.node()) != null
              || PartitionState.find(eligible, member.node()) != null;
      if (!elsewhere) {
        eligible.add(member);
      }
    }
    return eligible;
  }
}
