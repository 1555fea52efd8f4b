/**
 * Provides the cluster and load helpers that several experiments share. Start with {@code
 * TrialContext}, which every trial receives, and then read {@code LoadTrial}.
 */
@NullMarked
package io.rvi.bench.internal.trial;

import org.jspecify.annotations.NullMarked;
