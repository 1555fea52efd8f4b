/**
 * Result bundles, and the ids that cite their figures. A bundle is a directory that holds
 * everything about one run. {@link io.rvi.bench.result.BundleWriter} writes it so that a run killed
 * at any moment leaves a readable bundle that is marked incomplete. {@link
 * io.rvi.bench.result.Bundle} opens and verifies a bundle.
 *
 * <p>The bundle digest covers the configuration, plan, environment and raw files. Derived data and
 * the report can be recomputed from those, so only the manifest's checksums cover them.
 */
@NullMarked
package io.rvi.bench.result;

import org.jspecify.annotations.NullMarked;
