package io.rvi.bench.attach;

import io.rvi.bench.load.LoadClock;
import io.rvi.bench.load.OpenLoop;
import io.rvi.bench.load.OperationLog;
import io.rvi.bench.load.Outcome;
import io.rvi.bench.plan.Workload;
import io.rvi.spi.StartException;
import io.rvi.spi.attach.ExistingCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The consumers of one topic. They share its partitions and record when each record arrives. */
final class Receivers implements AutoCloseable {
  private static final Duration RECEIPT_MAX = Duration.ofSeconds(10);

  private final Ledger ledger;
  private final List<ExistingCluster.Reader> readers = new ArrayList<>();
  private final Map<Integer, Long> receivedNs = new ConcurrentHashMap<>();
  private volatile boolean isTiming;
  private volatile boolean isClosed;
  private volatile @Nullable StartException failure;

  Receivers(Ledger ledger) {
    this.ledger = ledger;
  }

  void start(ExistingCluster cluster, String topic, Workload.Layout layout)
      throws StartException, InterruptedException {
    for (int i = 0; i < layout.consumers(); i++) {
      List<Integer> own =
          IntStream.iterate(i, p -> p < layout.partitions(), p -> p + layout.consumers())
              .boxed()
              .toList();
      ExistingCluster.Reader reader = cluster.reader(topic, own);
      Thread thread = new Thread(() -> receive(reader), "attach-consumer-" + i);
      thread.setDaemon(true);
      thread.start();
      readers.add(reader);
    }
  }

  private void receive(ExistingCluster.Reader reader) {
    try (reader) {
      while (!isClosed) {
        List<byte[]> payloads = reader.poll();
        long nowNs = LoadClock.system().nowNs();
        if (isTiming) {
          payloads.forEach(
              one -> ledger.identify(one).ifPresent(n -> receivedNs.putIfAbsent(n, nowNs)));
        }
      }
    } catch (StartException e) {
      failure = e;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  boolean isThrottled() {
    return readers.stream().anyMatch(ExistingCluster.Reader::isThrottled);
  }

  /**
   * Starts recording arrival times. Before this call and after {@link #endTiming}, records are
   * consumed without being timed.
   */
  void beginTiming() {
    receivedNs.clear();
    isTiming = !readers.isEmpty();
  }

  /**
   * Stops recording arrival times, and returns the operations of a finished load. In the result,
   * each operation ends when a consumer received its record. {@code first} is the number of the
   * load's first record.
   */
  OperationLog endTiming(OpenLoop loop, int first) throws StartException, InterruptedException {
    long endNs = System.nanoTime() + RECEIPT_MAX.toNanos();
    OperationLog log = loop.operations();
    for (int i = 0; i < log.size() && System.nanoTime() - endNs < 0; ) {
      if (log.outcome(i) != Outcome.COMMITTED || receivedNs.containsKey(first + i)) {
        i++;
      } else {
        TimeUnit.MILLISECONDS.sleep(1);
      }
    }
    isTiming = false;
    StartException seen = failure;
    if (seen != null) {
      throw seen;
    }
    return loop.timedTo(
        i -> {
          Long atNs = receivedNs.get(first + i);
          return atNs == null ? OptionalLong.empty() : OptionalLong.of(atNs);
        });
  }

  /**
   * Tells each consumer to stop after its current poll, and does not wait for it. Consumers cannot
   * create topics, so a late poll cannot recreate a deleted topic.
   */
  @Override
  public void close() {
    isClosed = true;
  }
}
