/**
 * Remote method calls from the harness to a host's agent, sent as JSON lines. The harness renews a
 * lease on the connection with heartbeats. When the lease ends, the agent closes every object that
 * it returned to the harness. Start with {@code Wire}, which defines the messages.
 */
@NullMarked
package io.rvi.bench.lab.internal.rpc;

import org.jspecify.annotations.NullMarked;
