/**
 * The design review. Quorum arithmetic sizes a cluster for each protocol, and stored measurements
 * confirm or veto it. Only Java judges; a page looks up answers that were prepared for it.
 */
@NullMarked
package io.rvi.bench.analysis.internal.documents.review;

import org.jspecify.annotations.NullMarked;
