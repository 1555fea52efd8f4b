/**
 * The interfaces for controlling a local or remote machine. Start with {@code Host}. Some of these
 * types appear in released method signatures, so they cannot be moved next to their implementations
 * in {@code lab.internal.host}.
 */
@NullMarked
package io.rvi.bench.internal.host;

import org.jspecify.annotations.NullMarked;
