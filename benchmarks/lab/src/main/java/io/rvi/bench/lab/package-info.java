/**
 * Starts clusters for experiments from a {@link io.rvi.bench.lab.ClusterSpec}, injects faults into
 * them, and cleans up after them regardless of how the run ends.
 *
 * <p>{@link io.rvi.bench.lab.Lab} is the entry point and the file to read first. It finds backends,
 * owns one run directory on disk, and closes every {@link io.rvi.bench.lab.Cluster} that it
 * started, including on JVM shutdown. If a run is killed, the next run removes the processes,
 * mounts, namespaces and directories that the killed run left behind.
 *
 * <p>This package depends on no specific backend. It starts nodes and clients only through {@code
 * io.rvi.spi}, and injects all faults from outside: into processes, links, disks and services.
 */
@NullMarked
package io.rvi.bench.lab;

import org.jspecify.annotations.NullMarked;
