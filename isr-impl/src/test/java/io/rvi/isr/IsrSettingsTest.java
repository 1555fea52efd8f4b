package io.rvi.isr;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.rvi.isr.log.Retention;
import io.rvi.isr.node.NodeSettings;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingException;
import io.rvi.spi.Settings;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests how settings combine. */
final class IsrSettingsTest {
  private static Retention retention(Map<String, String> given) {
    List<Setting<?>> known = new ArrayList<>(CommonSettings.all());
    known.addAll(IsrSettings.all());
    return IsrSettings.ofNode(Settings.resolve(known, given), 3).log().retention();
  }

  @Test
  void shouldKeepEverythingUnlessToldOtherwise() {
    assertThat(retention(Map.of())).isEqualTo(Retention.ALL);
  }

  @Test
  void shouldKeepWhatProducersMayRepeatHoweverLittleIsToBeKept() {
    assertThat(retention(Map.of("log.retention.bytes", "64GiB", "request.deadline", "10s")))
        .isEqualTo(new Retention(64L << 30, Long.MAX_VALUE, 20_000));
    assertThat(retention(Map.of("log.retention.ms", "20s", "request.deadline", "10s")))
        .isEqualTo(new Retention(Long.MAX_VALUE, 20_000, 20_000));
    assertThatExceptionOfType(SettingException.class)
        .isThrownBy(
            () -> retention(Map.of("log.retention.ms", "19999ms", "request.deadline", "10s")))
        .withMessageContaining("log.retention.ms")
        .withMessageContaining("20000ms");
  }

  @Test
  void shouldAcceptForeverWhereThereIsNoUpperLimit() {
    Duration forever = ChronoUnit.FOREVER.getDuration();
    Settings given =
        Settings.defaults()
            .with(IsrSettings.RETENTION_MS, forever)
            .with(IsrSettings.RECOVERY_WAIT_MAX, forever)
            .with(IsrSettings.START_TIMEOUT, forever);

    NodeSettings settings = IsrSettings.ofNode(given, 3);

    assertThat(settings.log().retention().ageMsMax()).isEqualTo(Long.MAX_VALUE);
    assertThat(settings.controller().recoveryWaitMs()).isEqualTo(Long.MAX_VALUE);
    assertThat(settings.startTimeout().toSeconds()).isEqualTo(Long.MAX_VALUE);
  }

  @Test
  void shouldPassTheRecoveryWaitToReplicasAndController() {
    NodeSettings settings = ResolvedSettings.of(Map.of("replica.recovery.wait.max", "2min"));

    assertThat(settings.replica().times().recoveryWaitMs()).isEqualTo(120_000);
    assertThat(settings.controller().recoveryWaitMs()).isEqualTo(120_000);
    assertThatExceptionOfType(SettingException.class)
        .isThrownBy(() -> ResolvedSettings.of(Map.of("replica.recovery.wait.max", "0ms")))
        .withMessageContaining("replica.recovery.wait.max");
  }
}
