/**
 * Reads and writes result bundles, and defines the ids that cite their figures. A bundle is a
 * directory that holds everything about one run. Start with {@link
 * io.rvi.bench.result.BundleWriter}, which writes one. If a run is killed at any point, its bundle
 * remains readable and is marked incomplete. {@link io.rvi.bench.result.Bundle} opens and verifies
 * a bundle.
 *
 * <p>The bundle digest covers the configuration, plan, environment and raw files. Derived data and
 * the report can be recomputed from those inputs, so the digest excludes them. They are covered
 * only by the manifest's checksums.
 */
@NullMarked
package io.rvi.bench.result;

import org.jspecify.annotations.NullMarked;
