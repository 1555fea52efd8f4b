/** Parses user input: YAML, shared keys, paths, and the settings that follow from them. */
@NullMarked
package io.rvi.bench.internal.input;

import org.jspecify.annotations.NullMarked;
