package io.rvi.bench.trial;

import io.rvi.api.Appended;
import io.rvi.api.LogClient;
import io.rvi.api.ReplicatedLog;
import io.rvi.bench.finding.TrialException;
import io.rvi.bench.history.Payloads;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.plan.Workload.Layout;
import io.rvi.spi.StartException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The producers and consumers of one new topic. */
public final class TopicClients implements AutoCloseable {
  private static final String CONSUMER = "-consumer-";

  private final Cluster cluster;
  private final LogClient first;
  private final Layout layout;
  private final Payloads payloads;
  private final List<LogClient> connected = new ArrayList<>();

  /** The logs, indexed by producer and then by partition. */
  private final List<List<ReplicatedLog>> logs = new ArrayList<>();

  /**
   * The round-robin counter. It is not reset between loads, so that a series of very short loads
   * still reaches every partition.
   */
  private final AtomicLong turn = new AtomicLong();

  /**
   * The number of appends after which plain round robin would repeat the same pairs of partition
   * and producer.
   */
  private final long cycle;

  private final @Nullable ConsumerGroup consumers;
  private volatile Receipts receipts = ReceiveTimes.NONE;
  private ReceiveTimes latest = ReceiveTimes.NONE;
  private volatile @Nullable AckTracker tracked;

  /**
   * Connects the clients of an empty topic. If that fails, closing the cluster closes them.
   *
   * @param first the first producer, which the caller closes
   */
  public TopicClients(
      Cluster cluster, LogClient first, String topic, Layout layout, int recordBytes, long seed)
      throws StartException {
    this.cluster = cluster;
    this.first = first;
    this.layout = layout;
    this.payloads = new Payloads(recordBytes, seed);
    for (int i = 0; i < layout.producers(); i++) {
      LogClient producer = i == 0 ? first : connect(topic + "-producer-" + i);
      logs.add(
          IntStream.range(0, layout.partitions()).mapToObj(p -> producer.open(topic, p)).toList());
    }
    BigInteger common =
        BigInteger.valueOf(layout.partitions()).gcd(BigInteger.valueOf(layout.producers()));
    this.cycle = layout.partitions() / common.longValue() * layout.producers();
    List<LogClient> readers = new ArrayList<>();
    for (int i = 0; i < layout.consumers(); i++) {
      readers.add(connect(topic + CONSUMER + i));
    }
    this.consumers =
        readers.isEmpty()
            ? null
            : new ConsumerGroup(
                readers,
                topic,
                layout.partitions(),
                seed,
                (record, nowNs) -> receipts.received(record, nowNs));
  }

  /** Whether a client of the cluster is one of the consumers. */
  public static boolean isConsumer(String clientId) {
    return clientId.contains(CONSUMER);
  }

  private LogClient connect(String id) throws StartException {
    LogClient client = cluster.connect(id, Map.of());
    connected.add(client);
    return client;
  }

  /**
   * Appends to the next partition through the next producer. Thread-safe.
   *
   * @param index the append's position in its load
   */
  public CompletableFuture<Appended> append(long index) {
    long number = turn.getAndIncrement();
    int partition = (int) (number % layout.partitions());
    // Skip one producer after each cycle, so that every producer writes to every partition.
    int producer = (int) ((number + number / cycle) % layout.producers());
    return appendStamped(producer, partition, index, number);
  }

  /** Appends to the first partition through the first producer. */
  CompletableFuture<Appended> appendToFirst(long index) {
    return appendStamped(0, 0, index, turn.getAndIncrement());
  }

  /**
   * Appends a record with a unique stamp, which is a number at the start of its payload. If records
   * were identical, a read-back would not notice that the next record had taken a lost record's
   * offset.
   */
  private CompletableFuture<Appended> appendStamped(
      int producer, int partition, long index, long number) {
    long stamp = receipts.stamp(index, number);
    CompletableFuture<Appended> append = append(producer, partition, stamped(stamp));
    AckTracker acks = tracked;
    return acks == null ? append : acks.track(partition, stamp, append);
  }

  /**
   * Returns the record with this stamp. The array is valid until the calling thread's next call.
   */
  public byte[] stamped(long stamp) {
    return payloads.stamped(stamp);
  }

  /**
   * Records the acknowledgements of subsequent appends in {@code acks}. Pass null to stop
   * recording.
   */
  void track(@Nullable AckTracker acks) {
    tracked = acks;
  }

  /** Returns the first producer's handle on each partition. */
  public List<ReplicatedLog> partitions() {
    return logs.get(0);
  }

  /** Appends the given record, and makes the partition's consumer read it. */
  public CompletableFuture<Appended> append(int producer, int partition, byte[] record) {
    CompletableFuture<Appended> append = logs.get(producer).get(partition).append(record);
    return consumers == null ? append : consumers.expect(partition, append);
  }

  /** The topic's name. */
  public String topic() {
    return partitions().get(0).topic();
  }

  Layout layout() {
    return layout;
  }

  /** Spreads the partition leaders evenly over the nodes, if the topic has several partitions. */
  public void spreadLeaders() throws TrialException, InterruptedException {
    if (layout.partitions() > 1) {
      Topics.spreadLeaders(cluster, first, topic());
    }
  }

  /** Lets {@code listener} stamp newly appended records, and tells it of every receipt. */
  void reportTo(Receipts listener) {
    receipts = listener;
  }

  /** Starts recording the times at which consumers receive newly appended records. */
  void startTiming() {
    latest = latest.next();
    receipts = latest;
  }

  /** Waits for the consumers to catch up, stops timing, and returns the round's receive times. */
  ReceiveTimes stopTiming(Duration patience) throws InterruptedException {
    awaitConsumers(patience);
    receipts = ReceiveTimes.NONE;
    return latest;
  }

  /**
   * Waits up to {@code patience} for the consumers to catch up. A timeout is not an error, because
   * records that were not received show up in the consumers' results.
   */
  void awaitConsumers(Duration patience) throws InterruptedException {
    if (consumers != null) {
      var unused = BoundedWait.until(consumers::isCaughtUp, patience);
    }
  }

  @Override
  public void close() {
    if (consumers != null) {
      consumers.close();
    }
    connected.forEach(LogClient::close);
  }
}
