/** How the harness reaches a cluster that somebody else runs. */
@NullMarked
package io.rvi.spi.attach;

import org.jspecify.annotations.NullMarked;
