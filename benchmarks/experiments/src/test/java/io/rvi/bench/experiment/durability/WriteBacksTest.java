package io.rvi.bench.experiment.durability;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.history.AppendOutcome;
import io.rvi.bench.history.HistoryEvent;
import io.rvi.bench.history.HistoryWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the timing of power losses, and how many seconds of writes each one discards. */
class WriteBacksTest {
  private static final Duration PERIOD = Duration.ofSeconds(35);

  @TempDir private Path directory;

  @Test
  void shouldAddTheFlushersIntervalToTheExpiry() throws IOException {
    assertThat(WriteBacks.ofKernel(directory)).isEmpty();
    Files.writeString(directory.resolve("dirty_expire_centisecs"), "3000\n");
    Files.writeString(directory.resolve("dirty_writeback_centisecs"), "500\n");
    assertThat(WriteBacks.ofKernel(directory)).contains(PERIOD);

    Files.writeString(directory.resolve("dirty_writeback_centisecs"), "0\n");
    assertThat(WriteBacks.ofKernel(directory)).isEmpty();
  }

  @Test
  void shouldSpreadTrialsEvenlyOverThePeriod() {
    assertThat(WriteBacks.phase(PERIOD, 0, 1)).hasMillis(17_500);
    assertThat(
            IntStream.range(0, 5).mapToObj(trial -> WriteBacks.phase(PERIOD, trial, 5).toMillis()))
        .containsExactly(3_500L, 10_500L, 17_500L, 24_500L, 31_500L);
  }

  @Test
  void shouldSlowDownLargeRecordsSoThatTheyFitOnTheVolume() {
    assertThat(WriteBacks.appendInterval(PERIOD, 1_024)).hasMillis(10);
    assertThat(PERIOD.multipliedBy(2).dividedBy(WriteBacks.appendInterval(PERIOD, 1 << 20)))
        .isEqualTo(256);
  }

  @Test
  void shouldMeasureFromTheFirstLostRecordToTheLast() throws IOException {
    Path history = directory.resolve("history");
    try (HistoryWriter writer =
        new HistoryWriter(history, new HistoryEvent.Begun("t-0", List.of("n1")))) {
      for (int i = 0; i < 4; i++) {
        long sentNs = i * 1_000_000_000L;
        writer.record(
            new HistoryEvent.Append(
                0, i, i, sentNs, sentNs, sentNs + 250_000_000, AppendOutcome.COMMITTED, i));
      }
    }
    Path ledger = directory.resolve("acked.csv");

    Files.writeString(ledger, "sequence,served,on_disk\n0,,true\n1,,false\n2,,false\n3,,true\n");
    assertThat(AckFile.lostSeconds(ledger, history)).isEqualTo(1.25);
    Files.writeString(ledger, "sequence,served,on_disk\n0,true,true\n");
    assertThat(AckFile.lostSeconds(ledger, history)).isZero();
  }
}
