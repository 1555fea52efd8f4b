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

  /**
   * The implementation's description must name the transport before its colon, because only the
   * text before the colon appears at the top of a report.
   */
  @Test
  void shouldNameItsTransport() {
    Settings settings = Settings.resolve(RaftSettings.all(), Map.of("raft.transport", "tcp"));

    assertThat(RaftParity.effective(settings).get(ParityItem.IMPLEMENTATION))
        .contains("on framed TCP:");
    assertThat(RaftParity.effective(settings)).isEqualTo(RaftParity.effective(Settings.defaults()));
  }
}
