package io.rvi.raft.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.rvi.raft.replica.LogHeap;
import io.rvi.spi.Endpoint;
import io.rvi.spi.SettingException;
import io.rvi.spi.Settings;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.junit.jupiter.api.Test;

final class RatisPropertiesTest {
  private static final Endpoint LISTEN = new Endpoint("127.0.0.1", 9_000);

  @Test
  void shouldNameEachKeyOnce() {
    assertThat(RaftSettings.all()).extracting(setting -> setting.key()).doesNotHaveDuplicates();
  }

  @Test
  void shouldShowTheDerivedDefaultsAsTheyAreForThreeNodes() {
    RaftProperties properties = server(Map.of());

    assertThat(RaftServerConfigKeys.Rpc.timeoutMin(properties).toIntExact(MS))
        .isEqualTo((int) Settings.defaults().get(RaftSettings.TIMEOUT_MIN).toMillis());
    assertThat(RaftServerConfigKeys.Rpc.timeoutMax(properties).toIntExact(MS))
        .isEqualTo((int) Settings.defaults().get(RaftSettings.TIMEOUT_MAX).toMillis());
    assertThat(RaftServerConfigKeys.Log.Appender.bufferByteLimit(properties).getSizeInt())
        .isEqualTo(Settings.defaults().get(RaftSettings.APPENDER_BYTES));
    assertThat(RaftServerConfigKeys.Log.writeBufferSize(properties).getSizeInt())
        .isEqualTo(Settings.defaults().get(RaftSettings.WRITE_BUFFER_BYTES));
    assertThat(properties.get(RaftSettings.APPENDER_RETRY.key()))
        .isEqualTo(Settings.defaults().get(RaftSettings.APPENDER_RETRY));
    assertThat(RatisProperties.attemptTimeout(Settings.defaults()))
        .isEqualTo(Settings.defaults().get(RaftSettings.CLIENT_REQUEST_TIMEOUT));
  }

  @Test
  void shouldGiveASegmentAShareOfTheHeap() {
    long heap = 512L << 20;

    assertThat(segmentMib(heap, Map.of())).isEqualTo(16);
    assertThat(segmentMib(heap >> 6, Map.of())).isEqualTo(1);
    assertThat(segmentMib(heap << 6, Map.of())).isEqualTo(32);
    assertThat(segmentMib(heap, Map.of("raft.server.log.segment.size.max", "64MiB"))).isEqualTo(64);
  }

  @Test
  void shouldKeepTheIndexOfAllOpenSegmentsWithinTheHeapIfThereIsRetention() {
    long heap = 1L << 30;
    int entryBytes = 64; // No entry is smaller.
    Settings retains = Settings.resolve(RaftSettings.all(), Map.of("log.retention.bytes", "1MiB"));

    for (int partitions : new int[] {1, 16, 48, 100, 500}) {
      long entries =
          (long) partitions * RatisProperties.segmentBytes(retains, heap, partitions) / entryBytes;
      assertThat(entries * LogHeap.INDEXED_BYTES).isLessThan(heap / 3);
    }
  }

  private static long segmentMib(long heapBytes, Map<String, String> given) {
    return RatisProperties.segmentBytes(Settings.resolve(RaftSettings.all(), given), heapBytes, 48)
        >> 20;
  }

  @Test
  void shouldMapEachFlushClass() {
    assertThat(RaftServerConfigKeys.Log.unsafeFlushEnabled(server(Map.of("flush", "none"))))
        .isTrue();
    assertThat(RaftServerConfigKeys.Log.unsafeFlushEnabled(server(Map.of("flush", "group"))))
        .isFalse();
    assertThat(RaftServerConfigKeys.Log.forceSyncNum(server(Map.of("flush", "each")))).isEqualTo(1);
  }

  @Test
  void shouldLetANativeKeyOverrideWhatIsDerived() {
    RaftProperties properties =
        server(
            Map.of(
                "raft.server.rpc.timeout.min", "1s",
                "raft.server.rpc.timeout.max", "3s"));

    assertThat(RaftServerConfigKeys.Rpc.timeoutMin(properties).toIntExact(MS)).isEqualTo(1_000);
    assertThat(RaftServerConfigKeys.Rpc.requestTimeout(properties).toIntExact(MS)).isEqualTo(3_000);
  }

  @Test
  void shouldShortenDurationsToWhatRatisCanCount() {
    String forever = Long.MAX_VALUE + "s";
    int longestMs = Math.toIntExact(RatisProperties.DURATION_MAX.toMillis());

    RaftProperties properties =
        server(
            Map.of(
                RaftSettings.TIMEOUT_MIN.key(), "30d",
                RaftSettings.TIMEOUT_MAX.key(), forever,
                RaftSettings.FIRST_TIMEOUT_MAX.key(), forever));

    assertThat(RaftServerConfigKeys.Rpc.timeoutMin(properties).toIntExact(MS)).isEqualTo(longestMs);
    assertThat(RaftServerConfigKeys.Rpc.timeoutMax(properties).toIntExact(MS)).isEqualTo(longestMs);
    assertThat(RaftServerConfigKeys.Rpc.firstElectionTimeoutMax(properties).toIntExact(MS))
        .isEqualTo(longestMs);
  }

  @Test
  void shouldRefuseTimeoutsWithWhichNoElectionCouldSucceed() {
    assertThatExceptionOfType(SettingException.class)
        .isThrownBy(() -> server(Map.of(RaftSettings.FIRST_TIMEOUT_MIN.key(), "5s")))
        .withMessageContainingAll(RaftSettings.FIRST_TIMEOUT_MAX.key(), "set both");
    assertThatExceptionOfType(SettingException.class)
        .isThrownBy(() -> server(Map.of(RaftSettings.REQUEST_TIMEOUT.key(), "0ms")))
        .withMessageContainingAll(RaftSettings.REQUEST_TIMEOUT.key(), "above 0");
  }

  @Test
  void shouldRefuseSettingsThatContradictEachOther() {
    assertThatExceptionOfType(SettingException.class)
        .isThrownBy(() -> server(Map.of("flush", "each", "raft.server.log.force.sync.num", "128")))
        .withMessageContaining("flush=each");
    assertThatExceptionOfType(SettingException.class)
        .isThrownBy(() -> server(Map.of("raft.server.rpc.timeout.min", "5s")))
        .withMessageContaining("raft.server.rpc.timeout.max");
    assertThatExceptionOfType(SettingException.class)
        .isThrownBy(
            () ->
                server(
                    Map.of(
                        "record.bytes.max", "8MiB",
                        "raft.server.log.appender.buffer.byte-limit", "4MiB")))
        .withMessageContaining("record.bytes.max");
  }

  private static final TimeUnit MS = TimeUnit.MILLISECONDS;

  private static RaftProperties server(Map<String, String> given) {
    return RatisProperties.server(Settings.resolve(RaftSettings.all(), given), 3, LISTEN);
  }
}
