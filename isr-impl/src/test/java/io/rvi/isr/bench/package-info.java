/**
 * A manually run benchmark of how long a killed node takes to serve again. {@code
 * docs/backend-costs.md} has the commands and the figures.
 */
@NullMarked
package io.rvi.isr.bench;

import org.jspecify.annotations.NullMarked;
