/**
 * The forecasts of {@code rvi predict}. This package does only arithmetic. Times are in seconds,
 * and rates are per second. Start with {@code Forecast}.
 */
@NullMarked
package io.rvi.bench.model.internal;

import org.jspecify.annotations.NullMarked;
