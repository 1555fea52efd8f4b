/**
 * The bare-socket baseline, which stored results and two benchmarks call the "floor". It makes the
 * same network hops and disk writes as a replicated log, without a replication protocol or any
 * library. Plain processes pass a payload over TCP from the client to the leader to the followers.
 * Each node writes the payload to a file and acknowledges it, using the same flush class (fsync
 * policy) as the log. The difference between a log's latency and the baseline's is the log's
 * overhead.
 *
 * <p>Start with {@code RunningBaseline}, the client, and then read {@code BaselineLeader}.
 */
@NullMarked
package io.rvi.bench.baseline;

import org.jspecify.annotations.NullMarked;
