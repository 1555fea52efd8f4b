/**
 * Collects the errors in user input and the settings that do not take effect as written. Start with
 * {@code Problems}.
 */
@NullMarked
package io.rvi.bench.internal.input;

import org.jspecify.annotations.NullMarked;
