package io.rvi.bench.experiment;

import io.rvi.api.LogClient;
import io.rvi.bench.internal.trial.Topics;

/**
 * Creates a topic on a cluster that has just started.
 *
 * @deprecated use {@link LogClient#createTopic} and retry
 */
@Deprecated
public final class TopicCreation {
  private TopicCreation() {}

  /** Returns when the topic has a leader, or fails after a minute. */
  public static void await(LogClient client, String topic, int replicas)
      throws TrialException, InterruptedException {
    Topics.create(client, topic, replicas);
  }
}
