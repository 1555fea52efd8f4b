/** Method calls between the harness and an agent, as JSON lines under a lease. */
@NullMarked
package io.rvi.bench.internal.rpc;

import org.jspecify.annotations.NullMarked;
