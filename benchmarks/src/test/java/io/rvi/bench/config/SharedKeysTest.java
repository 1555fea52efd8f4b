package io.rvi.bench.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.bench.cli.jmh.JmhParameters;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.run.RunConfigReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a key without a backend prefix applies to every backend that has the key. */
final class SharedKeysTest {
  private static final String BYTES = "log.retention.bytes";

  private final List<String> notes = new ArrayList<>();

  @TempDir Path temp;

  @Test
  void shouldGiveRetentionToBothBackends() throws IOException {
    RunConfig config = read("log.retention.bytes: 64MiB\nlog.retention.hours: 2");

    for (String backend : List.of("isr", "raft")) {
      assertThat(config.settingsOf(backend).given())
          .containsEntry(BYTES, "64MiB")
          .containsEntry("log.retention.ms", "2h");
    }
    assertThat(notes).isEmpty();
  }

  @Test
  void shouldPreferABackendsOwnKeyUnlessItsSourceIsWeaker() throws IOException {
    String file = "isr.log.retention.bytes: 1GiB\nlog.retention.bytes: 2GiB";

    assertThat(read(file).settingsOf("isr").given()).containsEntry(BYTES, "1GiB");
    assertThat(notes).isEmpty();
    assertThat(read(file, BYTES + "=3GiB").settingsOf("isr").given()).containsEntry(BYTES, "3GiB");
    assertThat(notes)
        .anyMatch(note -> note.contains("isr." + BYTES) && note.contains("overridden"));
  }

  @Test
  void shouldSayIfNoSelectedBackendHasTheKey() throws IOException {
    read("backend: memory\ntopology: embedded\nlog.retention.bytes: 1GiB");

    assertThat(notes).singleElement().asString().contains(BYTES, "no selected backend");
  }

  @Test
  void shouldReportABadValueOnce() {
    assertThatThrownBy(() -> read("log.retention.bytes: lots"))
        .isInstanceOfSatisfying(
            ConfigException.class,
            e -> assertThat(e.problems()).singleElement().asString().contains(BYTES, "lots"));
  }

  @Test
  void shouldReachTheBackendsThatJmhIsGiven() throws IOException {
    JmhParameters parameters =
        new JmhParameters(
            Lab.backends(),
            sources("backend: raft\nlog.retention.bytes: 1GiB"),
            name -> name.equals("backend") ? List.of("isr", "memory") : List.of(),
            new JmhRequest(List.of(), Set.of(), /* sharesKeys= */ false));

    assertThat(parameters.values().get("settings")).containsExactly("isr:" + BYTES + "=1GiB");
    assertThat(parameters.warnings())
        .filteredOn(warning -> warning.contains(BYTES))
        .singleElement()
        .asString()
        .startsWith(BYTES + " does not reach memory");
  }

  private RunConfig read(String yaml, String... properties) throws IOException {
    ConfigSources sources = sources(yaml, properties);
    return new RunConfigReader(Lab.backends()).read(sources, sources.readFile(), notes::add);
  }

  private ConfigSources sources(String yaml, String... properties) throws IOException {
    Path file = Files.writeString(temp.resolve("mine.yaml"), yaml);
    return new ConfigSources(file, Map.of(), List.of(properties));
  }
}
