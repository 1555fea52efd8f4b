/**
 * Builds the design review. Quorum arithmetic sizes a cluster for each protocol, and stored
 * measurements confirm or rule out each design. All decisions are made in Java; the HTML page only
 * looks up precomputed answers. Start with {@code Review}.
 */
@NullMarked
package io.rvi.bench.review;

import org.jspecify.annotations.NullMarked;
