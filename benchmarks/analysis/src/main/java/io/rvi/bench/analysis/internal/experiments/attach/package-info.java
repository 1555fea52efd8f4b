/** The stored data, figures and report of {@code rvi attach}. */
@NullMarked
package io.rvi.bench.analysis.internal.experiments.attach;

import org.jspecify.annotations.NullMarked;
