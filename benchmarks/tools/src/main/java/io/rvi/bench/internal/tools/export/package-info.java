/**
 * Exports load results in the format of the OpenMessaging Benchmark. Start with {@code
 * report.Export}.
 */
@NullMarked
package io.rvi.bench.internal.tools.export;

import org.jspecify.annotations.NullMarked;
