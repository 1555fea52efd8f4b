package io.rvi.bench.trial;

import io.rvi.api.TopicDescription;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.os.LabException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Polls the state of a topic's only partition, bypassing the links that faults are injected into. A
 * poll lasts until the slowest node has responded. Observations are only as precise as the time
 * between polls.
 */
public final class PartitionPoller implements AutoCloseable {
  private static final long END_MAX_MS = 15_000;

  private final Cluster cluster;
  private final String topic;
  private final long betweenMs;
  private final LongSupplier clockNs;
  private final Seen seen;
  private final Thread thread;
  private volatile boolean over;
  private volatile long lookEveryMaxNs;

  private PartitionPoller(
      Cluster cluster, String topic, long betweenMs, LongSupplier clockNs, Seen seen) {
    this.cluster = cluster;
    this.topic = topic;
    this.betweenMs = betweenMs;
    this.clockNs = clockNs;
    this.seen = seen;
    this.thread = new Thread(this::look, "looks");
    thread.setDaemon(true);
  }

  /** Receives the result of each poll, on the polling thread. */
  public interface Seen {
    /**
     * Handles one result.
     *
     * @param nowNs when the response arrived, by the poller's clock
     * @return whether to continue polling
     */
    boolean take(TopicDescription.Partition partition, long nowNs);
  }

  /**
   * Starts polling.
   *
   * @param betweenMs the pause between polls, which limits their cost to the nodes
   * @param clockNs the clock that times the polls, which is that of the load on the topic
   * @param seen called for each poll that gets a response
   */
  public static PartitionPoller start(
      Cluster cluster, String topic, long betweenMs, LongSupplier clockNs, Seen seen) {
    PartitionPoller looks = new PartitionPoller(cluster, topic, betweenMs, clockNs, seen);
    looks.thread.start();
    return looks;
  }

  private void look() {
    try {
      long lastNs = clockNs.getAsLong();
      boolean goOn = true;
      while (!over && goOn) {
        Optional<TopicDescription> described = cluster.describe(topic);
        long nowNs = clockNs.getAsLong();
        if (described.isPresent()) {
          goOn = seen.take(described.get().partitions().get(0), nowNs);
        }
        lookEveryMaxNs = Math.max(lookEveryMaxNs, nowNs - lastNs);
        lastNs = nowNs;
        TimeUnit.MILLISECONDS.sleep(betweenMs);
      }
    } catch (InterruptedException | LabException | IllegalStateException ended) {
      // The poller or the cluster was closed. The results so far remain valid.
    }
  }

  /** The longest time between two polls so far. */
  public long lookEveryMaxNs() {
    return lookEveryMaxNs;
  }

  /** Stops polling, and waits for the last result to be delivered. */
  @Override
  public void close() {
    over = true;
    thread.interrupt();
    try {
      thread.join(END_MAX_MS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
