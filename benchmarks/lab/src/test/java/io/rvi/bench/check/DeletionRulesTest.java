package io.rvi.bench.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.check.Violation.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Histories of logs that have deleted records. Each record may take 2,000 bytes on disk. */
final class DeletionRulesTest {
  private static final long MINUTE_NS = 60_000_000_000L;
  private static final long END_NS = 4 * MINUTE_NS;

  /** Keeps two records, or three with the one that was in flight when the last was deleted. */
  private static final RetentionPolicy SMALL = new RetentionPolicy(4_000, 0);

  @TempDir Path directory = Path.of("");

  /** Four records, which are four, three, two and one minutes old at the end. */
  private static Story four() {
    Story story = new Story();
    for (int i = 0; i < 4; i++) {
      story.acked("a" + i, i * MINUTE_NS, i * MINUTE_NS + 1, i);
    }
    return story;
  }

  @ParameterizedTest
  @CsvSource({"4000, 0", "0, 170000", "1000000, 170000", "4000, 600000"})
  void shouldAcceptWhatEitherLimitAllowsAndSaySo(long bytes, long ageMs) throws IOException {
    RetentionPolicy policy = new RetentionPolicy(bytes, ageMs);

    Verdict verdict = four().retained("reader", policy, END_NS, 2, "a2 a3").judge(directory);

    assertThat(verdict.status()).isEqualTo(Verdict.Status.SAFE);
    assertThat(verdict.remarks()).singleElement().asString().contains("deleted 2 acknowledged");
  }

  @ParameterizedTest
  @CsvSource({"0, 0, 3", "1000000, 0, 3", "6000, 0, 1", "0, 600000, 3", "0, 200000, 2"})
  void shouldCountWhatHadToBeKeptAsLost(long bytes, long ageMs, long lost) throws IOException {
    RetentionPolicy policy = new RetentionPolicy(bytes, ageMs);

    Verdict verdict = four().retained("reader", policy, END_NS, 3, "a3").judge(directory);

    assertThat(verdict.violations()).isEqualTo(Map.of(Kind.LOST, lost, Kind.HOLE, 1L));
  }

  @Test
  void shouldRejectOneReplicaThatDeletesTooMuch() throws IOException {
    Verdict verdict =
        four().live("a0 a1 a2 a3").retained("n2", SMALL, END_NS, 4, "").judge(directory);

    assertThat(verdict.violations()).isEqualTo(Map.of(Kind.HOLE, 1L));
    assertThat(verdict.examples().get(0).text()).contains("the disk of n2 starts at offset 4");
  }

  @ParameterizedTest
  @CsvSource({"a2@2 a3@3, 1", "a1 a3@3, 1", "a1 a2, 0"})
  void shouldFindALossAfterTheStart(String records, long holes) throws IOException {
    Verdict verdict = four().retained("reader", SMALL, END_NS, 1, records).judge(directory);

    assertThat(verdict.lost()).isOne();
    assertThat(verdict.violations().getOrDefault(Kind.HOLE, 0L)).isEqualTo(holes);
  }

  @Test
  void shouldFindALossWhoseOffsetWasReusedAndThenDeleted() throws IOException {
    Story story = four().acked("b0", 2, 3, 0).retained("reader", SMALL, END_NS, 2, "a2 a3");

    assertThat(story.judge(directory).lost()).isOne();
  }

  @ParameterizedTest
  @CsvSource({"a2 a3, 0", "a2, 1"})
  void shouldTellDeletedFromLostOnDisksAlone(String records, long lost) throws IOException {
    Story story =
        four()
            .retained("n1", SMALL, END_NS, 2, records)
            .retained("n2", SMALL, END_NS, 1, "a1")
            .disk("n3", 0, "");

    assertThat(story.judge(directory).lost()).isEqualTo(lost);
  }
}
