/**
 * Measures latency, traffic, pauses and failures in a multi-zone deployment. Each zone has one
 * node, and the topic's partition leaders are spread over the nodes. Start with {@code
 * DeploymentExperiment}.
 */
@NullMarked
package io.rvi.bench.internal.experiments.deployment;

import org.jspecify.annotations.NullMarked;
