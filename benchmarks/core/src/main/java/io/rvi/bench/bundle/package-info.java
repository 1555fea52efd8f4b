/**
 * Reads, writes and finds result bundles. A bundle is a directory that holds everything about one
 * run. Start with {@code BundleWriter}. If a run is killed at any point, its bundle remains
 * readable and is marked incomplete. {@code Bundle} opens one, and checks its files.
 *
 * <p>The bundle digest covers the configuration, plan, environment and raw files. Derived data and
 * the report can be recomputed from those inputs, so the digest excludes them. They are covered
 * only by the manifest's checksums.
 */
@NullMarked
package io.rvi.bench.bundle;

import org.jspecify.annotations.NullMarked;
