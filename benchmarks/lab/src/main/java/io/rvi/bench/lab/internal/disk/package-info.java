/**
 * Simulates a slower disk by delaying the fsyncs of the JVMs that the lab starts. Start with {@code
 * SimulatedDisk}.
 */
@NullMarked
package io.rvi.bench.lab.internal.disk;

import org.jspecify.annotations.NullMarked;
