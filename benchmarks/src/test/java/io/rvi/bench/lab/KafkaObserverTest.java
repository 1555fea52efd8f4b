package io.rvi.bench.lab;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.api.NodeId;
import io.rvi.contract.FreePorts;
import io.rvi.spi.ClientSpec;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.LogBackend;
import io.rvi.spi.SettingException;
import io.rvi.spi.Settings;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** These tests start no broker, because a client can be created without its cluster. */
final class KafkaObserverTest {
  private final LogBackend kafka = Lab.backend("kafka");
  private final Settings shortDeadline =
      Settings.resolve(kafka.settings(), Map.of("producer.request.timeout.ms", "30000"))
          .with(CommonSettings.REQUEST_DEADLINE, Timeouts.OBSERVER_WAIT);

  @Test
  void shouldConnectWithADeadlineBelowTheRunsRequestTimeout() {
    ClientSpec spec =
        new ClientSpec("c", "observer", Map.of(new NodeId(1), FreePorts.next()), shortDeadline);

    assertThatCode(() -> kafka.connect(spec).close()).doesNotThrowAnyException();
  }

  @Test
  void shouldRefuseTheSameSettingsForAWholeRun() {
    assertThatThrownBy(() -> kafka.derivedSettings(shortDeadline, 3))
        .isInstanceOf(SettingException.class)
        .hasMessageStartingWith("setting producer.request.timeout.ms:");
  }
}
