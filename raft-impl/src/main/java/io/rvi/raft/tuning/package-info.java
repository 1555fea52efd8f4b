/**
 * Removes work from Ratis's append path that no Ratis key can switch off: an fsync that nobody
 * waits for, and thread handoffs. This is the only package that uses Ratis's private members.
 */
@NullMarked
package io.rvi.raft.tuning;

import org.jspecify.annotations.NullMarked;
