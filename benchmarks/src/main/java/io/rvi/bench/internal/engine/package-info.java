/**
 * Plans and runs the registered experiments and evaluates their results, without depending on any
 * specific experiment.
 */
@NullMarked
package io.rvi.bench.internal.engine;

import org.jspecify.annotations.NullMarked;
