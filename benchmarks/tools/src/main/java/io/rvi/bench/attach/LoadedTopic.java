package io.rvi.bench.attach;

import io.rvi.api.ErrorCode;
import io.rvi.api.NotCommittedException;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.load.Arrivals;
import io.rvi.bench.load.OpenLoopPlan;
import io.rvi.bench.load.RunningLoad;
import io.rvi.bench.plan.Layouts;
import io.rvi.bench.plan.Workload;
import io.rvi.bench.stats.Mark;
import io.rvi.spi.StartException;
import io.rvi.spi.attach.ExistingCluster;
import io.rvi.spi.attach.ExistingCluster.Writer;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** A fresh topic on a target cluster, with its clients. Closing it deletes the topic. */
final class LoadedTopic implements AutoCloseable {
  /**
   * How long a load waits for its last appends. This equals the default delivery timeout of Kafka's
   * producer.
   */
  private static final Duration DEADLINE = Duration.ofMinutes(2);

  private static final Duration SCAN_PATIENCE = Duration.ofSeconds(60);

  final Site site;
  final String name;
  final Ledger ledger;
  final Receivers receivers;

  private final Workload.Layout layout;
  private final UndoJournal.Pending entry;
  private final List<Writer> writers = new ArrayList<>();
  private final AtomicInteger pending = new AtomicInteger();
  private final BitSet overflowed = new BitSet();
  private boolean wasThrottled;
  private boolean wasScanThrottled;

  private LoadedTopic(Site site, String name, UndoJournal.Pending entry) {
    this.site = site;
    this.name = name;
    this.entry = entry;
    this.layout = Layouts.of(site.config.loadSpec());
    this.ledger = new Ledger(layout.partitions(), site.config.recordBytes(), site.config.seed());
    this.receivers = new Receivers(ledger);
  }

  static LoadedTopic create(Site site, UndoJournal journal)
      throws StartException, IOException, InterruptedException {
    // Delete this target's earlier topics first, and give up if that fails, so that topics do not
    // pile up on a cluster that has stopped deleting them.
    for (UndoJournal.Pending earlier : journal.pending(UndoJournal.Kind.TOPIC)) {
      if (earlier.entry().target().equals(Leftovers.label(site))) {
        try {
          site.cluster.delete(earlier.entry().text());
        } catch (StartException e) {
          throw site.failed(e);
        }
        earlier.clear();
      }
    }
    ExistingCluster.Topic wanted = site.nextTopic();
    UndoJournal.Entry entry =
        new UndoJournal.Entry(
            UndoJournal.Kind.TOPIC, site.clusterId(), Leftovers.label(site), wanted.name());
    LoadedTopic topic = new LoadedTopic(site, wanted.name(), journal.add(wanted.name(), entry));
    try {
      return site.ask(() -> topic.open(wanted));
    } catch (StartException | InterruptedException | RuntimeException e) {
      topic.close();
      throw e;
    }
  }

  private LoadedTopic open(ExistingCluster.Topic wanted)
      throws StartException, InterruptedException {
    site.cluster.create(wanted);
    for (int i = 0; i < layout.producers(); i++) {
      writers.add(site.cluster.writer(name));
      // Send each producer's first batch alone. A new leader that rejects the first batch but
      // accepts the second never accepts the first (KAFKA-15591).
      var unused = appendToEach(writers.get(i), ledger.next());
    }
    receivers.start(site.cluster, name, layout);
    return this;
  }

  /**
   * Returns a plan without a limit on the appends in flight, so that no append is dropped. The
   * caller must end the load if a backlog grows.
   */
  static OpenLoopPlan plan(Arrivals arrivals, Duration uncounted, Duration counted) {
    return new OpenLoopPlan(arrivals, uncounted, counted, Integer.MAX_VALUE, DEADLINE);
  }

  /** Starts a load whose first record has the number {@link Ledger#next}. */
  RunningLoad start(OpenLoopPlan plan) throws InterruptedException {
    int first = ledger.next();
    List<Writer> own = List.copyOf(writers);
    return RunningLoad.start(
        plan,
        index -> {
          int number = first + (int) index;
          return append(own.get(number / layout.partitions() % own.size()), number);
        });
  }

  private CompletableFuture<Long> append(Writer writer, int number) {
    pending.incrementAndGet();
    return writer
        .append(ledger.partition(number), ledger.send(number))
        .whenComplete(
            (offset, failure) -> {
              if (failure == null) {
                ledger.acknowledge(number, offset);
              } else if (failure instanceof NotCommittedException refusal
                  && refusal.code() == ErrorCode.OVERLOADED) {
                synchronized (overflowed) {
                  overflowed.set(number);
                }
              }
              pending.decrementAndGet();
            });
  }

  /** Whether the producer's buffer had no room for a record. */
  boolean isOverflowed(int number) {
    synchronized (overflowed) {
      return overflowed.get(number);
    }
  }

  /** Returns the number of appends that have not completed. */
  int pending() {
    return pending.get();
  }

  /** Whether this call or any earlier one found that a quota had throttled the topic's clients. */
  boolean isThrottled() {
    wasThrottled =
        wasThrottled || receivers.isThrottled() || writers.stream().anyMatch(Writer::isThrottled);
    return wasThrottled;
  }

  /**
   * Closes the producers, and drops the records that they have not sent. No load may be started
   * afterwards.
   */
  void stopWriting() {
    writers.forEach(Writer::close);
    writers.clear();
  }

  /**
   * Reads every record back, and stores the result in the site. No load may be started afterwards.
   */
  LoadFinding.Records readBack() throws InterruptedException {
    Map<Integer, Long> scanned = new HashMap<>();
    String obstacle = "reading made no progress for " + SCAN_PATIENCE.toSeconds() + " s";
    try {
      scanned.putAll(scan());
    } catch (StartException e) {
      obstacle = String.valueOf(e.getMessage());
    }
    LoadFinding.Records records =
        ledger.count(scanned, wasScanThrottled ? "a quota throttled the read-back" : obstacle);
    site.records.add(records);
    return records;
  }

  /** Checks that every partition can be written and read. No load may be started afterwards. */
  void checkAccess() throws StartException, InterruptedException {
    try {
      if (scan().size() == layout.partitions()) {
        return;
      }
    } catch (StartException e) {
      // Throttling also makes requests time out. That case is reported below as a quota problem.
      if (!wasScanThrottled || e.kind() != StartException.Kind.SERVICE) {
        throw e;
      }
    }
    throw new StartException(
        StartException.Kind.SERVICE,
        wasScanThrottled
            ? Mark.QUOTA.label()
                + ": the cluster throttled rvi before any load; raise the quotas of its user and"
                + " client.id, or give rvi a user of its own"
            : "some partitions cannot be written or read; check that this machine can reach every"
                + " broker's advertised address",
        null);
  }

  /**
   * Appends a marker record to each partition, and reads the partition up to that record. Reading
   * up to the end offset would not be reliable, because a new leader may report a stale end offset,
   * and the records beyond it would then look lost.
   *
   * @return the start offsets of the partitions whose marker record was reached
   */
  private Map<Integer, Long> scan() throws StartException, InterruptedException {
    stopWriting();
    receivers.close();
    int first = ledger.next();
    List<Integer> marked;
    try (Writer writer = site.cluster.writer(name)) {
      marked = appendToEach(writer, first);
      wasScanThrottled |= marked.size() < layout.partitions() && writer.isThrottled();
    }
    try (ExistingCluster.Reader reader = site.cluster.reader(name, marked)) {
      long progressNs = System.nanoTime();
      while (!marked.stream().allMatch(partition -> ledger.wasFound(first + partition))
          && System.nanoTime() - progressNs < SCAN_PATIENCE.toNanos()) {
        wasScanThrottled |= reader.isThrottled();
        for (byte[] payload : reader.poll()) {
          ledger.identify(payload).ifPresent(ledger::find);
          progressNs = System.nanoTime();
        }
      }
      Map<Integer, Long> starts = new HashMap<>(reader.startOffsets());
      starts.keySet().removeIf(partition -> !ledger.wasFound(first + partition));
      return starts;
    }
  }

  /**
   * Appends one record to each partition, and returns the partitions that acknowledged. Throws if
   * none did.
   */
  private List<Integer> appendToEach(Writer writer, int first)
      throws StartException, InterruptedException {
    List<Integer> partitions = IntStream.range(0, layout.partitions()).boxed().toList();
    List<Integer> marked = new ArrayList<>();
    StartException why =
        new StartException(
            StartException.Kind.SERVICE,
            "no append was acknowledged; check that min.insync.replicas is at most replicas",
            null);
    List<CompletableFuture<Long>> ends =
        partitions.stream().map(partition -> append(writer, first + partition)).toList();
    long endNs = System.nanoTime() + SCAN_PATIENCE.toNanos() / 3;
    for (int partition : partitions) {
      try {
        var unused = ends.get(partition).get(endNs - System.nanoTime(), TimeUnit.NANOSECONDS);
        marked.add(partition);
      } catch (ExecutionException | TimeoutException e) {
        why = reason(e, why);
      }
    }
    if (marked.isEmpty()) {
      throw why;
    }
    return marked;
  }

  /** Returns the cluster's own reason for a failed append, or {@code otherwise} if it gave none. */
  static StartException reason(Throwable failure, StartException otherwise) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof StartException given) {
        return given;
      }
    }
    return otherwise;
  }

  /** Deletes the topic, or throws an exception that says why it cannot be deleted. */
  void delete() throws StartException, IOException, InterruptedException {
    stopWriting();
    receivers.close();
    site.cluster.delete(name);
    entry.clear();
  }

  /**
   * Tries to delete the topic. If that fails, the topic stays in the journal, and the journal's
   * owner tries again later.
   */
  @Override
  public void close() {
    try {
      delete();
    } catch (StartException | IOException e) {
      // The journal still lists the topic.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
