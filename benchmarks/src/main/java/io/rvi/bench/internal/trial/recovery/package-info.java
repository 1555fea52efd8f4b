/**
 * Decides whether a cluster keeps up before a fault, and whether it recovers after one. A timeout
 * alone decides neither, because a busy machine causes timeouts too.
 */
@NullMarked
package io.rvi.bench.internal.trial.recovery;

import org.jspecify.annotations.NullMarked;
