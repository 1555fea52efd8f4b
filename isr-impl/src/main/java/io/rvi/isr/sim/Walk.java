package io.rvi.isr.sim;

import io.rvi.isr.protocol.IsrState;
import io.rvi.isr.protocol.Placement;
import io.rvi.isr.protocol.replica.ReplicaStatus;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One random run of the simulator, in two phases. The first phase injects faults, and no
 * acknowledged record may be lost unless unclean elections are enabled. In the second phase the
 * faults have ended, and the cluster must converge.
 */
final class Walk {
  private static final long REST_MAX_MS = 3_000;
  // The cluster may wait for an unreachable replica up to three times, each for recoveryWaitMs:
  // when an elected leader compares the replicas' logs before it leads, when the next leader does
  // the same after a handover, and once in the controller.
  private static final int RECOVERY_WAITS_MAX = 3;
  private static final long PENDING_RESTART_MAX_MS = 250;
  private static final long REST_STEP_MS = 100;

  private final World world;
  private final SimCluster cluster;
  private final FaultInjector faults;
  private final FaultPlan plan;
  private final Scenario.Ending ending;
  private long lost;

  private Walk(Scenario scenario, boolean traced) {
    world = new World(scenario.seed(), traced);
    cluster = new SimCluster(world, scenario);
    faults = new FaultInjector(cluster, world);
    plan = scenario.plan();
    ending = scenario.ending();
  }

  /**
   * The result of a walk.
   *
   * @param steps the number of events
   * @param acknowledged the number of acknowledged batches
   * @param reads the number of answered reads
   * @param uncleanElections the number of unclean elections
   * @param lost the number of acknowledged records that were lost with unclean elections enabled
   * @param violation the violation that ended the walk, or null
   * @param trace the events, one per line, if tracing was on
   */
  record Result(
      long steps,
      long acknowledged,
      long reads,
      long uncleanElections,
      long lost,
      @Nullable InvariantViolation violation,
      List<String> trace) {}

  /** Runs a scenario. */
  static Result of(Scenario scenario, boolean traced) {
    Walk walk = new Walk(scenario, traced);
    InvariantViolation violation = null;
    try {
      walk.run();
    } catch (InvariantViolation violated) {
      violation = violated;
    } catch (RuntimeException breach) {
      violation = InvariantViolation.of(breach);
    }
    SimClients clients = walk.cluster.clients();
    return new Result(
        walk.world.steps(),
        clients.acknowledged(),
        clients.reads(),
        walk.cluster.partitions().stream()
            .mapToLong(partition -> partition.invariants().uncleanElections())
            .sum(),
        walk.lost,
        violation,
        walk.world.trace());
  }

  private void run() {
    cluster.begin();
    faults.begin(plan);
    cluster.clients().begin();
    world.runUntil(Scenario.FAULTS_MS, cluster::check);
    world.note(() -> "faults end");
    faults.end();
    if (cluster.network().isSevered()) {
      cluster.partitions().forEach(this::awaitWrites);
      cluster.network().reconnect();
    }
    if (ending == Scenario.Ending.OVERLAPPING_ROLLBACK) {
      overlap(cluster.partitions().get(0));
    }
    cluster.clients().stop();
    await(this::unrest);
    if (ending == Scenario.Ending.OPERATOR_RECOVERY) {
      recover(cluster.partitions().get(0));
    }
    cluster.partitions().forEach(this::checkLogs);
  }

  private void overlap(SimPartition partition) {
    // Wait for any restarts that the planned faults have scheduled, so that they do not interfere.
    world.runUntil(world.nowMs() + PENDING_RESTART_MAX_MS, cluster::check);
    await(() -> outOfSync(partition));
    if (new OverlappingRollback(cluster, partition).run()) {
      long before = partition.acknowledgements();
      await(
          () ->
              partition.acknowledgements() > before
                  ? ""
                  : "no writes after a rollback: " + SimZooKeeper.describe(partition.stored()));
    }
    cluster.network().reconnect();
    faults.end();
  }

  private void recover(SimPartition partition) {
    // Wait for any restarts that the planned faults have scheduled, so that they do not interfere.
    world.runUntil(world.nowMs() + PENDING_RESTART_MAX_MS, cluster::check);
    await(this::unrest);
    new OperatorRecovery(cluster, partition, this::await).run();
    await(this::unrest);
    new OperatorRecovery(cluster, partition, this::await).runWithAllNodes();
    await(this::unrest);
  }

  private void awaitWrites(SimPartition partition) {
    long before = partition.acknowledgements();
    await(
        () ->
            partition.acknowledgements() > before || faults.cuts().mayStopWrites(partition)
                ? ""
                : "no writes while a link is cut: " + SimZooKeeper.describe(partition.stored()));
  }

  private void await(Supplier<String> obstacle) {
    long waitMs = cluster.network().isSevered() ? cluster.config().times().recoveryWaitMs() : 0;
    long limitMs = REST_MAX_MS + RECOVERY_WAITS_MAX * waitMs;
    for (long waitedMs = 0; waitedMs < limitMs; waitedMs += REST_STEP_MS) {
      world.runUntil(world.nowMs() + REST_STEP_MS, cluster::check);
      if (obstacle.get().isEmpty()) {
        return;
      }
    }
    throw new InvariantViolation("Liveness", obstacle.get());
  }

  /** Why the cluster has not converged yet, or an empty string if it has. */
  private String unrest() {
    String open = cluster.clients().openWork();
    if (open != null) {
      return open;
    }
    for (SimPartition partition : cluster.partitions()) {
      String leaks = cluster.leaks(partition);
      String unrest = leaks == null ? unrest(partition) : leaks;
      if (!unrest.isEmpty()) {
        return partition.id() + ": " + unrest;
      }
    }
    return "";
  }

  private static String outOfSync(SimPartition partition) {
    SimReplica leader = partition.leader();
    IsrState isr = leader == null ? null : leader.isrState();
    if (leader == null || isr == null) {
      return "no leader: " + SimZooKeeper.describe(partition.stored());
    }
    List<SimReplica> present = partition.present();
    if (isr.committed().size() != present.size() || !(isr instanceof IsrState.Committed)) {
      return "in-sync set " + isr;
    }
    Placement placement = partition.stored().state().placement();
    if (placement != null && !placement.leaving().isEmpty()) {
      return "under way: " + placement;
    }
    for (SimReplica replica : partition.replicas()) {
      if (replica.isRunning() && !present.contains(replica)) {
        return replica + " is not deleted: " + placement;
      }
    }
    return "";
  }

  private static String unrest(SimPartition partition) {
    String outOfSync = outOfSync(partition);
    SimReplica leader = partition.leader();
    if (leader == null || !outOfSync.isEmpty()) {
      return outOfSync;
    }
    for (SimReplica replica : partition.present()) {
      ReplicaStatus status = replica.status();
      boolean settled =
          status != null
              && status.highWatermark() == leader.disk().end()
              && status.logEnd() == leader.disk().end();
      if (!settled) {
        return replica + " is at " + status + ", the leader at " + leader.disk().end();
      }
    }
    return "";
  }

  private void checkLogs(SimPartition partition) {
    List<SimReplica> present = partition.present();
    SimReplica first = present.get(0);
    lost += partition.invariants().countLost(first.id(), first.disk());
    long end = first.disk().end();
    for (SimReplica replica : present) {
      boolean same = replica.disk().prefixHash(end) == first.disk().prefixHash(end);
      if (!same) {
        throw new InvariantViolation(
            "G3 LogMatching", replica.disk() + " at " + replica + ", " + first.disk());
      }
      EpochInvariant.checkEpochs(replica.id(), replica.epochs(), replica.disk());
    }
  }
}
