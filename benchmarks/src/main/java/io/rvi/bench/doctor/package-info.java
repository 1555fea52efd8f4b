/**
 * Checks that a machine is fit for a run, for {@code rvi doctor} and before a run starts. Start
 * with {@code PreflightChecks}.
 */
@NullMarked
package io.rvi.bench.doctor;

import org.jspecify.annotations.NullMarked;
