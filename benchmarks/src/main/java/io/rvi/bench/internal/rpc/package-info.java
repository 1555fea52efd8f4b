/**
 * Remote method calls from the harness to a host's agent, sent as JSON lines. When the connection's
 * lease ends, the agent closes every object that it handed out.
 */
@NullMarked
package io.rvi.bench.internal.rpc;

import org.jspecify.annotations.NullMarked;
