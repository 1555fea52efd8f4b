package io.rvi.reference.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.spi.Endpoint;
import io.rvi.spi.ParityItem;
import io.rvi.spi.SettingException;
import io.rvi.spi.Settings;
import io.rvi.spi.StartException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the Ratis keys that the backend sets, and the settings that it refuses. */
final class RatisBackendTest {
  private static final Endpoint OWN = new Endpoint("127.0.0.2", 7001);

  private static Settings settings(Map<String, String> given) {
    return Settings.resolve(new RatisBackend().settings(), given);
  }

  private static Map<String, String> keys(Map<String, String> given) throws StartException {
    return RatisBackend.keys(settings(given), 3, OWN, Path.of("/data"));
  }

  @Test
  void shouldSetOnlyTheAddressTheDirectoryAndTheElectionTimeoutsByDefault() throws Exception {
    assertThat(keys(Map.of()))
        .isEqualTo(
            Map.of(
                "raft.grpc.server.host", "127.0.0.2",
                "raft.grpc.server.port", "7001",
                "raft.server.storage.dir", "/data",
                "raft.server.rpc.timeout.min", "306ms",
                "raft.server.rpc.timeout.max", "612ms"));
  }

  @Test
  void shouldFollowTheFlushClassAndTheWindowWithKeysThatTheManualLists() throws Exception {
    Map<String, String> keys = keys(Map.of("flush", "each", "replicationWindow", "2"));

    assertThat(keys)
        .containsEntry("raft.server.log.force.sync.num", "1")
        .containsEntry("raft.grpc.server.leader.outstanding.appends.max", "2");
    assertThat(Files.readString(Path.of("../README.md")))
        .contains(keys.keySet().stream().map(key -> "`" + key + "`").toList());
  }

  @Test
  void shouldPassOnRatisKeysAndStateThem() throws Exception {
    Map<String, String> given =
        Map.of(
            "raft.server.log.log-metadata.enabled",
            "false",
            "raft.grpc.flow.control.window",
            "2MB");

    assertThat(keys(given)).containsAllEntriesOf(given);
    assertThat(new RatisBackend().effective(settings(given)).get(ParityItem.IMPLEMENTATION))
        .contains("overridden by raft.server.log.log-metadata.enabled=false");
  }

  @ParameterizedTest
  @CsvSource({
    "raft.server.log.log-metadata.enable, false, is not a key",
    "raft.server.log.log-metadata.enabled, no, true or false",
    "raft.server.log.segment.size.max, 4MiB, cannot read",
    "raft.server.log.appender.wait-time.min, soon, cannot read",
    "raft.server.log.unsafe-flush.enabled, true, guarantees",
    "raft.server.rpc.timeout.min, 1s, failureDetection",
    "raft.server.log.force.sync.num, 8, flush=each",
    "raft.grpc.server.port, 1, rvi assigns"
  })
  void shouldRefuseAKeyThatWouldBeIgnoredOrMislead(String key, String value, String reason) {
    Settings settings = settings(Map.of(key, value, "flush", "each"));

    assertThatThrownBy(() -> new RatisBackend().derivedSettings(settings, 3))
        .isInstanceOf(SettingException.class)
        .hasMessageContainingAll(key, reason);
  }

  @Test
  void shouldRefuseToStartWithoutFsync() {
    assertThatThrownBy(() -> keys(Map.of("flush", "none")))
        .isInstanceOf(StartException.class)
        .hasMessageContaining("group or each");
  }

  @Test
  void shouldRefuseADirectoryThatRatisWouldReadAsAList() {
    assertThatThrownBy(() -> RatisBackend.keys(settings(Map.of()), 3, OWN, Path.of("/a,b")))
        .isInstanceOf(StartException.class)
        .hasMessageContaining("/a,b");
  }

  @ParameterizedTest
  @ValueSource(strings = {"record.bytes.max", "batchBytes"})
  void shouldRefuseEntriesThatRatisCannotHold(String key) {
    assertThatThrownBy(() -> new RatisBackend().effective(settings(Map.of(key, "4MiB"))))
        .isInstanceOf(SettingException.class)
        .hasMessageContaining(key)
        .hasMessageContaining("3MiB");
  }
}
