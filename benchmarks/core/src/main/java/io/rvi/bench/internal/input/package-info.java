/**
 * Collects the errors in user input and the settings that do not take effect as written. Start with
 * {@code Problems}. The package is separate from the parsers in {@code config.internal} because
 * released method signatures refer to {@code Deviation}.
 */
@NullMarked
package io.rvi.bench.internal.input;

import org.jspecify.annotations.NullMarked;
