package io.rvi.bench.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.spi.CommonSettings;
import io.rvi.spi.LogBackend;
import io.rvi.spi.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Keeps the backends' pages consistent with their code. */
@NullMarked
final class BackendPagesTest {
  private static final Path DOCS = Path.of("../docs/internals");

  @ParameterizedTest
  @CsvSource({
    "isr, isr-protocol.md",
    "raft, raft.md",
    "kafka, ../guide/backends.md",
    "mysql, ../guide/backends.md",
    "etcd, ../guide/backends.md",
    "zookeeper, ../guide/backends.md"
  })
  void shouldListEachSettingWithItsDefaultAndDescription(String name, String page)
      throws IOException {
    List<String> lines = Files.readAllLines(DOCS.resolve(page));
    List<Setting<?>> settings =
        ServiceLoader.load(LogBackend.class).stream()
            .map(ServiceLoader.Provider::get)
            .filter(backend -> backend.name().equals(name))
            .flatMap(backend -> backend.settings().stream())
            .filter(setting -> !CommonSettings.all().contains(setting) && !setting.isPassThrough())
            .toList();

    assertThat(settings).isNotEmpty();
    for (Setting<?> setting : settings) {
      String start = "| `" + setting.key() + "` | " + setting.defaultText() + " |";
      assertThat(lines.stream().filter(line -> line.startsWith(start)))
          .as("row %s of %s", start, page)
          .singleElement()
          .asString()
          .contains(setting.meaning());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"R", "G"})
  void shouldDefineEachRuleAndInvariantThatTheCodeCites(String prefix) throws IOException {
    Pattern id = Pattern.compile("\\b" + prefix + "\\d{1,2}\\b");
    Set<String> cited = new TreeSet<>();
    try (Stream<Path> files = Files.walk(Path.of("../isr-impl/src"))) {
      for (Path file : files.filter(path -> path.toString().endsWith(".java")).toList()) {
        id.matcher(Files.readString(file)).results().map(MatchResult::group).forEach(cited::add);
      }
    }

    String text = Files.readString(Path.of("../isr-impl/README.md"));
    assertThat(cited).isNotEmpty().allMatch(each -> text.contains("\n| " + each + " | "));
  }
}
