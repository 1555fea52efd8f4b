/**
 * The forecasts of {@code rvi predict}. Pure arithmetic; times are in seconds and rates per second.
 */
@NullMarked
package io.rvi.bench.internal.model;

import org.jspecify.annotations.NullMarked;
