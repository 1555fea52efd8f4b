package io.rvi.isr.node;

import io.rvi.isr.protocol.TopicPartition;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a replica and of its directory: {@code <topic>-<partition>-<topic id>}. The topic id
 * ensures that a topic recreated under the same name uses different directories.
 */
record ReplicaName(TopicPartition partition, UUID topicId) {
  private static final Pattern DIRECTORY =
      Pattern.compile("(.+)-(\\d{1,9})-([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})");

  /** Parses a directory name. Returns empty if the name is not that of a replica directory. */
  static Optional<ReplicaName> parse(String directory) {
    Matcher matcher = DIRECTORY.matcher(directory);
    if (!matcher.matches()) {
      return Optional.empty();
    }
    TopicPartition partition =
        new TopicPartition(matcher.group(1), Integer.parseInt(matcher.group(2)));
    return Optional.of(new ReplicaName(partition, UUID.fromString(matcher.group(3))));
  }

  ReplicaKey key() {
    return new ReplicaKey(topicId, partition.partition());
  }

  @Override
  public String toString() {
    return partition + "-" + topicId;
  }
}
