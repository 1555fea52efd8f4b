package io.rvi.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.raft.ratis.EntryReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.LogEntryHeader;
import org.apache.ratis.server.raftlog.RaftLog;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares a real log of many packed segments with a list of the entries that it was sent. */
@Tag("slow")
final class ReplicaLogTest {
  private static final String SEGMENT = "raft.server.log.segment.size.max";

  private final List<LogEntryProto> expected = new ArrayList<>();
  private long term = 1;
  private int committed;

  @TempDir private Path root;

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void shouldKeepItsEntriesThroughTruncationRetentionAndRestarts(long seed) throws IOException {
    Random random = new Random(seed);
    try (var partition = start(Map.of(SEGMENT, "4KiB"))) {
      for (int round = 1; round <= 30; round++) {
        append(partition, random, 50 + random.nextInt(100));
        assertMatches(partition.log());

        // Every third cut removes a segment exactly. Most others fall inside a closed one.
        var segments = partition.segments();
        long start = segments.get(segments.size() - 2).firstIndex();
        int anywhere = committed + 1 + random.nextInt(expected.size() - committed - 1);
        cut(round % 3 == 0 && start > committed ? (int) start : anywhere);
        append(partition, random, 1);
        assertMatches(partition.log());

        if (round % 10 == 0) {
          partition.restart();
          assertMatches(partition.log());
        }
        if (round % 4 == 0) {
          committed = expected.size() - 1;
          append(partition, random, 1);
          partition.awaitApplied(committed);
          partition.retain(4);
          assertMatches(partition.log());
        }
      }
      assertThat(partition.log().getStartIndex()).isPositive();
    }
  }

  @Test
  void shouldAnswerReadersWhileSegmentsArePackedAndTruncated() throws IOException {
    Random random = new Random(4);
    AtomicBoolean isDone = new AtomicBoolean();
    try (var partition = start(Map.of(SEGMENT, "4KiB"))) {
      RaftLog log = partition.log();
      // Entries up to the commit index never change, even when their segment is cut.
      CompletableFuture<Long> lookups =
          CompletableFuture.supplyAsync(
              () -> {
                long count = 0;
                for (; !isDone.get(); count++) {
                  long index = Math.max(0, log.getLastCommittedIndex() - count % 50);
                  assertThat(log.getTermIndex(index)).returns(index, TermIndex::getIndex);
                }
                return count;
              });
      try {
        for (int round = 0; round < 100; round++) {
          append(partition, random, 60);
          committed = expected.size() - 2 - random.nextInt(50);
          append(partition, random, 1);
          cut(committed + 1);
        }
        append(partition, random, 1);
      } finally {
        isDone.set(true);
      }
      assertThat(lookups.join()).isPositive();
      assertMatches(log);
    }
  }

  @Test
  void shouldNotInternTermsAndIndexes() throws IOException {
    TermIndex earlier = TermIndex.valueOf(1, 0);
    try (var partition = start(Map.of())) {
      assertThat(partition.log().getTermIndex(0))
          .isEqualTo(earlier)
          .hasSameHashCodeAs(earlier)
          .isNotSameAs(TermIndex.valueOf(1, 0));
    }
  }

  /** That thread can deadlock with the close of its log. */
  @Test
  void shouldHaveNoEvictionThread() throws IOException {
    Set<Thread> earlier = Thread.getAllStackTraces().keySet();
    try (var partition = start(Map.of())) {
      assertThat(Thread.getAllStackTraces().keySet())
          .filteredOn(thread -> !earlier.contains(thread))
          .map(Thread::getName)
          .filteredOn(name -> name.startsWith(partition.replica().getMemberId().toString()))
          .isNotEmpty()
          .noneMatch(name -> name.contains("cacheEviction"));
    }
  }

  private ScriptedPartition start(Map<String, String> settings) throws IOException {
    var partition = new ScriptedPartition(root, settings);
    expected.add(partition.log().get(0));
    return partition;
  }

  /** Makes the next append come from a new leader, which lacks the entries from an index on. */
  private void cut(int index) {
    expected.subList(index, expected.size()).clear();
    term++;
  }

  private void append(ScriptedPartition partition, Random random, int count) throws IOException {
    int first = expected.size();
    for (int index = first; index < first + count; index++) {
      expected.add(
          random.nextInt(20) == 0
              ? partition.voters(term, index)
              : partition.batch(term, index, 1 + random.nextInt(3), random.nextInt(40)));
    }
    partition.append(expected.subList(first, expected.size()), committed);
  }

  private void assertMatches(RaftLog log) throws IOException {
    int start = (int) log.getStartIndex();
    List<LogEntryProto> retained = expected.subList(start, expected.size());
    assertThat(log.getEntries(start, Long.MAX_VALUE))
        .containsExactlyElementsOf(retained.stream().map(LogEntryHeader::valueOf).toList());
    assertThat(log.getLastEntryTermIndex())
        .isEqualTo(TermIndex.valueOf(expected.get(expected.size() - 1)));
    assertThat(log.getTermIndex(start - 1)).isNull();
    assertThat(log.getTermIndex(expected.size())).isNull();

    EntryReader reader = new EntryReader(log);
    for (LogEntryProto entry : retained) {
      assertThat(reader.get(entry.getIndex())).isEqualTo(entry);
    }
    for (LogEntryProto entry : retained) {
      assertThat(log.get(entry.getIndex())).isEqualTo(entry);
    }
  }
}
