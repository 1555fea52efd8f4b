package io.rvi.bench.overlap;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Consistency;
import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.bench.history.Checker;
import io.rvi.bench.history.HistoryClock;
import io.rvi.bench.history.HistoryEvent;
import io.rvi.bench.history.HistoryWriter;
import io.rvi.bench.history.LogScan;
import io.rvi.bench.history.RecordedProducer;
import io.rvi.bench.history.RecordedReader;
import io.rvi.bench.history.RetentionPolicy;
import io.rvi.bench.history.Verdict;
import io.rvi.bench.lab.Cluster;
import io.rvi.spi.OfflineLog;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * The producers and linearizable readers of one partition, and the history of their operations,
 * which is checked at the end.
 */
final class PartitionLoad implements AutoCloseable {
  private static final int READ_BYTES = 64 << 10;

  private final int partition;
  private final Path file;
  private final HistoryWriter history;
  private final LogScan scan;
  private final List<Client> producers = new ArrayList<>();
  private final List<Client> readers = new ArrayList<>();
  private final List<AtomicLong> positions = new ArrayList<>();
  private final Set<Long> acknowledged = new HashSet<>();
  private final Set<Long> reused = new TreeSet<>();
  private final Client probe;
  private final Client largeProbe;

  /** Creates the partition's clients. No fault may cut the links of the {@code probing} client. */
  PartitionLoad(
      int partition,
      Path directory,
      Optional<RetentionPolicy> retention,
      List<LogClient> producing,
      List<LogClient> reading,
      LogClient probing)
      throws IOException {
    String name = Layout.TOPIC + "-" + partition;
    this.partition = partition;
    this.file = directory.resolve(name + ".history");
    // The history lists no replicas, because the final ones are not known yet. The Replication
    // class compares their disks instead.
    this.history = new HistoryWriter(file, new HistoryEvent.Begun(name, List.of()));
    List<Integer> sizes =
        new ArrayList<>(Collections.nCopies(producing.size() + 1, Layout.RECORD_BYTES));
    sizes.add(Layout.LARGE_RECORD_BYTES);
    this.scan = new LogScan(history, HistoryClock::nowNs, retention, sizes);
    boolean keepsAll = retention.map(RetentionPolicy::keepsAll).orElse(true);
    // Create the producer of large probes first. Each producer declares its record size to the
    // history, and only records of the size declared last are stored compactly.
    this.largeProbe = producer(probing, producing.size() + 1, Layout.LARGE_RECORD_BYTES, name);
    this.probe = producer(probing, producing.size(), Layout.RECORD_BYTES, name);
    for (LogClient client : producing) {
      producers.add(producer(client, producers.size(), Layout.RECORD_BYTES, name));
    }
    for (LogClient client : reading) {
      RecordedReader reader =
          new RecordedReader(
              client.open(Layout.TOPIC, partition), readers.size(), history, HistoryClock::nowNs);
      AtomicLong next = new AtomicLong();
      positions.add(next);
      readers.add(
          new Client(
              "reader " + readers.size() + " of " + name,
              () ->
                  keepsAll
                      ? reader
                          .read(next.get(), READ_BYTES, Consistency.LINEARIZABLE)
                          .thenAccept(batch -> next.set(batch.nextOffset()))
                      : reader
                          .follow(next.get(), READ_BYTES, Consistency.LINEARIZABLE)
                          .thenAccept(next::set)));
    }
  }

  private Client producer(LogClient client, int id, int recordBytes, String name) {
    RecordedProducer producer =
        new RecordedProducer(
            client.open(Layout.TOPIC, partition), id, recordBytes, history, HistoryClock::nowNs);
    return new Client(
        "producer " + id + " of " + name,
        () -> producer.append(HistoryClock.nowNs()).thenAccept(ack -> acknowledge(ack.offset())));
  }

  private synchronized void acknowledge(long offset) {
    if (!acknowledged.add(offset)) {
      reused.add(offset);
    }
  }

  synchronized void requireNoReusedOffset() {
    assertThat(reused)
        .withFailMessage(
            "partition %d lost acknowledged records, and gave out their offsets again: %s",
            partition, reused)
        .isEmpty();
  }

  /**
   * Whether an append sent at {@code sinceNs} or later was acknowledged. If not, this sends a probe
   * append, because the regular producers may be cut off. At most one probe of each size is in
   * flight.
   */
  boolean probe(long sinceNs, boolean large) {
    Client own = large ? largeProbe : probe;
    // Check this first, so that a probe that succeeds during this call is not followed by another.
    boolean wasIdle = own.isIdle();
    if (own.hasSucceededSince(sinceNs)
        || (!large && producers.stream().anyMatch(client -> client.hasSucceededSince(sinceNs)))) {
      return true;
    }
    if (wasIdle) {
      own.send();
    }
    return false;
  }

  List<Client> probes() {
    return List.of(probe, largeProbe);
  }

  /**
   * Sends two appends from each producer, so that requests are pipelined, and one read from each
   * idle reader.
   */
  void tick() {
    producers.forEach(Client::send);
    producers.forEach(Client::send);
    readers.stream().filter(Client::isIdle).forEach(Client::send);
  }

  /** Returns the lowest position of any reader. No record below it will be requested again. */
  long consumed() {
    return positions.stream().mapToLong(AtomicLong::get).min().orElseThrow();
  }

  List<Client> clients() {
    return Stream.concat(producers.stream(), readers.stream()).toList();
  }

  /**
   * Reads the log through a client and adds it to the history. The producers and readers must be
   * idle.
   */
  void scanServed(LogClient scanner) throws InterruptedException {
    String problem =
        scan.live(
            scanner.open(Layout.TOPIC, partition),
            "scanner",
            Consistency.LINEARIZABLE,
            Duration.ofMinutes(1));
    assertThat(problem).as("final scan of partition %d", partition).isEmpty();
  }

  /** Adds a replica's stored log to the history, so that the checker can verify its deletions. */
  void scanDisk(Cluster cluster, NodeId node) throws IOException {
    try (OfflineLog log =
        cluster.backend().readOffline(cluster.dataDir(node), Layout.TOPIC, partition)) {
      assertThat(scan.offline(node.toString(), log))
          .as("scan of partition %d on %s", partition, node)
          .isEmpty();
    }
  }

  Verdict check() throws IOException {
    history.close();
    return Checker.check(file);
  }

  @Override
  public void close() throws IOException {
    history.close();
  }
}
