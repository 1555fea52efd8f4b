package io.rvi.raft.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.rvi.spi.SettingException;
import io.rvi.spi.Settings;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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

  @ParameterizedTest
  @CsvSource({
    "raft.transport, grpc, backend=ratis",
    "raft.grpc.message.size.max, 64MiB, backend=ratis",
    "raft.grpc.server.leader.outstanding.appends.max, 8, replicationWindow",
    "raft.grpc.server.heartbeat.channel, true, backend=ratis",
    "raft.grpc.flow.control.window, 1MiB, backend=ratis",
    "raft.server.log.appender.wait-time.min, 1ms, backend=ratis",
    "appender.eager, true, backend=ratis",
    "appender.shared, true, backend=ratis"
  })
  void shouldNameTheRemedyForASettingOfGrpc(String key, String value, String remedy) {
    assertThatExceptionOfType(SettingException.class)
        .isThrownBy(() -> Settings.resolve(RaftSettings.all(), Map.of(key, value)))
        .withMessageContainingAll(key, "no longer runs on gRPC", remedy);
  }
}
