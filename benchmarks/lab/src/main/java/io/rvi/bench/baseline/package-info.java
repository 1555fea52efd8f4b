/**
 * The bare-socket baseline, which stored results and two benchmarks call the "floor". It makes the
 * same network hops and disk writes as a replicated log, without a replication protocol or any
 * library. Plain processes pass a payload over TCP from the client to the leader to the followers.
 * Each node writes the payload to a file and acknowledges it, using the same flush class (fsync
 * policy) as the log. The difference between a log's latency and the baseline's is the log's
 * overhead.
 *
 * <p>Start with {@code RunningBaseline}, the client, and then read {@code BaselineLeader}.
 *
 * <p>With either kind of fsync, records that arrive during one share the next, as they can in a
 * backend's request. The baseline has no failure detection, so no overhead is reported after an
 * eviction or a leader change. Noise can make an overhead negative.
 *
 * <p>Each acknowledgement rule is measured in as many turns as the backends, but if {@code
 * duration} exceeds a minute, only for a minute or 60,000 appends. A low rate gets up to seven
 * minutes if it needs them for a p99.
 *
 * <p>Unless {@code roundTrip} is set, one of a run's baselines also runs over links with a random
 * delay of {@code lognormal(0.5ms, 0.3)}. It uses the run's weakest flush class and its smallest
 * replica count of three or more.
 */
@NullMarked
package io.rvi.bench.baseline;

import org.jspecify.annotations.NullMarked;
