package io.rvi.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.rvi.spi.LogBackend;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingException;
import io.rvi.spi.SettingType;
import io.rvi.spi.Settings;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How a backend reads its settings. No test starts a node. */
@Tag("settings")
abstract class SettingsContract extends ContractPart {
  private static final int NODES = 3;

  private static final List<Duration> EXTREMES =
      List.of(
          Duration.ofSeconds(Long.MIN_VALUE),
          Duration.ofMillis(-1),
          Duration.ZERO,
          Duration.ofNanos(1_000),
          Duration.ofMillis(Integer.MAX_VALUE + 1L),
          Duration.ofNanos(Long.MAX_VALUE),
          Duration.ofMillis(Long.MAX_VALUE),
          ChronoUnit.FOREVER.getDuration());

  @Test
  void shouldAcceptAnyDurationOrRefuseItAsABadSetting() {
    for (Setting<?> setting : clusters().backend().settings()) {
      if (setting.type().parse(setting.defaultText()) instanceof Duration) {
        for (Duration value : EXTREMES) {
          String text = SettingType.DURATION.writer().apply(value);

          Throwable failure = catchThrowable(() -> derive(Map.of(setting.key(), text)));

          if (failure != null) {
            assertThat(failure).as(setting.key() + "=" + text).isInstanceOf(SettingException.class);
          }
        }
      }
    }
  }

  private void derive(Map<String, String> given) {
    LogBackend backend = clusters().backend();
    Settings settings = Settings.resolve(backend.settings(), given);
    backend.effective(settings, NODES);
    backend.derivedSettings(settings, NODES);
    backend.meanFailureDetection(settings, NODES);
  }
}
