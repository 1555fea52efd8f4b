/**
 * Derives the figures, tables and charts of the deployment experiment, and checks its raw data.
 * Start with {@code DeploymentAnalysis}.
 */
@NullMarked
package io.rvi.bench.analysis.internal.experiments.deployment;

import org.jspecify.annotations.NullMarked;
