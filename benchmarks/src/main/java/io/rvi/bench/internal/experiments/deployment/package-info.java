/** Latency, pauses, failures and traffic of a topic with spread leaders, one node per zone. */
@NullMarked
package io.rvi.bench.internal.experiments.deployment;

import org.jspecify.annotations.NullMarked;
