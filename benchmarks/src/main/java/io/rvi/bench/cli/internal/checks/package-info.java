/** Checks that a machine is fit for a run, for {@code rvi doctor} and before a run starts. */
@NullMarked
package io.rvi.bench.cli.internal.checks;

import org.jspecify.annotations.NullMarked;
