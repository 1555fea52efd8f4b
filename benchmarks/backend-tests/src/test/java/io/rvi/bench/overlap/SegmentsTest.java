package io.rvi.bench.overlap;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that a bit flip either hits the only stored copy of an old record or changes nothing. */
final class SegmentsTest {
  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({"0009.log, 0010.log", "log_9-9, log_10-12"})
  void shouldFlipOnlyARecordThatAnOldSegmentHoldsOnce(String old, String newest)
      throws IOException {
    Path file = Files.writeString(directory.resolve(old), "twice once twice");
    Files.writeString(directory.resolve(newest), "recent");
    Files.writeString(directory.resolve("0009.index"), "once");

    assertThat(Segments.locate(directory, "twice".getBytes(UTF_8))).isEmpty();
    assertThat(Segments.locate(directory, "recent".getBytes(UTF_8))).isEmpty();
    byte[] payload = "once".getBytes(UTF_8);
    Segments.flip(Segments.locate(directory, payload).orElseThrow(), payload, 13);

    assertThat(file).hasContent("twice oNce twice");
  }

  @Test
  void shouldFailIfTheFlipMissesTheRecord() throws IOException {
    Path file = Files.writeString(directory.resolve("0000.log"), "header record");

    assertThatThrownBy(
            () -> Segments.flip(new Segments.Location(file, 0), "record".getBytes(UTF_8), 0))
        .hasMessageContaining("with its bit flipped back");
  }
}
