package io.rvi.reference.kafka.adapter;

import io.rvi.api.ErrorCode;
import io.rvi.api.RequestFailedException;
import io.rvi.spi.OfflineLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Iterator;
import java.util.Optional;
import java.util.Queue;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** Reads the segments of a stopped broker with Kafka's own classes, and changes no file. */
final class StoredPartition implements OfflineLog {
  private static final String SUFFIX = ".log";

  private final Queue<Path> unopened = new ArrayDeque<>();
  private final Queue<Entry> entries = new ArrayDeque<>();
  private final long startOffset;
  private @Nullable FileRecords segment;
  private Iterator<? extends RecordBatch> batches = Collections.emptyIterator();

  /** The file position after the last intact batch read from the open segment. */
  private long position;

  StoredPartition(Path dataDir, String topic, int partition) throws IOException {
    Path directory = dataDir.resolve(topic + "-" + partition);
    if (!Files.isDirectory(directory)) {
      throw new RequestFailedException(
          ErrorCode.UNKNOWN_PARTITION, dataDir + " holds no replica of " + topic + "-" + partition);
    }
    try (Stream<Path> files = Files.list(directory)) {
      files
          .filter(file -> name(file).matches("\\d{20}\\" + SUFFIX))
          .sorted()
          .forEach(unopened::add);
    }
    Path first = unopened.peek();
    startOffset = first == null ? 0 : Long.parseLong(name(first).replace(SUFFIX, ""));
  }

  private static String name(Path file) {
    return String.valueOf(file.getFileName());
  }

  @Override
  public long startOffset() {
    return startOffset;
  }

  /**
   * Always returns 0, because Kafka's high watermark checkpoint cannot be trusted. Kafka fsyncs the
   * checkpoint but not the log, so after a power loss the checkpoint can lie beyond the log end.
   * Records that are later written at those offsets are not necessarily committed.
   */
  @Override
  public long highWatermark() {
    return 0;
  }

  @Override
  public Optional<Entry> next() throws IOException {
    while (entries.isEmpty()) {
      if (!readBatch() && !openNextSegment()) {
        return Optional.empty();
      }
    }
    return Optional.of(entries.remove());
  }

  /**
   * Reads the next batch into {@code entries}. Returns false if the segment has no more intact
   * batches.
   */
  private boolean readBatch() throws IOException {
    try {
      if (!batches.hasNext()) {
        return false;
      }
      RecordBatch batch = batches.next();
      if (!batch.isValid()) {
        if (batches.hasNext()) {
          throw damage("a batch has a wrong checksum", null);
        }
        return false;
      }
      for (Record record : batch) {
        entries.add(
            new Entry(
                record.offset(), batch.partitionLeaderEpoch(), Utils.toArray(record.value())));
      }
      position += batch.sizeInBytes();
      return true;
    } catch (CorruptRecordException noHeader) {
      // An invalid header marks the end of the log, as in Kafka's own recovery. Preallocated space
      // also reads as an invalid header.
      batches = Collections.emptyIterator();
      return false;
    } catch (KafkaException e) {
      throw damage(String.valueOf(e.getMessage()), e);
    }
  }

  private boolean openNextSegment() throws IOException {
    if (unopened.isEmpty()) {
      return false;
    }
    if (segment != null && position < segment.sizeInBytes()) {
      throw damage("no batch is readable, although another segment follows", null);
    }
    close();
    FileRecords opened = FileRecords.open(unopened.remove().toFile(), false);
    segment = opened;
    batches = opened.batches().iterator();
    position = 0;
    return true;
  }

  private IOException damage(String what, @Nullable Exception cause) {
    return new IOException(
        (segment == null ? "" : segment.file()) + " at byte " + position + ": " + what, cause);
  }

  @Override
  public void close() throws IOException {
    if (segment != null) {
      // Close only the channel, because FileRecords.close would sync and trim the file.
      segment.channel().close();
    }
  }
}
