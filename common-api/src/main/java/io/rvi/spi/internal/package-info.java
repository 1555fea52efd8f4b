/** Code that the ISR and Raft backends share, and that is not API. */
@NullMarked
package io.rvi.spi.internal;

import org.jspecify.annotations.NullMarked;
