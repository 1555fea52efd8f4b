/**
 * The design review: which designs meet a reader's requirements, according to the stored figures of
 * one or more bundles.
 *
 * <p>Only Java judges. A {@link io.rvi.bench.report.internal.review.Rule} holds a design's
 * judgement for every value of one requirement, so a page can look up the answer to other
 * requirements without knowing why it holds.
 */
@NullMarked
package io.rvi.bench.report.internal.review;

import org.jspecify.annotations.NullMarked;
