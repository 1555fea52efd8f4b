/** The bytes of the records that timed loads and baselines send. */
@NullMarked
package io.rvi.bench.check.internal;

import org.jspecify.annotations.NullMarked;
