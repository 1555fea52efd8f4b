/**
 * Checks that a machine is fit for a run, for {@code rvi doctor} and before a run starts. Start
 * with {@code PreflightChecks}.
 */
@NullMarked
package io.rvi.bench.cli.internal.checks;

import org.jspecify.annotations.NullMarked;
