/**
 * Holds what a run's trials observed, and decides which marks (warnings about a measurement) a load
 * gets. A bundle stores these records. Start with {@code Findings}, and then read {@code
 * ConditionMarks}.
 */
@NullMarked
package io.rvi.bench.finding;

import org.jspecify.annotations.NullMarked;
