/** Code that the ISR and Raft backends share, and that is not API. */
@NullMarked
package io.rvi.common;

import org.jspecify.annotations.NullMarked;
