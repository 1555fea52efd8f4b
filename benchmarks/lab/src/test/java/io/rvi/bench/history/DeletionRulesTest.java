package io.rvi.bench.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.history.Violation.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the checker on histories of logs whose retention has deleted records. The checker assumes
 * that each record here takes up to 2,000 bytes on disk: 1,000 each for it and one resend.
 */
final class DeletionRulesTest {
  private static final long MINUTE_NS = 60_000_000_000L;
  private static final long END_NS = 4 * MINUTE_NS;

  /**
   * A size limit of two records. The checker counts the newest deleted record towards the limit
   * too, so it accepts a log that keeps only one.
   */
  private static final RetentionPolicy SMALL = new RetentionPolicy(4_000, 0, 0);

  @TempDir Path directory = Path.of("");

  /**
   * Returns a history of four records, which are four, three, two and one minutes old when the
   * history ends.
   */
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
    RetentionPolicy policy = new RetentionPolicy(bytes, ageMs, 0);

    Verdict verdict = four().retained("reader", policy, END_NS, 2, "a2 a3").judge(directory);

    assertThat(verdict.status()).isEqualTo(Verdict.Status.SAFE);
    assertThat(verdict.remarks()).singleElement().asString().contains("deleted 2 acknowledged");
  }

  @ParameterizedTest
  @CsvSource({"0, 0, 3", "1000000, 0, 3", "6000, 0, 1", "0, 600000, 3", "0, 200000, 2"})
  void shouldCountWhatHadToBeKeptAsLost(long bytes, long ageMs, long lost) throws IOException {
    RetentionPolicy policy = new RetentionPolicy(bytes, ageMs, 0);

    Verdict verdict = four().retained("reader", policy, END_NS, 3, "a3").judge(directory);

    assertThat(verdict.violations()).isEqualTo(Map.of(Kind.LOST, lost, Kind.HOLE, 1L));
  }

  @ParameterizedTest
  @CsvSource({"180000, 0", "182000, 1", "242000, 2"})
  void shouldExemptYoungRecordsFromTheSizeLimit(long ageMsMin, long lost) throws IOException {
    RetentionPolicy policy = new RetentionPolicy(1, 0, ageMsMin);

    Verdict verdict = four().retained("reader", policy, END_NS, 2, "a2 a3").judge(directory);

    assertThat(verdict.lost()).isEqualTo(lost);
  }

  @Test
  void shouldCountOnlyAppendsThatCanHaveTakenSpace() throws IOException {
    RetentionPolicy policy = new RetentionPolicy(8_000, 0, 0);
    Map<Kind, Long> tooMuch = Map.of(Kind.HOLE, 1L);

    assertThat(onDisk(four().unknown("b0", END_NS - 2, END_NS - 1), policy)).isEmpty();
    assertThat(onDisk(four().denied("b0", END_NS - 2, END_NS - 1), policy)).isEqualTo(tooMuch);
    assertThat(onDisk(four().unknown("b0", END_NS + 1, END_NS + 2), policy)).isEqualTo(tooMuch);
  }

  @Test
  void shouldAllowForTheResendsOfASlowAppend() throws IOException {
    RetentionPolicy policy = new RetentionPolicy(100_000, 0, 0);
    long sentNs = END_NS - 1_000_000_000;

    assertThat(onDisk(four().unknown("b0", sentNs, END_NS), policy)).isEmpty();
    assertThat(onDisk(four().unknown("b0", sentNs, sentNs + 1), policy)).containsKey(Kind.HOLE);
  }

  private Map<Kind, Long> onDisk(Story story, RetentionPolicy policy) throws IOException {
    return story.retained("n1", policy, END_NS, 2, "a2 a3").judge(directory).violations();
  }

  /**
   * Returns a history in which the deleted offsets 1 and 2 were never observed. It includes two
   * refused appends, because the checker would otherwise reject the offsets as too high for the
   * number of appends.
   */
  private static Story withUnseenOffsets() {
    return new Story()
        .acked("a0", 10, 11, 0)
        .acked("a1", 20, 30, 3)
        .acked("a2", 40, 41, 4)
        .denied("d0", 1, 2)
        .denied("d1", 1, 2)
        .retained("reader", new RetentionPolicy(1, 0, 0), END_NS, 4, "a2");
  }

  @Test
  void shouldFindADuplicateThatWasDeletedUnseen() throws IOException {
    Verdict verdict = withUnseenOffsets().unknown("b0", 12, 13).judge(directory);

    assertThat(verdict.violations()).isEqualTo(Map.of(Kind.HOLE, 1L));
    assertThat(verdict.examples().get(0).text()).contains("deleted offset 2", "twice");
  }

  @Test
  void shouldAcceptUnseenOffsetsThatUnknownAppendsExplain() throws IOException {
    Story story = withUnseenOffsets().unknown("b0", 1, 2).unknown("b1", 29, HistoryEvent.NEVER_NS);

    assertThat(story.judge(directory).status()).isEqualTo(Verdict.Status.SAFE);
  }

  @Test
  void shouldNotExplainAnOffsetByAnAppendThatCannotBeThere() throws IOException {
    Story sentTooLate = withUnseenOffsets().unknown("b0", 12, 13).unknown("c0", 31, 32);
    Story seenElsewhere = withUnseenOffsets().unknown("b0", 12, 13).read(0, 14, 15, 2, 1, "b0");
    Story overtaken =
        withUnseenOffsets().unknown("b0", 12, 13).unknown("b1", 12, 13).acked("b2", 14, 15, 1);

    for (Story story : List.of(sentTooLate, seenElsewhere, overtaken)) {
      assertThat(story.judge(directory).violations()).isEqualTo(Map.of(Kind.HOLE, 1L));
    }
  }

  @Test
  void shouldNotAccountForOffsetsInAHistoryThatWasCutShort() throws IOException {
    Story story = withUnseenOffsets();
    // Pad the history, so that truncating the file cuts it after the scan.
    for (long i = 0; i < 1_000; i++) {
      story.readFailed(0, i * i, i * i * i);
    }
    assertThat(story.judge(directory).violations()).containsEntry(Kind.HOLE, 2L);
    Path file;
    try (Stream<Path> files = Files.list(directory)) {
      file = files.findFirst().orElseThrow();
    }
    byte[] whole = Files.readAllBytes(file);
    Files.write(file, Arrays.copyOf(whole, whole.length - 100));

    Verdict verdict = Checker.check(file);

    assertThat(verdict.violations()).isEmpty();
    assertThat(verdict.remarks()).anyMatch(remark -> remark.contains("retention deleted"));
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
