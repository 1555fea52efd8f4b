package io.rvi.bench.cli;

import static io.rvi.bench.cli.Typed.rvi;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.config.ConfigSources;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.run.RunConfigReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that a leading {@code ~/} in a path is expanded even where a shell would not expand it.
 */
final class HomeDirectoryTest {
  @TempDir private Path home;

  @ParameterizedTest
  @ValueSource(strings = {"config --config=~/a.yaml", "plan -c ~/a.yaml", "predict ~/a.yaml"})
  void shouldFindAFile(String command) throws IOException {
    Files.writeString(home.resolve("a.yaml"), "replicas: 3");

    Typed outcome = rvi(environment(), command.split(" ", -1));

    assertThat(outcome.code()).as(outcome.err()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"etcd", "mysql"})
  void shouldExpandABackendsOwnPath(String backend) {
    List<String> keys = List.of("backend=" + backend, backend + ".executable=~/bin/server");

    RunConfig config =
        new RunConfigReader(Lab.backends()).read(new ConfigSources(null, environment(), keys));

    assertThat(config.settingsOf(backend).given())
        .containsEntry("executable", home + "/bin/server");
  }

  @Test
  void shouldLookForARecordedDelayAtHome() {
    String faults = "faults=[{fault: slow-link, at: 1s, for: 1s, delay: recorded(~/a.hlog)}]";

    assertThat(rvi(environment(), "plan", "-P", faults).err())
        .contains("no histogram log " + home.resolve("a.hlog"));
  }

  private Map<String, String> environment() {
    return Map.of("HOME", home.toString());
  }
}
