/** The stored data, figures and report of {@code rvi attach}. */
@NullMarked
package io.rvi.bench.internal.experiments.attach.analysis;

import org.jspecify.annotations.NullMarked;
