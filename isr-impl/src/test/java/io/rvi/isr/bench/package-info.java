/**
 * A manually run benchmark of how long a killed node takes to serve again. {@code CONTRIBUTING.md}
 * shows how to run such programs.
 */
@NullMarked
package io.rvi.isr.bench;

import org.jspecify.annotations.NullMarked;
