package io.rvi.bench.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.os.Secrets;
import io.rvi.bench.run.RunConfigReader;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingType;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests that the password of a user-supplied backend is passed to that backend and appears nowhere
 * else.
 */
final class BackendSecretTest {
  @Test
  void shouldGiveTheBackendItsSecretAndListItAsHidden() {
    Setting<String> password = Setting.of("password", SettingType.TEXT, "none", "For the login.");
    Map<String, String> variables = Map.of("RVI_BACKEND", "own", "RVI_OWN_PASSWORD", "hunter2");

    RunConfig config =
        new RunConfigReader(List.of(new StubBackend("own", List.of(password))))
            .read(new ConfigSources(null, variables, List.of()));

    assertThat(config.settingsOf("own").get(password)).isEqualTo("hunter2");
    assertThat(EffectiveSettings.of(config))
        .filteredOn(assignment -> assignment.key().equals("own.password"))
        .extracting(Assignment::text)
        .containsExactly(Secrets.HIDDEN);
  }
}
