/**
 * Implements {@code rvi attach}, which measures existing clusters that rvi did not start. Start
 * with {@code AttachSession}. {@code TargetsFile} reads its input, and {@code AttachAnalysis}
 * derives its figures.
 */
@NullMarked
package io.rvi.bench.attach;

import org.jspecify.annotations.NullMarked;
