/**
 * Plans, findings and tables as data, and facades for the released entry points. The code that runs
 * and analyses experiments is in {@code io.rvi.bench.internal}.
 */
@NullMarked
package io.rvi.bench.experiment;

import org.jspecify.annotations.NullMarked;
