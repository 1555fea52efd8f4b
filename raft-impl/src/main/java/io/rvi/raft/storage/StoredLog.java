package io.rvi.raft.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;

/**
 * Reads the latest state of a group that is not open. A read stops at the first damage in a file
 * and does not report it. Use {@link LogDamage} to find damage.
 *
 * @param home the group's directory
 */
public record StoredLog(Path home) {
  /**
   * Returns the last entry, or empty if there is none. If retention has deleted that entry, the
   * result has only its term and index.
   */
  public Optional<LogEntryProto> lastEntry() throws IOException {
    return lastEntryUpTo(Long.MAX_VALUE);
  }

  /** The last entry whose index is at most the given one; empty if there is none. */
  public Optional<LogEntryProto> lastEntryUpTo(long index) throws IOException {
    RetainedLog log = RetainedLog.read(home);
    return last(log, entry -> entry.getIndex() <= index)
        .or(
            () ->
                log.snapshot()
                    .map(snapshot -> snapshot.entryAt(Math.min(index, snapshot.index())))
                    .map(StoredLog::withoutContent));
  }

  private static LogEntryProto withoutContent(TermIndex entry) {
    return LogEntryProto.newBuilder().setTerm(entry.getTerm()).setIndex(entry.getIndex()).build();
  }

  /**
   * The newest configuration in the log. May read all segments of the last term, because the search
   * runs backwards and each term begins with a configuration entry.
   */
  public Optional<RaftConfigurationProto> lastConfiguration() throws IOException {
    RetainedLog log = RetainedLog.read(home);
    return last(log, LogEntryProto::hasConfigurationEntry)
        .or(() -> log.snapshot().map(Snapshot::configuration))
        .map(LogEntryProto::getConfigurationEntry);
  }

  /**
   * Returns the configuration that Ratis applied last. It is cheap to read, but may lag behind the
   * log. Ratis keeps it in a file that is only a copy of a log entry, and a full disk can leave
   * that file incomplete. In that case this method reads the log instead, as Ratis does.
   */
  public Optional<RaftConfigurationProto> appliedConfiguration() throws IOException {
    Path file = home.resolve("current").resolve("raft-meta.conf");
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    try {
      LogEntryProto copy = LogEntryProto.parseFrom(Files.readAllBytes(file));
      return copy.hasConfigurationEntry()
          ? Optional.of(copy.getConfigurationEntry())
          : lastConfiguration();
    } catch (InvalidProtocolBufferException incomplete) {
      return lastConfiguration();
    }
  }

  private static Optional<LogEntryProto> last(RetainedLog log, Predicate<LogEntryProto> wanted)
      throws IOException {
    List<SegmentFile> files = log.segments();
    Optional<LogEntryProto> last = Optional.empty();
    for (int i = files.size() - 1; i >= 0 && last.isEmpty(); i--) {
      SegmentScanner scanner = SegmentScanner.open(files.get(i));
      for (Optional<LogEntryProto> e = scanner.next(); e.isPresent(); e = scanner.next()) {
        last = wanted.test(e.get()) ? e : last;
      }
    }
    return last;
  }
}
