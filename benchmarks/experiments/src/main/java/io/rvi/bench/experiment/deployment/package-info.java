/**
 * Measures latency, traffic, pauses and failures in a multi-zone deployment. The nodes are spread
 * over three zones, and the topic's partition leaders are spread over the nodes. Start with {@code
 * DeploymentExperiment}.
 *
 * <p>Each failure is injected {@code deploymentTrials} times per cluster, rotating over the nodes
 * or over the zones with the most nodes. Each trial waits until all servers are back and the
 * cluster is healthy. The trial also waits up to 20 s for each partition's preferred leader to lead
 * again.
 *
 * <p>An append stalls if it waits for more than a quarter of {@code failureDetection}, and a failed
 * append waits until a later one is acknowledged. Time before the failure or after the heal does
 * not count. Unlike the gap between acknowledgements that the outage experiment measures, such a
 * stall leaves out the time between the last acknowledgement and the failure, and the idle time
 * between a partition's appends. A stall that fell between two appends would go unnoticed, so rvi
 * requires a rate that gives each partition at least two appends per {@code failureDetection}.
 *
 * <p>The steady load and the pauses each last for {@code duration}. Records appended during the
 * pauses are checked for loss too.
 */
@NullMarked
package io.rvi.bench.experiment.deployment;

import org.jspecify.annotations.NullMarked;
