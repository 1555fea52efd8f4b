/**
 * Describes a remote host, and starts rvi's agent on it through ssh or kubectl. Start with {@code
 * AgentSession}.
 */
@NullMarked
package io.rvi.bench.lab.internal.agent;

import org.jspecify.annotations.NullMarked;
