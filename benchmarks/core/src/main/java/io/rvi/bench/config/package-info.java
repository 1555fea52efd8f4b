/**
 * Defines the keys and presets of a run, and reads users' files into an immutable {@code
 * RunConfig}. Start with {@code RunKeys}.
 *
 * <p>From lowest to highest precedence, a value comes from its default, the preset, the
 * configuration file, the environment ({@code RVI_*}) or the command line. The origin of each
 * effective value is recorded. Unknown keys, malformed values and incompatible combinations are
 * rejected before anything starts.
 */
@NullMarked
package io.rvi.bench.config;

import org.jspecify.annotations.NullMarked;
