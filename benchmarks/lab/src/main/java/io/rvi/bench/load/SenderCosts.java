package io.rvi.bench.load;

import java.util.List;

/** Adds up the sender's CPU use over the rounds of a load. */
public final class SenderCosts {
  private SenderCosts() {}

  /** The sum has real-time priority only if every round had it. */
  public static SenderCost sum(List<SenderCost> rounds) {
    return new SenderCost(
        rounds.stream().mapToLong(SenderCost::processorNs).sum(),
        rounds.stream().mapToLong(SenderCost::lengthNs).sum(),
        rounds.stream().allMatch(SenderCost::realTime));
  }
}
