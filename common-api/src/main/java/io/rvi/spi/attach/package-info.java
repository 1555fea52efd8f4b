/**
 * The interface through which the harness measures a cluster that it did not start. Start with
 * {@link io.rvi.spi.attach.ExistingCluster}.
 */
@NullMarked
package io.rvi.spi.attach;

import org.jspecify.annotations.NullMarked;
