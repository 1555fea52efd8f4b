package io.rvi.bench.overlap;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Batch;
import io.rvi.api.Consistency;
import io.rvi.api.ErrorCode;
import io.rvi.api.LogClient;
import io.rvi.api.LogException;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.bench.history.RetentionPolicy;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.trial.CheckedLoad;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * Damages a record on a running leader, and requires the leader to report the damage and give up
 * its leadership.
 */
final class BitFlips {
  /**
   * The number of records by which the load's readers must be ahead of the damaged record. The
   * readers must stay out of the damaged segment, because they treat a storage error as a bug.
   */
  private static final int READER_LEAD = 3 * Layout.SEGMENT_BYTES / Layout.RECORD_BYTES;

  private final Cluster cluster;
  private final LogClient client;
  private final Leaders leaders;
  private final Load load;
  private final Journal journal;
  private final boolean keepsAll;
  private String lastFailure = "";

  BitFlips(Cluster cluster, LogClient client, Leaders leaders, Load load, Journal journal) {
    this.cluster = cluster;
    this.client = client;
    this.leaders = leaders;
    this.load = load;
    this.journal = journal;
    this.keepsAll = CheckedLoad.retention(cluster).map(RetentionPolicy::keepsAll).orElse(true);
  }

  private record Target(long offset, ByteBuffer payload, Segments.Location location, int bit) {}

  /**
   * Injects the bit flip. The cluster must have recovered from earlier faults. The node is left
   * running on its damaged log.
   */
  void inject(Fault.BitFlip flip) throws Exception {
    NodeId node = flip.node();
    Random random = new Random(flip.seed());
    int partition = leaders.partitionLedBy(node);
    ReplicatedLog log = client.open(Layout.TOPIC, partition);
    Path segments = Segments.directory(cluster, node, partition);
    Target target =
        Polls.first(
            "an old record that is stored once in " + segments,
            () -> damage(log, segments, random));
    int bit = target.bit();
    String record = "record " + target.offset() + " of partition " + partition;
    journal.note("flipped bit " + bit + " of " + record + " at " + target.location());
    lastFailure = "";

    // Both waits below also accept a repaired segment, because a slow poll can miss the report and
    // the leader change. Raft replaces the replica within seconds, which clears the node's status
    // and may make the node the leader again.
    Callable<Boolean> replaced =
        () -> !Segments.isFlipped(target.location(), bytes(target.payload()), bit);
    Polls.until(
        node + " to report the damage to " + record,
        () -> provoke(node, log, target) || replaced.call());
    journal.note(node + " reports " + cluster.status(node));
    Polls.until(
        "another leader than " + node + " to serve " + record,
        () ->
            (cluster.leader(Layout.TOPIC, partition).filter(now -> !now.equals(node)).isPresent()
                    || replaced.call())
                && (serves(log, target) || isDeleted(log, target.offset())));
    journal.note(
        isDeleted(log, target.offset())
            ? "retention has deleted " + record
            : "read " + record + " intact after " + node + " handed over");
    // Check progress before the repair. Afterwards, we could not detect a partition that stays
    // unavailable as long as the damaged node runs.
    load.awaitProgress();
  }

  /**
   * Flips a bit of a random old record and returns that record. Returns empty if the chosen record
   * is unsuitable.
   */
  private Optional<Target> damage(ReplicatedLog log, Path segments, Random random)
      throws Exception {
    long old = load.consumed(log.partition()) - READER_LEAD;
    // Skip the oldest records, which retention would delete before the node reads them.
    long first = keepsAll ? 0 : Math.max(0, old - READER_LEAD);
    if (old <= first) {
      return Optional.empty();
    }
    long offset = random.nextLong(first, old);
    Optional<ByteBuffer> payload = read(log, offset);
    if (payload.isEmpty()) {
      return Optional.empty();
    }
    byte[] bytes = bytes(payload.get());
    try {
      Optional<Segments.Location> location = Segments.locate(segments, bytes);
      if (location.isEmpty()) {
        return Optional.empty();
      }
      int bit = random.nextInt(bytes.length * Byte.SIZE);
      Segments.flip(location.get(), bytes, bit);
      return Optional.of(new Target(offset, payload.get(), location.get(), bit));
    } catch (NoSuchFileException e) {
      if (keepsAll) {
        throw e;
      }
      return Optional.empty();
    }
  }

  private boolean isDeleted(ReplicatedLog log, long offset) throws Exception {
    try {
      return !keepsAll && log.startOffset().get(1, TimeUnit.MINUTES) > offset;
    } catch (ExecutionException e) {
      return Requests.succeeded(e.getCause()); // Throws if the failure is unexpected.
    }
  }

  /**
   * Makes the node read the damaged record, and returns whether the node's status names the damaged
   * file. A correct read result proves nothing: it may come from a cache that still has the record,
   * or from a preferred leader that has taken the partition back.
   */
  private boolean provoke(NodeId node, ReplicatedLog log, Target target) throws Exception {
    if (reports(node, target)) {
      return true;
    }
    if (serves(log, target)
        && cluster
            .leader(Layout.TOPIC, log.partition())
            .filter(now -> !now.equals(node))
            .isPresent()
        && !reports(node, target)) {
      leaders.transfer(log.partition(), node);
    }
    return reports(node, target);
  }

  private boolean reports(NodeId node, Target target) {
    return cluster
        .status(node)
        .detail()
        .contains(String.valueOf(target.location().file().getFileName()));
  }

  /** Whether the log returns the record. The read may fail, but must never return wrong bytes. */
  private boolean serves(ReplicatedLog log, Target target) throws Exception {
    Optional<ByteBuffer> served = read(log, target.offset());
    served.ifPresent(
        payload ->
            assertThat(bytes(payload))
                .as("record %d of partition %d", target.offset(), log.partition())
                .isEqualTo(bytes(target.payload())));
    return served.isPresent();
  }

  private Optional<ByteBuffer> read(ReplicatedLog log, long offset) throws Exception {
    try {
      Batch batch = log.read(offset, 1, Consistency.LINEARIZABLE).get(1, TimeUnit.MINUTES);
      assertThat(batch.records()).as("records at offset %d", offset).isNotEmpty();
      assertThat(batch.records().get(0).offset()).isEqualTo(offset);
      return Optional.of(ByteBuffer.wrap(batch.records().get(0).payload()));
    } catch (ExecutionException e) {
      boolean isExplained =
          e.getCause() instanceof LogException typed
              && (typed.code() == ErrorCode.STORAGE
                  || (typed.code() == ErrorCode.OFFSET_OUT_OF_RANGE && !keepsAll));
      if (!isExplained) {
        var unused = Requests.succeeded(e.getCause()); // Throws if unexpected.
      }
      String failure = String.valueOf(e.getCause());
      if (!failure.equals(lastFailure)) {
        journal.note("read of record " + offset + " failed: " + failure);
        lastFailure = failure;
      }
      return Optional.empty();
    }
  }

  private static byte[] bytes(ByteBuffer buffer) {
    byte[] bytes = new byte[buffer.remaining()];
    buffer.duplicate().get(bytes);
    return bytes;
  }
}
