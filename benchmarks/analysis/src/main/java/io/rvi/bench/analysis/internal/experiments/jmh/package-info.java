/**
 * Derives citable figures, tables and a file of scores from JMH's JSON results. Start with {@code
 * JmhAnalysis}.
 */
@NullMarked
package io.rvi.bench.analysis.internal.experiments.jmh;

import org.jspecify.annotations.NullMarked;
