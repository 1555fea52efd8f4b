/**
 * The replicated state machines of the topic catalog and of the partitions. A partition's state
 * machine holds the map from offsets to Raft log indexes, and the producer table that deduplicates
 * retries. The records themselves are stored only in the Raft log. Read {@link
 * io.rvi.raft.machine.PartitionMachine} first.
 */
@NullMarked
package io.rvi.raft.machine;

import org.jspecify.annotations.NullMarked;
