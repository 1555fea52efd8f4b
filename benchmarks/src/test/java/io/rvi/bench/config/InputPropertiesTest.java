package io.rvi.bench.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.lab.Lab;
import io.rvi.bench.run.PlanDraft;
import io.rvi.bench.run.RunConfigReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that a file with any content is either planned or rejected with a {@link ConfigException}.
 */
@Tag("slow")
final class InputPropertiesTest {
  private static final List<String> EXTREMES =
      List.of("''", "0", "-1", "1us", "2147483647", "2562047h", "999999999999999h", "1e99", "[[]]");

  private final RunConfigReader reader = new RunConfigReader(Lab.backends());

  @TempDir private Path temp;

  @Test
  @Tag("thorough")
  void shouldSurviveExtremeValuesOfEveryKey() throws IOException {
    List<String> crashes = new ArrayList<>();
    for (Assignment key : reader.read(new ConfigSources(null, Map.of(), List.of())).assignments()) {
      for (String value : EXTREMES) {
        crash(key.key() + ": " + value).ifPresent(crashes::add);
      }
    }

    assertThat(crashes).isEmpty();
  }

  @Test
  void shouldSurviveTypingErrors() throws IOException {
    String example =
        Files.readString(Path.of("src/main/resources/examples/faults.yaml"))
            .replaceAll("#.*\n", "");
    List<String> slips =
        new ArrayList<>(List.of("", "&a ", "*a", "<<: ", "\n---\n", "99999999999"));
    "[]{}:,-?!%|>'\"\\#\t\n\r\0 .=é".chars().forEach(c -> slips.add(Character.toString(c)));
    Random random = new Random(20_270_102);
    for (int i = 0; i < 1_000; i++) {
      StringBuilder text = new StringBuilder(example);
      for (int edits = random.nextInt(3); edits >= 0; edits--) {
        int at = random.nextInt(text.length());
        text.replace(at, at + random.nextInt(3), slips.get(random.nextInt(slips.size())));
      }

      assertThat(crash(text.toString())).isEmpty();
    }
  }

  private Optional<String> crash(String yaml) throws IOException {
    Path file = Files.writeString(temp.resolve("run.yaml"), yaml);
    try {
      PlanDraft.plan(reader.read(new ConfigSources(file, Map.of(), List.of())));
    } catch (ConfigException e) {
      assertThat(e.problems()).as(yaml).isNotEmpty().noneMatch(line -> line.contains("java."));
    } catch (RuntimeException e) {
      return Optional.of(yaml + ": " + e);
    }
    return Optional.empty();
  }
}
