/**
 * Lists Ratis's private members, and bounds what Ratis keeps in memory of a log. Also decides which
 * appends a network thread may handle itself.
 */
@NullMarked
package io.rvi.raft.tuning.internal;

import org.jspecify.annotations.NullMarked;
