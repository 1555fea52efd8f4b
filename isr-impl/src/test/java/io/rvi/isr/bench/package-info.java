/**
 * What this backend takes for things that no test times: programs to be run by hand. {@code
 * docs/backend-costs.md} has the commands and the figures.
 */
@NullMarked
package io.rvi.isr.bench;

import org.jspecify.annotations.NullMarked;
