/** Parses user input: YAML, key names and paths. */
@NullMarked
package io.rvi.bench.internal.input;

import org.jspecify.annotations.NullMarked;
