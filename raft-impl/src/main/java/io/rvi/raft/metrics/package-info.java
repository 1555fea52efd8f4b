/**
 * Disables Ratis's metrics. This project does not read them, and they would add overhead to every
 * append. The only class is {@link io.rvi.raft.metrics.NoMetrics}.
 */
@NullMarked
package io.rvi.raft.metrics;

import org.jspecify.annotations.NullMarked;
