/**
 * Turns findings into figures, with the statistics that all experiments share, and gives each
 * figure its id, meaning, sample and conditions. Start with {@code RunData}, which is the input,
 * and then read {@code LoadFigures} and {@code Measurement}.
 *
 * <h2>Pairing</h2>
 *
 * <p>A repetition of {@code latency} keeps one cluster for each backend and flush class. Each
 * cluster has one topic per replica count, and these topics have the same leader. For {@code isr}
 * and {@code raft}, the clusters of a backend's different flush classes run in the same JVMs. If a
 * warm-up displaces a leader, rvi moves it back before the measurement. It cannot move Kafka's
 * leaders, so it turns off Kafka's own rebalancing during loads, unless you set {@code
 * leader.imbalance.check.interval}.
 *
 * <p>The measurement has {@code latencyRounds} rounds. In each round, every topic and every
 * baseline takes one turn, in seeded random order. A turn consists of an equal share of {@code
 * warmup}, which is not counted, and an equal share of {@code duration}, called a slice. Three
 * rounds of bursts follow. {@code deployment} slices its steady load in the same way, and {@code
 * slow} applies each slowdown to its clusters in turn.
 *
 * <p>If the sets that fit into memory separate the backends, the bundle is degraded, and {@code
 * doctor} and {@code plan} warn of it.
 *
 * <p>The test-scope program {@code PairingBench} checks the method. With {@code itself isr 5 30
 * DIR}, it compares ISR with itself and with a slowdown of 15%, which pairing resolves to about
 * &plusmn;7% on two shared cores. An idle neighbour ({@code neighbour isr,raft 10 200 DIR}) or JIT
 * thresholds of 25% ({@code thresholds BACKEND 1 720 DIR}) add up to 3% to a median.
 *
 * <h2>Previews</h2>
 *
 * <p>With {@code latencyInOneJvm}, the code is compiled only once, so 20,000 operations suffice to
 * warm it, and the flush classes of a backend share one warm-up. A baseline's slice has only 15
 * appends, which is enough for its median. Crash trials send 50 appends per second. The shortcuts
 * do not apply if the client's heap is too small.
 *
 * <p>{@code brief} measures no baselines. It reports only medians, so it warms all backends at
 * once, and stops after those operations and three seconds at the measured rate, even if the
 * compiler is still at work.
 *
 * <h2>Intervals</h2>
 *
 * <p>JSON and CSV give the kind of an interval as {@code intervalKind}. It is absent or empty for a
 * 95% confidence interval, and {@code MEASURED_CLUSTERS} for trials on fewer than five clusters. It
 * is {@code RANGE} if the ends are the smallest and the largest observation, as they are for a
 * median of five trials, or of six to eight repetitions. Charts draw a range dashed. The interval
 * of a mean outage is widened to Student's interval over the trials and, with five or more
 * clusters, over the clusters. If more than twelve repetitions must be pooled, the figure can be
 * {@code n/a}.
 *
 * <p>In simulations with normal noise ({@code TrialMeansTest}), Student's interval over five
 * clusters contains the true mean in 96% to 98% of the runs. Over two clusters, it does so in about
 * 95% if the clusters are alike, but in only 64% to 83% if half of the variance lies between them.
 *
 * <p>A paired JMH benchmark gets its intervals from turns: see {@link
 * io.rvi.bench.analysis.ForkSpread} and {@link io.rvi.bench.analysis.TailOfTurns}, and {@code
 * TurnIntervalsTest} for their coverage. Bundles of rules version 20 have periods instead. With
 * periods, the standard error is the standard deviation of the periods' logarithms, divided by the
 * square root of the number of forks, and Student's t has one degree of freedom less than there are
 * periods. With three or four forks, only a pooled percentile gets this interval, and other figures
 * get Student's interval over the forks. {@code PeriodsTest} checks the method. One fork is not
 * enough, because forks differ by more than their periods do. The trend test needs three forks, and
 * the verdicts of {@code compare} need five.
 *
 * <h2>Odd against even repetitions</h2>
 *
 * <p>As a control, a run compares each cell's odd repetitions with its even ones ({@code
 * verdict/<cell>/p50.against-itself}). If they differ at a percentile, the cell is too noisy, and
 * its unpaired comparisons at that percentile are reported as {@code not judged}. If they differ at
 * the median and the backends were not paired, the bundle is also degraded.
 *
 * <p>This control detects only gross noise, and misses a steady drift, so passing it is no evidence
 * of a quiet machine. The two halves differ only if the whole interval of their ratio lies outside
 * 0.9 to 1.1.
 */
@NullMarked
package io.rvi.bench.analysis;

import org.jspecify.annotations.NullMarked;
