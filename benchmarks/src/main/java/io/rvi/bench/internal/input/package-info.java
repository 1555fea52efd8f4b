/**
 * What is wrong with an input. Released signatures name {@code Deviation}, so it cannot join the
 * parsers in {@code config.internal}.
 */
@NullMarked
package io.rvi.bench.internal.input;

import org.jspecify.annotations.NullMarked;
