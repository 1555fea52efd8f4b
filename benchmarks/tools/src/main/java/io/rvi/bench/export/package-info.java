/**
 * Exports a bundle's results for other tools, such as those of the OpenMessaging Benchmark. Start
 * with {@code Export}.
 */
@NullMarked
package io.rvi.bench.export;

import org.jspecify.annotations.NullMarked;
