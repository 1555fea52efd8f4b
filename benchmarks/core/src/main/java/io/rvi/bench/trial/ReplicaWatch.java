package io.rvi.bench.trial;

import io.rvi.api.NodeId;
import io.rvi.api.TopicDescription;
import io.rvi.bench.os.LabException;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Watches replica membership during one round. Checking only at the end would miss a replica that
 * dropped out and then returned.
 *
 * <p>The watch polls once a second, which is less often than the nodes exchange heartbeats. It
 * polls more often only while a replica is not responding, and during and just after a stall of the
 * load, which is when an in-sync set shrinks.
 */
final class ReplicaWatch implements AutoCloseable {
  private static final long TICK_MS = 100;
  private static final long PERIOD_NS = 1_000_000_000;

  /**
   * How long to wait for the watch to end. This is longer than a request to describe the topic may
   * take.
   */
  private static final long END_MAX_MS = 30_000;

  private final Supplier<Optional<TopicDescription>> topic;
  private final BooleanSupplier isStalled;
  private final Duration detection;
  private final DropoutDetector membership;
  private final CountDownLatch over = new CountDownLatch(1);
  private final Thread thread = new Thread(this::watch, "replica-watch");

  private ReplicaWatch(
      Supplier<Optional<TopicDescription>> topic, BooleanSupplier isStalled, Duration detection) {
    this.topic = topic;
    this.isStalled = isStalled;
    this.detection = detection;
    this.membership = new DropoutDetector(detection);
  }

  /**
   * Starts watching.
   *
   * @param isStalled whether the load has made no progress since the previous call
   * @param detection the backend's failure detection time
   */
  static ReplicaWatch start(
      Supplier<Optional<TopicDescription>> topic, BooleanSupplier isStalled, Duration detection) {
    ReplicaWatch watch = new ReplicaWatch(topic, isStalled, detection);
    watch.thread.setDaemon(true);
    watch.thread.start();
    return watch;
  }

  private void watch() {
    long lookedNs = System.nanoTime();
    long stalledMs = 0;
    try {
      while (!over.await(TICK_MS, TimeUnit.MILLISECONDS)) {
        // Evaluate this before updating stalledMs, so that the watch polls once more after a stall
        // ends.
        boolean isUrgent = 2 * stalledMs >= detection.toMillis() || membership.awaitsResponse();
        stalledMs = isStalled.getAsBoolean() ? stalledMs + TICK_MS : 0;
        if (isUrgent || System.nanoTime() - lookedNs >= PERIOD_NS) {
          look();
          lookedNs = System.nanoTime();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void look() {
    try {
      topic.get().ifPresent(found -> membership.observe(found, System.nanoTime()));
    } catch (LabException | IllegalStateException e) {
      // Ignore the failure. An unresponsive or closed cluster is no evidence against any particular
      // replica.
    }
  }

  /** Ends the watch with a last check, and returns the nodes that dropped out. */
  SortedMap<NodeId, DropoutDetector.Sign> finish() throws InterruptedException {
    close();
    thread.join(END_MAX_MS);
    look();
    if (!membership.isDecided()) {
      var unused =
          BoundedWait.until(
              () -> {
                look();
                return membership.isDecided();
              },
              detection);
    }
    return membership.dropouts();
  }

  @Override
  public void close() {
    over.countDown();
  }
}
