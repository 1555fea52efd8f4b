/**
 * Implements {@code rvi attach}, which measures existing clusters that rvi did not start. Start
 * with {@code AttachSession}.
 */
@NullMarked
package io.rvi.bench.internal.tools.attach;

import org.jspecify.annotations.NullMarked;
