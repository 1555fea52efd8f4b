/**
 * Judges the claims of {@code benchmarks/experiments/README.md}. The list is frozen: bundles store
 * these verdicts, and a new experiment adds none. Start with {@code FrozenClaims}.
 *
 * <p>The verdicts follow these rules, and any other outcome is inconclusive:
 *
 * <ul>
 *   <li>A claim that something always or never happens is refuted by one counterexample. It is
 *       confirmed by 30 trials per protocol that could have produced a counterexample and did not.
 *   <li>A claim that something can happen is confirmed by one occurrence. It is refuted if nothing
 *       occurs although theory says that it must.
 *   <li>A claim that a time lies within a bound is confirmed if all repetitions, or their 95%
 *       interval, lie inside the bound, and refuted if they lie outside it.
 * </ul>
 *
 * <p>Six claims get two verdicts: {@code direction} says whether the predicted effect exists, and
 * {@code size} says whether it is as large as predicted. The direction alone decides C19, C21 and
 * C35. To confirm C16, C34 or C36, a run must confirm both.
 *
 * <p>Some claims place further requirements on a run:
 *
 * <ul>
 *   <li>C15, C16 and C18 need three repetitions without fsync and with {@code roundTrip} set. On
 *       average, appends must be more than five round trips apart, so that they do not wait for
 *       each other. C16 needs a lognormal {@code roundTrip}. C15 can be confirmed, but never
 *       refuted.
 *   <li>C19 and C21 need median latencies without warnings, from at least three repetitions. The
 *       round-trip time added to a slow follower must be at least five times the median latency
 *       without that delay. C19 needs two different delays.
 *   <li>C39 needs two repetitions of the sweep of failure detection times, with at least two
 *       different lag limits. Kafka is left out, because the sweep also changes its brokers'
 *       session timeout.
 *   <li>No run can confirm C13, which needs a write to the old leader after its pause, because no
 *       client sends one. {@code ThroughputClaim} and {@code ShareClaim} explain why no run can
 *       confirm C28 or C40.
 * </ul>
 */
@NullMarked
package io.rvi.bench.claims;

import org.jspecify.annotations.NullMarked;
