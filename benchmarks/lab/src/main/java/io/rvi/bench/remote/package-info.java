/**
 * Finds other machines through Ansible or kubectl, and controls them through an agent. Start with
 * {@code Fleet}, and then read {@code AgentSession}.
 *
 * <p>Calls to an agent are JSON lines, which {@code Wire} defines. The harness renews a lease on
 * the connection with heartbeats. When the lease ends, the agent closes every object that it
 * returned to the harness.
 */
@NullMarked
package io.rvi.bench.remote;

import org.jspecify.annotations.NullMarked;
