/**
 * Holds what a run's trials observed, and decides which marks (warnings about a measurement) a load
 * gets. A bundle stores these records. Start with {@code Findings}, and then read {@code
 * ConditionMarks}.
 *
 * <h2>Thresholds of the marks</h2>
 *
 * <ul>
 *   <li>{@code CPU STARVED}: The CPUs were more than 75% busy, more than one thread per CPU was
 *       waiting on average, or a cgroup quota ran out. The mark also applies if the hypervisor
 *       stole over 20% of the CPUs' busy time, or over 5% of all their time.
 *   <li>{@code FEW SLICES}: Two slices hold most of the slower operations, and without them the
 *       percentile would be a third lower.
 *   <li>{@code SATURATED}: One stall can empty a short slice, so a load with four or more short
 *       slices ignores the worst ones, up to 0.6 s in all. If no append failed and no queue grew,
 *       the appends that were still on their way when a slice ended are not held against it.
 *   <li>{@code SHORT STEPS} does not affect validity, and {@code QUOTA} does so only at {@code
 *       ratePerSecond}.
 * </ul>
 *
 * <p>Drift is judged over three or more repetitions. The median must change by over 10% from the
 * first slice to the last, with 98% confidence, and in the same direction in 80% of the
 * repetitions.
 *
 * <p>{@code OpenLoopLatency}, and a rate sweep with fewer than three clusters, instead compare the
 * medians of a load's three thirds. These drift if they rise or fall steadily by more than a factor
 * of 1.25, or differ by more than a factor of 2.
 *
 * <h2>Marks under JMH</h2>
 *
 * <p>JMH's forks count as repetitions, and the citation of a JMH figure says how many forks had
 * each mark. A figure has the marks of at least half of its forks. Fewer also suffice in these
 * cases:
 *
 * <ul>
 *   <li>A JMH median, ratio or rate is the mean over the forks. It keeps the marks of a minority if
 *       it differs by more than 10% from the mean of the forks without such marks, or if there is
 *       no such fork.
 *   <li>A tail percentile that each fork reports carries the marks of any fork.
 *   <li>A pooled percentile is {@code CPU STARVED} if any fork is. Its {@code SENDER LATE} and
 *       {@code FEW SLICES} come from the pooled times, and so have no count.
 * </ul>
 */
@NullMarked
package io.rvi.bench.finding;

import org.jspecify.annotations.NullMarked;
