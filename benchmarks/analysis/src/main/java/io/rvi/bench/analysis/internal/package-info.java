/**
 * The private code of the analysis. Data flows from {@code stored} through {@code figures} and
 * {@code judgements} to {@code documents}. Each of the {@code experiments} adds to all four, and
 * the {@code engine} calls them in that order. Start with {@code engine.RunReport}.
 */
@NullMarked
package io.rvi.bench.analysis.internal;

import org.jspecify.annotations.NullMarked;
