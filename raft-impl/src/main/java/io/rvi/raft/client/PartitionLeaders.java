package io.rvi.raft.client;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Lets an appender find its partition's leader, or learn why there is none. */
record PartitionLeaders(String topic, int partition, Topics topics, GroupCalls calls) {
  CompletableFuture<LeaderTracker> get() {
    return topics.leaders(topic, partition, calls.deadline());
  }

  Optional<String> obstacle() {
    return topics.obstacle(topic, partition);
  }
}
