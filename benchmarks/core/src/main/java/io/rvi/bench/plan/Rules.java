package io.rvi.bench.plan;

/**
 * What differs between the {@linkplain Plan#RULES rules versions}. A bundle's results are always
 * derived under the rules version that it was recorded with. Only a change to a stored value or to
 * the order of steps needs a new version; a new figure or column does not.
 *
 * <p>The methods name most differences, and {@code benchmarks/core/README.md} lists those that
 * matter for citing. Older bundles also differ in these ways:
 *
 * <ul>
 *   <li>Before version 5, the test of claim C34 (failover with equal detection times) compares
 *       median stalls instead of mean stalls.
 *   <li>Before version 6, the loads ran before the failures. Versions 5 and 6 measured baselines in
 *       only some repetitions of a load, spread evenly over the run.
 *   <li>Before version 7, a drift in latency within a single load was enough for the mark (warning)
 *       {@code NOT STEADY}, rounds in which the hypervisor stole CPU time were repeated, and a
 *       median needed ten repetitions for a confidence interval.
 *   <li>Before version 9, a median needed six repetitions for an interval, and a rate sweep judged
 *       the latency drift of each load separately.
 *   <li>Before version 11, the nodes that survived a disk loss were restarted only in the third and
 *       fourth of every four repetitions. A figure did not store its kind of interval, whether a
 *       stall equals its control (the gap between writes without a fault), or the mark {@code SHORT
 *       STEPS}. The commands derive these from intact raw files, but {@code Bundle.figures()} does
 *       not.
 *   <li>Before version 13, the preset {@code brief} killed processes and timed only one leader
 *       kill, so its crash findings lack the further kills in {@code leaders}. A preview crashed
 *       all replica counts on one cluster, whose size lengthened Raft's election timeout.
 *   <li>Before version 14, there was no event {@code acker-last}.
 *   <li>Before version 15, a baseline stored no individual latencies ({@code slowest}), so it has a
 *       p99 only if each repetition was long enough for one.
 *   <li>Before version 16, a crash trial did not time the gap without a failure ({@code
 *       healthyGapNs}).
 *   <li>Before version 19, a timeline understated a burst of write-back that lasted over a second.
 *   <li>A plan may lack its workload, and a load may lack {@code endToEnd}, {@code slowest} and
 *       {@code steal}.
 *   <li>In older JMH bundles, only {@code LatencyByReplicas} stored findings. For {@code
 *       FailuresTolerated}, {@code verify} then recounts records and disk losses, but not crashes
 *       or stalls.
 * </ul>
 */
public record Rules(int version) {
  /** The rules of every new run. Code that plans or measures therefore never asks for a version. */
  public static final Rules CURRENT = new Rules(Plan.RULES);

  /** The rules that a plan was made under. */
  public static Rules of(Plan plan) {
    return new Rules(plan.rules());
  }

  /** Whether figures have their own marks. */
  public boolean marksFigures() {
    return version >= 2;
  }

  /**
   * Whether the length of a warm-up may be adaptive. In earlier versions, a warm-up began with a
   * fixed period at full speed.
   */
  public boolean adaptsWarmUp() {
    return version >= 2;
  }

  /** Whether claims are judged for each backend, not for each protocol. */
  public boolean judgesClaimsPerBackend() {
    return version >= 3;
  }

  /** Whether a claim gets separate verdicts for its direction and for its size. */
  public boolean separatesDirectionAndSize() {
    return version >= 4;
  }

  /**
   * Whether the claims about slow followers take the ISR backend's own timeout settings into
   * account.
   */
  public boolean readsNativeLagLimit() {
    return version >= 4;
  }

  /** Whether loss counts refer only to the records acknowledged before the last fault. */
  public boolean countsRecordsAtRisk() {
    return version >= 5;
  }

  /**
   * Whether outage trials record their failure detection timer, so that mean outages can be
   * compared.
   */
  public boolean recordsTimers() {
    return version >= 5;
  }

  /**
   * Whether the CPU time per record is corrected for the operations in the unmeasured lead-in of
   * each round.
   */
  public boolean correctsCpuForLeadIn() {
    return version >= 5;
  }

  /**
   * Whether flush classes (fsync modes) run one after another in the same JVMs. Later versions
   * interleave the loads instead (see {@code pairsLoads}).
   */
  public boolean renewsNodes() {
    return version >= 5 && !pairsLoads();
  }

  /**
   * Whether writes count as stopped only if there is evidence that they stopped, and not merely
   * after a timeout.
   */
  public boolean needsStopEvidence() {
    return version >= 6;
  }

  /** Whether loads are measured in interleaved slices, on clusters that run at the same time. */
  public boolean pairsLoads() {
    return version >= 7;
  }

  /** Whether the clusters of all flush classes run together in the same JVMs. */
  public boolean sharesJvms() {
    return version >= 8;
  }

  /** Whether every flush class has crash trials, not only the first. */
  public boolean crashesEveryFlushClass() {
    return version >= 8;
  }

  /**
   * Whether the deployment experiment pools the appends under pauses from all repetitions if any
   * repetition has too few for a p99.
   */
  public boolean poolsPauses() {
    return version >= 8;
  }

  /**
   * Whether the pooled p99s of pauses and of consumers are stored with only the marks of a median.
   */
  public boolean understatesPooledMarks() {
    return version < 20;
  }

  /**
   * Whether a rate sweep counts as a preview based on its own number of clusters, instead of the
   * run's number of repetitions.
   */
  public boolean judgesSweepsAlone() {
    return version >= 8;
  }

  /**
   * Whether other experiments may reuse the JVMs of a latency repetition after that repetition has
   * ended.
   */
  public boolean reusesLatencyJvms() {
    return version >= 9;
  }

  /**
   * Whether appends at high rates are timed in groups, and the highest sustained rate is determined
   * for each cluster separately.
   */
  public boolean groupsHighRates() {
    return version >= 9;
  }

  /**
   * Whether medians use Student's t intervals, so that a median needs no more repetitions for an
   * interval than a paired ratio does.
   */
  public boolean usesStudentIntervals() {
    return version >= 9;
  }

  /**
   * Whether a preview in one JVM warms up all flush classes together and measures its baselines for
   * a shorter time.
   */
  public boolean shortensPreviews() {
    return version >= 10;
  }

  /**
   * Whether Student's t intervals are used for means of few trials. The same rules versions also
   * mark rate steps that are too short, and stalls that equal their control.
   */
  public boolean limitsClaimsToSamples() {
    return version >= 11;
  }

  /**
   * Whether the deployment experiment injects failures into separate clusters, which run without
   * the C2 compiler.
   */
  public boolean separatesDeploymentFailures() {
    return version >= 11;
  }

  /**
   * Whether a zone-loss trial with this many replicas took down the largest of three zones. Before
   * version 12, every node had its own zone.
   */
  public boolean losesWholeZone(int replicas) {
    return version >= 12 || replicas <= Layouts.ZONES;
  }

  /** Whether a preview in one JVM crashed all replica counts of a backend on one cluster. */
  public boolean sharesCrashClusters() {
    return shortensPreviews() && version < 13;
  }

  /**
   * Whether the preset {@code brief} halts nodes in the client's JVM after it has measured latency.
   */
  public boolean haltsNodesInBrief() {
    return version >= 13;
  }

  /**
   * Whether the plan has an explicit setting for crash trials that halt nodes in the client's JVM.
   */
  public boolean storesHalting() {
    return version >= 16;
  }

  /** Whether a follower's power loss and the leader's crash have a fixed order, and do not race. */
  public boolean ordersFailures() {
    return version >= 14;
  }

  /** Whether JMH's operations per second get the same caveats as other speed figures. */
  public boolean treatsJmhThroughputAsSpeed() {
    return version >= 16;
  }

  /** Whether the forks of a paired JMH benchmark report their baselines' p99. */
  public boolean reportsBaselineP99UnderJmh() {
    return version >= 16;
  }

  /**
   * Whether latency runs report the percentage of latency that replication adds, and the percentage
   * of appends that stalled.
   */
  public boolean reportsShares() {
    return version >= 16;
  }

  /**
   * Whether the latency experiment takes {@linkplain Loads#isLong long loads}. The same versions
   * cap the baseline's time, and say who missed a rate and how many records were read back.
   */
  public boolean takesLongLoads() {
    return version >= 17;
  }

  /** Whether a long load at a rate that a small machine's baseline would miss goes without one. */
  public boolean sparesBaselineOfLongLoads() {
    return version >= 18;
  }

  /** Whether node processes run with G1 where latency is measured. */
  public boolean shortensPauses() {
    return version >= 17;
  }

  /**
   * Whether disk-loss and power-loss trials determine if and when the surviving replicas serve
   * requests again.
   */
  public boolean observesRecovery() {
    return version >= 11;
  }

  /**
   * Whether a gap in writes that is open when the observation ends lasts until the next
   * acknowledgement, unless writes have stopped. Earlier versions took any such gap for a stop.
   */
  public boolean closesLastGap() {
    return version >= 19;
  }

  /**
   * Whether a JMH figure counts its marked forks, and a mean over forks drops the marks of a
   * minority that did not move it. In earlier versions, one fork was always enough, and a ratio's
   * marks counted against the cell of its numerator.
   */
  public boolean countsMarkedForks() {
    return version >= 19;
  }

  /** Whether nodes may be halted in a plan with disk-loss trials, instead of being killed. */
  public boolean losesDisksOfHaltedNodes() {
    return version >= 20;
  }

  /** Whether Kafka's producer has one request in flight with fsync, unless the user set more. */
  public boolean limitsKafkaWithFsync() {
    return version >= 20;
  }

  /**
   * Whether a paired JMH benchmark with fewer than five forks gets intervals from periods of each
   * fork. The same versions measure its baselines only as long as their p99 needs.
   */
  public boolean dividesFewForks() {
    return version >= 20;
  }

  /**
   * Whether the intervals of a paired JMH benchmark come from its turns instead of from periods,
   * and its p99 is always that of all forks' appends.
   */
  public boolean resamplesTurns() {
    return version >= 21;
  }

  /** Whether a trial that is void before its fault is replaced. */
  public boolean replacesVoidTrials() {
    return version >= 19;
  }

  /**
   * Whether {@code fsyncDelay} is the time of one device flush. Earlier versions added it to each
   * call of fsync.
   */
  public boolean chargesFlushes() {
    return version >= 21;
  }

  /**
   * Whether all designs take turns, whatever their number of partitions, and under JMH count as
   * starved together. In earlier versions, designs with several partitions were paired only if they
   * differed in their backend alone.
   */
  public boolean pairsAllDesigns() {
    return version >= 21;
  }
}
