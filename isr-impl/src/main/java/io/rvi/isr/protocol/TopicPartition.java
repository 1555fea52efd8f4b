package io.rvi.isr.protocol;

import java.util.Objects;

/** A topic name and a partition number, which is 0 or more. */
public record TopicPartition(String topic, int partition) {
  public TopicPartition {
    Objects.requireNonNull(topic, "topic");
    if (partition < 0) {
      throw new IllegalArgumentException("a partition is 0 or more, not " + partition);
    }
  }

  @Override
  public String toString() {
    return topic + "-" + partition;
  }
}
