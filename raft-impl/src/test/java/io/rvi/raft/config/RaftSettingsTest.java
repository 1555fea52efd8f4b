package io.rvi.raft.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The values of Ratis keys must be parsed as Ratis itself parses them. */
final class RaftSettingsTest {
  @ParameterizedTest
  @ValueSource(strings = {"32MB", "1KB", "1 kb", "1k", "8m", "1G", "4096", "512b", "0"})
  void shouldReadSizesAsRatisDoes(String text) {
    assertThat(RaftSettings.SEGMENT_BYTES.parse(text))
        .isEqualTo(SizeInBytes.valueOf(text).getSizeInt());
  }

  @Test
  void shouldReadEveryTimeUnitOfRatis() {
    for (TimeDuration.Abbreviation unit : TimeDuration.Abbreviation.values()) {
      for (String symbol : unit.getSymbols()) {
        String text = "3_000" + symbol;

        assertThat(RaftSettings.TIMEOUT_MIN.parse(text))
            .hasNanos(TimeDuration.valueOf(text, TimeUnit.SECONDS).toLong(TimeUnit.NANOSECONDS));
      }
    }
  }
}
