/**
 * Defines what all commands share: their context, the terminal, the progress line and the exit
 * codes. Start with {@code Context}.
 */
@NullMarked
package io.rvi.bench.terminal;

import org.jspecify.annotations.NullMarked;
