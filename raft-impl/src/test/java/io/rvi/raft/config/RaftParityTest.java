package io.rvi.raft.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.spi.ParityItem;
import io.rvi.spi.Settings;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class RaftParityTest {
  private static Map<ParityItem, String> stated(String flush) {
    return RaftParity.effective(Settings.resolve(RaftSettings.all(), Map.of("flush", flush)));
  }

  @Test
  void shouldStateTheFsyncThatNobodyWaitsForWhereThereIsOne() {
    Settings stock =
        Settings.resolve(
            RaftSettings.all(), Map.of("flush", "none", "log.background.fsync", "true"));

    assertThat(RaftParity.effective(stock))
        .containsEntry(ParityItem.UNAWAITED_FSYNC, "queued after each write");
    assertThat(stated("none"))
        .containsEntry(ParityItem.UNAWAITED_FSYNC, "left to the system until a segment is full");
    assertThat(stated("group")).doesNotContainKey(ParityItem.UNAWAITED_FSYNC);
  }

  @Test
  void shouldDiscloseTheEagerAppenderOnlyWhileItIsOn() {
    Settings upstream = Settings.defaults().with(RaftSettings.EAGER_APPENDER, false);

    assertThat(stated("group").get(ParityItem.IMPLEMENTATION)).contains("modified", "minimum wait");
    assertThat(RaftParity.effective(upstream).get(ParityItem.IMPLEMENTATION))
        .contains("modified")
        .doesNotContain("minimum wait");
  }
}
