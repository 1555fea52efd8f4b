/**
 * Parses user input: YAML, shared keys, paths, and the settings that follow from them. Start with
 * {@code Input}, and then read {@code GivenValues}.
 */
@NullMarked
package io.rvi.bench.config.internal;

import org.jspecify.annotations.NullMarked;
