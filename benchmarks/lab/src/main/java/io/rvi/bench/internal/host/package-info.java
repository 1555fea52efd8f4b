/**
 * The interfaces of a machine. Released signatures name some of them, so they cannot join their
 * implementations in {@code lab.internal.host}.
 */
@NullMarked
package io.rvi.bench.internal.host;

import org.jspecify.annotations.NullMarked;
