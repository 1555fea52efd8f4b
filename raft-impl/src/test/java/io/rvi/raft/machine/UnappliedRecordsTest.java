package io.rvi.raft.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.raft.wire.AppendRequest;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests {@link UnappliedRecords} with an in-memory log that records which entries are read. */
final class UnappliedRecordsTest {
  private final List<LogEntryProto> entries = new ArrayList<>();
  private final List<Long> reads = new ArrayList<>();
  private final RaftLog log =
      (RaftLog)
          Proxy.newProxyInstance(
              RaftLog.class.getClassLoader(),
              new Class<?>[] {RaftLog.class},
              (proxy, method, arguments) -> answer(method.getName(), (Long) arguments[0]));

  private final UnappliedRecords unapplied = new UnappliedRecords();

  private @Nullable Object answer(String method, long index) {
    LogEntryProto entry = index < entries.size() ? entries.get((int) index) : null;
    if (method.equals("get")) {
      reads.add(index);
      return entry;
    }
    assertThat(method).isEqualTo("getTermIndex");
    return entry == null ? null : TermIndex.valueOf(entry);
  }

  /** Appends an entry with the given number of records, or an empty entry for 0. */
  private void add(long term, int records) {
    ByteString content =
        records == 0
            ? ByteString.EMPTY
            : AppendRequest.encode(
                new UUID(0, 1), 0, 0, 0, Collections.nCopies(records, new byte[] {1}));
    entries.add(
        LogEntryProto.newBuilder()
            .setTerm(term)
            .setIndex(entries.size())
            .setStateMachineLogEntry(StateMachineLogEntryProto.newBuilder().setLogData(content))
            .build());
  }

  @Test
  void shouldCountTheRecordsBehindTheAppliedEntry() {
    add(1, 5);
    add(1, 0);
    add(1, 2);
    add(1, 3);

    assertThat(unapplied.count(log, -1, 3)).isEqualTo(10);
    assertThat(unapplied.count(log, 0, 2)).isEqualTo(2);
    assertThat(unapplied.count(log, 3, 3)).isZero();
  }

  @Test
  void shouldReadOnlyTheEntriesByWhichTwoCountsDiffer() {
    for (int i = 0; i < 100; i++) {
      add(1, 1);
    }
    assertThat(unapplied.count(log, -1, 97)).isEqualTo(98);
    reads.clear();

    assertThat(unapplied.count(log, 1, 99)).isEqualTo(98);
    assertThat(reads).containsExactly(0L, 1L, 98L, 99L);
  }

  @Test
  void shouldCountAnewWhenTheEntriesCountedWereReplaced() {
    add(1, 1);
    add(1, 7);
    add(1, 7);
    assertThat(unapplied.count(log, 0, 2)).isEqualTo(14);
    entries.subList(1, 3).clear();
    add(2, 1);
    add(2, 1);

    assertThat(unapplied.count(log, 0, 2)).isEqualTo(2);
  }

  @Test
  void shouldLeaveOutWhatFollowsAnEntryThatIsGone() {
    add(1, 1);
    add(1, 4);
    assertThat(unapplied.count(log, 0, 5)).isEqualTo(4);
    add(1, 2);

    assertThat(unapplied.count(log, 0, 5)).isEqualTo(6);
  }
}
