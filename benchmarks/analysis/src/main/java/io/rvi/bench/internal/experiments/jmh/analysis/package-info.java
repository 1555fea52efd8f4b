/** Derives citable figures, tables and a file of scores from JMH's JSON results. */
@NullMarked
package io.rvi.bench.internal.experiments.jmh.analysis;

import org.jspecify.annotations.NullMarked;
