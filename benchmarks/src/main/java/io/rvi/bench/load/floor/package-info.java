/**
 * The bare-socket baseline, called the "floor" in class and result names. It makes the same network
 * hops and disk writes as a replicated log, without a replication protocol or any library. Plain
 * processes pass a payload over TCP from the client to the leader to the followers. Each node
 * writes it to a file, with the same flush class as the log, and acknowledges it. Any time that a
 * log takes beyond the baseline is its own overhead.
 */
@NullMarked
package io.rvi.bench.load.floor;

import org.jspecify.annotations.NullMarked;
