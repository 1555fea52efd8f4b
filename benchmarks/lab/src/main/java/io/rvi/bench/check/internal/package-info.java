/** Generates the record payloads that timed loads and baselines send. See {@code Payloads}. */
@NullMarked
package io.rvi.bench.check.internal;

import org.jspecify.annotations.NullMarked;
