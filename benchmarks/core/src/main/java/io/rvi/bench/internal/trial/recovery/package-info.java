/**
 * Decides whether a cluster has recovered from a fault. A timeout alone does not prove that
 * recovery failed, because a busy machine causes timeouts too. Start with {@code RecoveryWatch}.
 */
@NullMarked
package io.rvi.bench.internal.trial.recovery;

import org.jspecify.annotations.NullMarked;
