/** Plans, runs and judges the registered experiments without naming any of them. */
@NullMarked
package io.rvi.bench.internal.engine;

import org.jspecify.annotations.NullMarked;
