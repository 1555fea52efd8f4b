/**
 * The interfaces for controlling a local or remote machine. Start with {@code Host}. The
 * implementations are in {@code lab.internal.host}.
 */
@NullMarked
package io.rvi.bench.internal.host;

import org.jspecify.annotations.NullMarked;
