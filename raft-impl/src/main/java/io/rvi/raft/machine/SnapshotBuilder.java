package io.rvi.raft.machine;

import io.rvi.raft.storage.SegmentFile;
import io.rvi.raft.storage.SegmentScanner;
import io.rvi.raft.storage.Snapshot;
import io.rvi.raft.wire.AppendRequest;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;

/**
 * Derives the next snapshot from the previous one and the segments that are about to be deleted.
 *
 * <p>The running state machine has long since moved past those segments, so this class reads them
 * again. This approach adds no cost to appends, and needs no copy of the producers' deduplication
 * state for each retained segment.
 */
final class SnapshotBuilder {
  /** The maximum number of terms that a snapshot records. Each takes 16 bytes. */
  static final int TERMS_MAX = 1_024;

  private final RecordOrder records = new RecordOrder();
  private final ArrayDeque<TermIndex> termStarts = new ArrayDeque<>();
  private @Nullable LogEntryProto configuration;
  private long nextIndex;

  /** Signals that a segment lacks an entry. Other I/O errors may be temporary. */
  static final class Damage extends IOException {
    Damage(String message) {
      super(message);
    }
  }

  SnapshotBuilder(Optional<Snapshot> previous) {
    if (previous.isPresent()) {
      records.restore(previous.get());
      termStarts.addAll(previous.get().termStarts());
      configuration = previous.get().configuration();
      nextIndex = previous.get().index() + 1;
    }
  }

  /** Applies the next segment, which must be closed. */
  void add(SegmentFile segment) throws IOException {
    SegmentScanner scanner = SegmentScanner.open(segment);
    long last = segment.lastIndex().orElseThrow();
    while (nextIndex <= last) {
      Optional<LogEntryProto> entry = scanner.next();
      if (entry.isEmpty() || entry.get().getIndex() != nextIndex) {
        throw new Damage("log file " + segment.path() + " is damaged at index " + nextIndex);
      }
      add(entry.get());
    }
  }

  /** Applies the next entry. */
  void add(LogEntryProto entry) {
    if (termStarts.isEmpty() || termStarts.getLast().getTerm() != entry.getTerm()) {
      termStarts.addLast(TermIndex.valueOf(entry));
    }
    if (termStarts.size() > TERMS_MAX) {
      termStarts.removeFirst();
    }
    if (entry.hasConfigurationEntry()) {
      configuration = entry;
    }
    AppendRequest.find(entry.getStateMachineLogEntry().getLogData())
        .ifPresent(batch -> records.apply(batch, entry.getTerm(), entry.getIndex()));
    nextIndex = entry.getIndex() + 1;
  }

  Snapshot build() {
    return new Snapshot(
        TermIndex.valueOf(termStarts.getLast().getTerm(), nextIndex - 1),
        records.end(),
        Objects.requireNonNull(configuration, "every log begins with a configuration"),
        List.copyOf(termStarts),
        records.producers(),
        records.forgottenEnd());
  }
}
