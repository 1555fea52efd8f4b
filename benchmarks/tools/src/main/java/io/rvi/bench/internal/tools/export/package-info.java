/** Writes loads in the format of the OpenMessaging Benchmark. Read {@code report.Export} first. */
@NullMarked
package io.rvi.bench.internal.tools.export;

import org.jspecify.annotations.NullMarked;
