package io.rvi.isr.node;

import java.util.UUID;

/** Identifies a partition as wire messages do, by topic id rather than topic name. */
record ReplicaKey(UUID topicId, int partition) {
  /** The partition's name in a report of committed records. */
  String text() {
    return topicId + "." + partition;
  }
}
