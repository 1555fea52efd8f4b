/** Tests that Raft's node processes survive backlogs, dead connections and frozen clients. */
@NullMarked
package io.rvi.bench.survival;

import org.jspecify.annotations.NullMarked;
