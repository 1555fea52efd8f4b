package io.rvi.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Helps tests wait for conditions in clusters that run in this JVM. */
public final class Waits {
  private static final long WAIT_MAX_NANOS = TimeUnit.MINUTES.toNanos(3);

  /** The pause between polls. Without it, a wait would take a whole core from the cluster. */
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  private Waits() {}

  /**
   * Waits for a topic's first partition to have a leader, and returns that leader. A single
   * description of the topic may show no leader.
   */
  static NodeId awaitLeader(LogClient client, String topic) {
    List<NodeId> seen = new ArrayList<>();
    await(
        "a leader of " + topic,
        () -> {
          client.describe(topic).join().partitions().get(0).leader().ifPresent(seen::add);
          return !seen.isEmpty();
        });
    return seen.get(0);
  }

  /**
   * Waits until a condition holds, and fails after three minutes.
   *
   * @param what a description of the condition, for the failure message
   * @param condition the condition, which is polled repeatedly
   */
  public static void await(String what, BooleanSupplier condition) {
    long start = System.nanoTime();
    while (!condition.getAsBoolean()) {
      assertThat(System.nanoTime() - start).as("waiting for %s", what).isLessThan(WAIT_MAX_NANOS);
      LockSupport.parkNanos(POLL_NANOS);
    }
  }
}
