package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that every preset still plans what it planned in each release, so that its result ids stay
 * the same.
 */
final class ReleasedPlansTest {
  private static final Set<String> PLANNED = PlannedWork.all();

  static List<Path> releases() throws IOException {
    try (Stream<Path> directories = Files.list(Path.of("../.ci/released"))) {
      return directories.filter(Files::isDirectory).sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("releases")
  void shouldPlanEverythingThatAReleasePlanned(Path release) throws IOException {
    List<String> released = Files.readAllLines(release.resolve("plans.txt"));

    assertThat(released).isNotEmpty();
    assertThat(released.stream().filter(line -> !PLANNED.contains(line)).toList())
        .as("planned by %s but not by this build", release.getFileName())
        .isEmpty();
  }
}
