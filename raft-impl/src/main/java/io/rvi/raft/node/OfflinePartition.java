package io.rvi.raft.node;

import io.rvi.api.ErrorCode;
import io.rvi.api.RequestFailedException;
import io.rvi.raft.machine.RecordOrder;
import io.rvi.raft.storage.GroupEntry;
import io.rvi.raft.storage.GroupRegistry;
import io.rvi.raft.storage.NodeDirectory;
import io.rvi.raft.storage.RetainedLog;
import io.rvi.raft.storage.SegmentFile;
import io.rvi.raft.storage.SegmentScanner;
import io.rvi.raft.wire.AppendReply;
import io.rvi.raft.wire.AppendRequest;
import io.rvi.spi.OfflineLog;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.jspecify.annotations.Nullable;

/**
 * Reads a partition's log from a stopped node's directory. It deduplicates batches as the state
 * machine does, so a batch that was logged twice appears once.
 */
public final class OfflinePartition implements OfflineLog {
  private final Iterator<SegmentFile> files;
  private final RecordOrder order = new RecordOrder();
  private final ArrayDeque<Entry> read = new ArrayDeque<>();
  private final long startOffset;
  private long nextIndex;
  private @Nullable SegmentFile file;
  private @Nullable SegmentScanner scanner;

  private OfflinePartition(RetainedLog log) {
    this.files = log.segments().iterator();
    log.snapshot().ifPresent(order::restore);
    this.startOffset = order.end();
    this.nextIndex = log.firstIndex();
  }

  /**
   * Opens a partition in a node's data directory.
   *
   * @throws IOException if the directory is unreadable or in use; the message names the directory
   */
  public static OfflinePartition open(Path dataDir, String topic, int partition)
      throws IOException {
    NodeDirectory.requireUnused(dataDir);
    String cluster = NodeDirectory.clusterOf(dataDir);
    GroupEntry wanted = GroupEntry.partition(topic, partition, List.of());
    GroupRegistry registry;
    try {
      registry = GroupRegistry.read(NodeDirectory.registryOf(dataDir));
    } catch (StartException e) {
      throw new IOException(e.getMessage(), e);
    }
    if (!registry.contains(wanted.name())) {
      throw new RequestFailedException(
          ErrorCode.UNKNOWN_PARTITION,
          "directory " + dataDir + " holds no replica of " + wanted.name());
    }
    Path group = NodeDirectory.groupsOf(dataDir).resolve(wanted.id(cluster).getUuid().toString());
    return new OfflinePartition(RetainedLog.read(group));
  }

  @Override
  public long startOffset() {
    return startOffset;
  }

  @Override
  public long highWatermark() {
    // Only the records that retention has deleted are known to be committed. The commit index is
    // not stored in the log, because Ratis's log metadata is disabled.
    return startOffset;
  }

  @Override
  public Optional<Entry> next() throws IOException {
    while (read.isEmpty()) {
      Optional<LogEntryProto> entry = nextEntry();
      if (entry.isEmpty()) {
        return Optional.empty();
      }
      apply(entry.get());
    }
    return Optional.of(read.removeFirst());
  }

  @Override
  public void close() {
    read.clear();
  }

  private Optional<LogEntryProto> nextEntry() throws IOException {
    while (true) {
      SegmentScanner now = scanner;
      Optional<LogEntryProto> entry = now == null ? Optional.empty() : now.next();
      if (entry.isPresent()) {
        nextIndex++;
        return entry;
      }
      if (now != null && endsInDamage(now)) {
        throw new IOException(
            "log file "
                + name(file)
                + " is damaged at byte "
                + now.position()
                + ": "
                + now.complaint());
      }
      if (!files.hasNext()) {
        return Optional.empty();
      }
      file = files.next();
      if (file.firstIndex() != nextIndex) {
        // Stop here, because all later records would get wrong offsets.
        throw new IOException(
            "log file " + name(file) + " is damaged or follows a gap: expected index " + nextIndex);
      }
      scanner = SegmentScanner.open(file);
    }
  }

  private boolean endsInDamage(SegmentScanner ended) {
    return ended.state() == SegmentScanner.State.DAMAGED
        || (ended.state() == SegmentScanner.State.TORN && files.hasNext());
  }

  private static String name(@Nullable SegmentFile file) {
    return file == null ? "of no name" : file.path().toString();
  }

  private void apply(LogEntryProto entry) {
    AppendRequest.find(entry.getStateMachineLogEntry().getLogData())
        .ifPresent(batch -> apply(batch, entry));
  }

  private void apply(AppendRequest batch, LogEntryProto entry) {
    long before = order.end();
    AppendReply reply = order.apply(batch, entry.getTerm(), entry.getIndex());
    if (order.end() == before) {
      return;
    }
    ByteBuffer in = batch.records();
    for (int i = 0; i < batch.count(); i++) {
      byte[] payload = new byte[in.getInt()];
      in.get(payload);
      read.addLast(new Entry(reply.baseOffset() + i, entry.getTerm(), payload));
    }
  }
}
