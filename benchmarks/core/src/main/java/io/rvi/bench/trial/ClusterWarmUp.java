package io.rvi.bench.trial;

import io.rvi.api.Consistency;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.CompilationWatch;
import io.rvi.bench.lab.DiskSpeed;
import io.rvi.bench.lab.Heaps;
import io.rvi.bench.lab.JvmSpec;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.load.LoadClock;
import io.rvi.bench.load.Operation;
import io.rvi.bench.load.WarmUp;
import io.rvi.bench.load.WarmUpCurve;
import io.rvi.bench.load.WarmUpLimits;
import io.rvi.bench.load.WarmUpLoad;
import io.rvi.bench.os.LabException;
import io.rvi.spi.NodeStatus;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Warms up a cluster's JVMs while watching their JIT compilers. The warm-up fails as soon as a node
 * fails.
 */
public final class ClusterWarmUp {
  private final Cluster cluster;
  private final WarmUp warmUp;

  /**
   * Scales the required number of warm-up operations when the nodes share a JVM, because all nodes
   * then count towards the same JIT thresholds.
   */
  private static final double EMBEDDED_SCALING = 1 / 3.0;

  /** The factor on this JVM's JIT thresholds, which decide how soon client code is compiled. */
  private static final double CLIENT_SCALING =
      new JvmSpec(
              JvmSpec.DEFAULT.heapMiB(), ManagementFactory.getRuntimeMXBean().getInputArguments())
          .thresholdScaling();

  /**
   * The backends whose client code this JVM has already compiled. For any other backend, lower
   * thresholds in the nodes shorten the warm-up only as far as this JVM has them too.
   */
  private static final Set<String> WARM_CLIENTS = ConcurrentHashMap.newKeySet();

  /** The largest share of the time for which a light load has an operation outstanding. */
  private static final double LIGHT_SHARE_MAX = 0.1;

  /** The median latency in the last window of priming, or 0 if it had no success. */
  private long primedNs;

  private boolean isPrimed;
  private boolean isWarm;

  /**
   * Prepares a warm-up.
   *
   * @param inspected the logs that the experiment inspects while it measures. Each warm-up window
   *     inspects one of them too, because the first connection or request of a new kind deoptimizes
   *     the nodes' network code for seconds.
   */
  public ClusterWarmUp(Cluster cluster, WarmUpLimits limits, List<ReplicatedLog> inspected) {
    Deque<ReplicatedLog> inTurn = new ArrayDeque<>(inspected);
    CompilationWatch compilation = new CompilationWatch(cluster);
    this.cluster = cluster;
    this.warmUp =
        new WarmUp(
            limits,
            () -> {
              requireAllNodes(cluster);
              ReplicatedLog log = inTurn.poll();
              if (log != null) {
                var unusedRecord =
                    log.highWatermark(Consistency.COMMITTED)
                        .thenCompose(
                            end -> log.read(Math.max(0, end - 1), 1, Consistency.COMMITTED));
                var unusedDescription = cluster.describe(log.topic());
                inTurn.add(log);
              }
              return compilation.nextMs();
            },
            LoadClock.system());
    if (cluster.spec().topology() == Topology.SHARED) {
      warmUp.trustPriming();
    }
    double nodes = cluster.spec().jvm().thresholdScaling();
    warmUp.scaleThresholds(
        WARM_CLIENTS.contains(cluster.backend().name()) ? nodes : Math.max(nodes, CLIENT_SCALING));
  }

  /** Runs the whole warm-up for a closed loop with {@code depth} operations in flight. */
  public static WarmUpCurve forClosedLoop(
      Cluster cluster, WarmUpLimits limits, Operation operation, int depth, Duration deadline)
      throws InterruptedException {
    WarmUp warmUp = new ClusterWarmUp(cluster, limits, List.of()).warmUp;
    WarmUpLoad single = WarmUpLoad.closedLoop(operation, deadline);
    return depth == 1
        ? warmUp.apply(single)
        : warmUp.primeAndApply(WarmUpLoad.saturation(operation, depth, deadline), single);
  }

  /**
   * Lowers the required number of operations, for a preview (a shortened run) whose nodes share the
   * client's JVM.
   */
  public void inOneJvm() {
    warmUp.scaleThresholds(EMBEDDED_SCALING);
  }

  /**
   * Makes the warm-up end after enough operations, without waiting for the compilers. Use it for a
   * preview that reports only medians.
   */
  public void forMedians() {
    warmUp.endByCount();
  }

  /**
   * Prepares for an open-loop load. The first call primes the cold JVMs by running a closed loop on
   * them, and every call runs a garbage collection in them. Priming only has to get the code
   * compiled, so it runs on the real disk. Add any link delays afterwards, for the same reason.
   */
  public void prepare(WarmUpLoad openLoop, WarmUpLoad closedLoop) throws InterruptedException {
    if (!isPrimed) {
      DiskSpeed.real(cluster);
      warmUp.prime(
          openLoop,
          new WarmUpLoad(
              closedLoop.name(),
              length -> {
                WarmUpLoad.Sample sample = closedLoop.driver().run(length);
                primedNs = sample.p50Ns();
                return sample;
              }));
      DiskSpeed.simulated(cluster);
      isPrimed = true;
      if (warmUp.hasRunEnough()) {
        WARM_CLIENTS.add(cluster.backend().name());
      }
    }
    Heaps.collect(cluster);
  }

  /** Whether priming has shown that this rate leaves the cluster idle for most of the time. */
  public boolean isLight(double ratePerSecond) {
    return primedNs > 0 && ratePerSecond * primedNs / 1e9 <= LIGHT_SHARE_MAX;
  }

  /**
   * Applies the load that will be measured next, until it is steady. Every load after the first
   * gets a shorter warm-up and a separate warm-up curve.
   */
  public WarmUpCurve apply(WarmUpLoad load) throws InterruptedException {
    WarmUp next = isWarm ? warmUp.forFurtherLoad() : warmUp;
    isWarm = true;
    return next.apply(load);
  }

  /**
   * Applies a load for a few seconds, which is enough for a preview. Priming must have included
   * this load.
   */
  public WarmUpCurve applyBriefly(WarmUpLoad load) throws InterruptedException {
    WarmUp further = warmUp.forFurtherLoad();
    further.endByCount();
    return further.apply(load);
  }

  /**
   * Warms up the most recent load at a different rate, until the JIT compilers are quiet. The load
   * must already be steady at its previous rate.
   */
  public WarmUpCurve applyAnotherRate(WarmUpLoad load) throws InterruptedException {
    return warmUp.forFurtherLoad().applyWhileCompiling(load);
  }

  /**
   * Throws if the cluster lost a node under load, because the results would then describe fewer
   * replicas.
   *
   * @throws LabException naming the node and the cause
   */
  public static void requireAllNodes(Cluster cluster) {
    for (NodeId node : cluster.nodes()) {
      NodeStatus status = cluster.status(node);
      if (status.state() != NodeStatus.State.RUNNING) {
        throw new LabException(
            "node "
                + node
                + " was lost under load ("
                + status.detail()
                + "); check the free space of the work directory and nodeHeap");
      }
    }
  }
}
