package io.rvi.reference.kv;

/** The keys of one partition. No topic name contains a colon, so keys cannot collide. */
record PartitionKeys(String topic, int partition) {
  /** The key that holds a topic's number of partitions. */
  static String ofTopic(String topic) {
    return "topic:" + topic;
  }

  String head() {
    return "head:" + topic + ":" + partition;
  }

  String batch(long index) {
    return "batch:" + topic + ":" + partition + ":" + index;
  }

  @Override
  public String toString() {
    return topic + "-" + partition;
  }
}
