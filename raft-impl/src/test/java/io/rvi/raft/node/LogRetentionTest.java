package io.rvi.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.common.RetentionLimits;
import io.rvi.raft.storage.SegmentFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests which segments retention deletes from a log of four segments, each with 100 bytes and ten
 * entries.
 */
final class LogRetentionTest {
  private static final List<LogRetention.Segment> LOG =
      List.of(segment(10, 400), segment(20, 300), segment(30, 200), segment(40, 100));

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          the rest has exactly the size | 200 | 999 |   0 | 10 | 49 | 2
          the rest would be too small   | 201 | 999 |   0 | 10 | 49 | 1
          the newest always stays       |   1 |   1 |   0 | 10 | 49 | 3
          older than the age            | 999 | 299 |   0 | 10 | 49 | 2
          producers may still retry     |   1 | 999 | 300 | 10 | 49 | 1
          not committed to its end      |   1 |   1 |   0 | 10 | 28 | 1
          nothing is committed          |   1 |   1 |   0 | 10 |  9 | 0
          the first was not listed      |   1 |   1 |   0 |  0 | 49 | 0
          """)
  void shouldDeleteTheOldestCommittedSegments(
      String name, long bytes, long age, long ageMin, long first, long applied, int deleted) {
    assertThat(LogRetention.expired(new RetentionLimits(bytes, age, ageMin), LOG, first, applied))
        .as(name)
        .isEqualTo(LOG.stream().limit(deleted).map(LogRetention.Segment::file).toList());
  }

  private static LogRetention.Segment segment(long first, long ageMs) {
    SegmentFile file = new SegmentFile(Path.of("log_" + first), first, Optional.of(first + 9));
    return new LogRetention.Segment(file, 100, ageMs);
  }
}
