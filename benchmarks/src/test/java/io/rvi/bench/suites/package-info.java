/** Checks that the build and the scripts in {@code .ci} run every test of every module. */
@NullMarked
package io.rvi.bench.suites;

import org.jspecify.annotations.NullMarked;
