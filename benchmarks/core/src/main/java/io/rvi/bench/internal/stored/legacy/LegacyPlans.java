package io.rvi.bench.internal.stored.legacy;

import io.rvi.bench.experiment.Plan;
import io.rvi.bench.internal.stored.plan.Rules;

/** Infers what older plans do not store. */
public final class LegacyPlans {
  private LegacyPlans() {}

  /**
   * Whether a plan asked for crash trials to halt nodes in the client's JVM. Only the preset {@code
   * brief} asked for that.
   */
  public static boolean haltsNodes(Plan plan) {
    return Rules.of(plan).haltsNodesInBrief() && plan.name().equals("brief");
  }
}
