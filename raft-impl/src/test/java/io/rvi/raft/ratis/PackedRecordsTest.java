package io.rvi.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.rvi.raft.ScriptedPartition;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.LongStream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the packed index of a segment with Ratis's own. */
final class PackedRecordsTest {
  private static final Members RATIS = Members.get();

  @Test
  void shouldOverrideEveryMethodThatRatisCalls() throws ClassNotFoundException {
    Class<?> holder = Class.forName(LogSegment.class.getName() + "$Records");
    List<String> called =
        new ClassFileImporter()
            .importClass(holder).getMethodCallsFromSelf().stream()
                .filter(call -> call.getTargetOwner().isAssignableTo(Map.class))
                .map(call -> call.getName())
                .toList();

    assertThat(Arrays.stream(PackedRecords.class.getDeclaredMethods()).map(Method::getName))
        .containsAll(called);
    assertThat(called).contains("get", "pollLastEntry");
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  void shouldAgreeWithRatisOwnMap(long seed) {
    Random random = new Random(seed);
    long first = random.nextLong(1L << 40);
    int size = 1 + random.nextInt(100);
    var plain = new ConcurrentSkipListMap<Long, Object>();
    ConcurrentNavigableMap<Long, Object> grown = PackedRecords.of(plain);
    long position = 8;
    for (long index = first; index < first + size; index++) {
      Object record = RATIS.newRecord.create(position, entry(seed, index, random.nextInt(4)));
      plain.put(index, record);
      grown.put(index, record);
      position += 1 + random.nextInt(1 << 24);
    }

    Object repeated = Objects.requireNonNull(plain.get(first));
    // A segment is packed either when it is loaded, or while it is open and again when it closes.
    ConcurrentNavigableMap<Long, Object> packed = PackedRecords.of(seed % 2 == 0 ? plain : grown);
    assertThatIllegalStateException().isThrownBy(() -> packed.put(first, repeated));

    assertThat(packed.getClass()).isEqualTo(PackedRecords.class);
    for (int step = 0; step <= size; step++) {
      assertThat(packed.size()).isEqualTo(plain.size());
      assertThat(view(packed.firstEntry())).isEqualTo(view(plain.firstEntry()));
      assertThat(view(packed.lastEntry())).isEqualTo(view(plain.lastEntry()));
      for (long index = first - 2; index < first + size + 2; index++) {
        assertThat(view(packed.get(index))).isEqualTo(view(plain.get(index)));
      }
      assertThat(view(packed.get(first + (1L << 32)))).isEmpty();
      if (random.nextInt(2 * size) == 0) {
        plain.clear();
        packed.clear();
      } else {
        assertThat(view(packed.pollLastEntry())).isEqualTo(view(plain.pollLastEntry()));
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"2, 100", "1, 2147483648"})
  void shouldLeaveAnIndexThatItCannotRepresent(long lastTerm, long lastPosition) {
    var plain = new ConcurrentSkipListMap<Long, Object>();
    plain.put(0L, RATIS.newRecord.create(8L, entry(1, 0, 0)));
    plain.put(1L, RATIS.newRecord.create(lastPosition, entry(lastTerm, 1, 0)));

    assertThat(PackedRecords.of(plain)).isSameAs(plain);
  }

  @Test
  @Tag("slow")
  void shouldPackSegmentsThatAreOpenOrWereRolledTruncatedOrLoaded(@TempDir Path root)
      throws IOException {
    try (var partition = new ScriptedPartition(root, Map.of())) {
      partition.append(List.of(partition.batch(2, 1, 1, 5), partition.batch(2, 2, 1, 5)), 0);
      partition.append(List.of(partition.batch(3, 2, 1, 5)), 0);
      assertPacked(partition);

      partition.restart();
      assertPacked(partition);
    }
  }

  private static void assertPacked(ScriptedPartition partition) {
    assertThat(LongStream.rangeClosed(0, 2).mapToObj(index -> Segment.at(partition.log(), index)))
        .doesNotHaveDuplicates()
        .allMatch(one -> one.records() instanceof PackedRecords);
  }

  private static LogEntryProto entry(long term, long index, int kind) {
    var entry = LogEntryProto.newBuilder().setTerm(term).setIndex(index);
    switch (kind) {
      case 0 -> entry.getStateMachineLogEntryBuilder().setCallId(index);
      case 1 -> entry.getConfigurationEntryBuilder().addPeersBuilder().setAddress("n1");
      case 2 -> entry.getMetadataEntryBuilder().setCommitIndex(index);
      default -> {}
    }
    return entry.build();
  }

  /** Returns the content of a record or a map entry, because a record has no {@code equals}. */
  private static List<Object> view(@Nullable Object found) {
    if (found instanceof Map.Entry<?, ?> entry) {
      return List.of(entry.getKey(), view(entry.getValue()));
    }
    return found == null
        ? List.of()
        : List.of(RATIS.recordPosition.get(found), RATIS.recordHeader.get(found));
  }
}
