package io.rvi.isr.sim;

import io.rvi.api.Flush;
import io.rvi.isr.protocol.ReplicaConfig;
import io.rvi.isr.protocol.controller.ControllerConfig;
import java.util.List;

/**
 * Everything that determines a walk (a randomized simulation run). The same scenario always
 * produces exactly the same walk.
 *
 * @param seed the seed for everything outside the plan, such as delays, losses and client requests
 * @param partitions the number of partitions, each with a replica on every node
 * @param config the replicas' configuration
 * @param controllerConfig the controllers' configuration
 * @param ending what follows the planned faults
 */
record Scenario(
    long seed,
    int replicas,
    int partitions,
    ReplicaConfig config,
    ControllerConfig controllerConfig,
    FaultPlan plan,
    Ending ending) {
  /** The length of a walk's fault phase. */
  static final long FAULTS_MS = 1_200;

  private static final int UNCLEAN_PERCENT = 15;
  private static final int OVERLAP_PERCENT = 20;
  private static final int TWO_PARTITIONS_PERCENT = 20;
  private static final long LAG_TIME_MAX_MS = 100;
  private static final long SHORT_WAIT_MS = 80;
  // A recovery wait that outlasts the fault phase. The recovery wait is the time for which an
  // elected replica waits to compare its log with another before it leads. It must be this long
  // because the protocol allows data loss once a replica with damaged storage stops waiting.
  private static final long LONG_WAIT_MS = FAULTS_MS + 600;
  // Mixed into the seed, so that the fault plan and the configuration use independent random
  // numbers.
  private static final long PLAN = 0x5851F42D4C957F2DL;

  /** What follows the planned faults. */
  enum Ending {
    NONE(""),
    OVERLAPPING_ROLLBACK(", ending in a rollback that overlaps other faults"),
    OPERATOR_RECOVERY(", ending in an operator's recovery");

    private final String description;

    Ending(String description) {
      this.description = description;
    }
  }

  /** Derives the scenario from a seed. */
  static Scenario draw(long seed, int replicas, Simulation.Options options) {
    SimRandom random = new SimRandom(~seed);
    Flush flush = List.of(Flush.NONE, Flush.GROUP, Flush.EACH).get(random.below(3));
    boolean unclean =
        options.faults().contains(Fault.UNCLEAN_ELECTION) && random.percent(UNCLEAN_PERCENT);
    int minInsyncReplicas = 1 + random.below(Math.min(2, replicas));
    long preferredMs = random.percent(50) ? 150 : 0;
    int partitions = random.percent(TWO_PARTITIONS_PERCENT) ? 2 : 1;
    int fetchesInFlight = random.percent(50) ? 1 : 2 + random.below(3);
    FaultPlan plan = FaultPlan.draw(new SimRandom(seed ^ PLAN), options.faults(), FAULTS_MS);
    boolean overlaps =
        options.faults().contains(Fault.ROLLBACK)
            && !unclean
            && partitions == 1
            && random.percent(OVERLAP_PERCENT);
    if (overlaps) {
      // This walk lets the recovery wait expire, so remove all other faults that silently damage
      // stored state.
      plan =
          new FaultPlan(
              plan.faults().stream().filter(fault -> !fault.kind().isSilentDamage()).toList(),
              plan.quality());
    }
    boolean damages =
        !unclean && plan.faults().stream().anyMatch(fault -> fault.kind().isSilentDamage());
    long waitMs = damages ? LONG_WAIT_MS : SHORT_WAIT_MS;
    ReplicaConfig config =
        new ReplicaConfig(
            minInsyncReplicas,
            flush,
            unclean,
            options.truncation(),
            new ReplicaConfig.Times(LAG_TIME_MAX_MS, 25, 60, 4, 8, 40, 10, waitMs),
            1_000,
            fetchesInFlight,
            SimClients.IN_FLIGHT_MAX,
            100,
            50,
            options.rules());
    ControllerConfig controllerConfig =
        new ControllerConfig(
            minInsyncReplicas, unclean, 20, preferredMs, 0, 10, options.rules(), waitMs);
    Ending ending = overlaps ? Ending.OVERLAPPING_ROLLBACK : Ending.NONE;
    if (unclean && partitions == 1 && options.faults().contains(Fault.ROLLBACK)) {
      ending = Ending.OPERATOR_RECOVERY;
    }
    return new Scenario(seed, replicas, partitions, config, controllerConfig, plan, ending);
  }

  Scenario with(FaultPlan other) {
    return new Scenario(seed, replicas, partitions, config, controllerConfig, other, ending);
  }

  Scenario withSeed(long other) {
    return new Scenario(other, replicas, partitions, config, controllerConfig, plan, ending);
  }

  /** Describes the configuration in one line, without the faults. */
  String describe() {
    FaultPlan.Quality quality = plan.quality();
    return replicas
        + " replicas, "
        + partitions
        + (partitions == 1 ? " partition" : " partitions")
        + ", min.insync.replicas "
        + config.minInsyncReplicas()
        + ", flush "
        + config.flush()
        + ", fetches in flight "
        + config.fetchesInFlight()
        + (config.uncleanElection() ? ", unclean elections allowed" : "")
        + ending.description
        + ", "
        + quality.lossPercent()
        + " % of messages lost, "
        + quality.doublePercent()
        + " % doubled, up to "
        + quality.lateMaxMs()
        + " ms late, "
        + quality.lostAnswerPercent()
        + " % of ZooKeeper's answers lost, "
        + quality.stalePercent()
        + " % of reads behind";
  }
}
