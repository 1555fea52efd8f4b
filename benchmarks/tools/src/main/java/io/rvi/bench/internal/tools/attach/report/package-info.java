/**
 * Defines the data that {@code rvi attach} stores, and derives its figures and report. Start with
 * {@code AttachAnalysis}.
 */
@NullMarked
package io.rvi.bench.internal.tools.attach.report;

import org.jspecify.annotations.NullMarked;
