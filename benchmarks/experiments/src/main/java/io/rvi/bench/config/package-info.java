/**
 * Defines the configuration of a run: its keys and presets, and the immutable {@link
 * io.rvi.bench.config.RunConfig} that they resolve to. Start with {@link
 * io.rvi.bench.internal.engine.RunConfigReader}.
 *
 * <p>From lowest to highest precedence, a value comes from its default, the preset, the
 * configuration file, the environment ({@code RVI_*}) or the command line. The origin of each
 * effective value is recorded. Unknown keys, malformed values and incompatible combinations are
 * rejected before anything starts.
 */
@NullMarked
package io.rvi.bench.config;

import org.jspecify.annotations.NullMarked;
