/**
 * Plans and runs the trials of the registered experiments, without depending on any specific
 * experiment.
 */
@NullMarked
package io.rvi.bench.internal.engine;

import org.jspecify.annotations.NullMarked;
