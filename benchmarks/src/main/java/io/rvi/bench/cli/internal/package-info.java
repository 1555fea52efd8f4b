/**
 * Defines what all commands share: their context, the terminal and the exit codes. Start with
 * {@code Context}.
 */
@NullMarked
package io.rvi.bench.cli.internal;

import org.jspecify.annotations.NullMarked;
