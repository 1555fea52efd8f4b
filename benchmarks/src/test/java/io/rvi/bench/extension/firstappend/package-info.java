/** A complete small experiment, and the example that the manual refers to. */
@NullMarked
package io.rvi.bench.extension.firstappend;

import org.jspecify.annotations.NullMarked;
