package io.rvi.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.contract.LogContract;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Checks that the jars expose exactly the listed public types. A public type cannot be withdrawn
 * after a release, so adding one has to be deliberate.
 */
final class PublicTypesTest {
  private static final Path LIST = Path.of("src/test/resources/public-types.txt");

  @Test
  void shouldExposeExactlyTheListedTypes() throws IOException {
    List<String> listed = Files.readAllLines(LIST);
    List<String> exposed =
        ReflectionSupport.streamAllClassesInPackage(
                "io.rvi", type -> isShipped(type) && isVisible(type), PublicTypesTest::isGuarded)
            .map(Class::getName)
            .sorted()
            .toList();

    assertThat(exposed.stream().filter(name -> !listed.contains(name)))
        .as("make these types package-private or internal, or list them in benchmarks/%s", LIST)
        .isEmpty();
    assertThat(listed.stream().filter(name -> !exposed.contains(name)))
        .as("types in benchmarks/%s that are missing or no longer public", LIST)
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "io.rvi.raft.node.Helper, true",
    "io.rvi.raft.internals.Helper, true",
    "io.rvi.reference.internal.BackendJars, true",
    "io.rvi.raft.internal.Helper, false",
    "io.rvi.isr.log.internal.files.Helper, false",
    "io.rvi.reference.ratis.internal.Helper, false"
  })
  void shouldExemptEveryInternalPackageButTheReleasedOne(String name, boolean guarded) {
    assertThat(isGuarded(name)).isEqualTo(guarded);
  }

  /**
   * Whether a type is subject to the compatibility check. {@code .ci/compat} applies the same rule
   * to the released jars.
   */
  private static boolean isGuarded(String name) {
    return name.startsWith("io.rvi.reference.internal.")
        || !(name.contains(".internal.") || name.contains(".jmh_generated."));
  }

  /**
   * Whether a type is shipped to users. A test class is shipped only if it is in the jar that
   * contains the contract test suite.
   */
  private static boolean isShipped(Class<?> type) {
    String location = location(type);
    return location.equals(location(LogContract.class))
        || !(location.endsWith("/test-classes/") || location.endsWith("-tests.jar"));
  }

  private static boolean isVisible(Class<?> type) {
    Class<?> outer = type.getEnclosingClass();
    return (type.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0
        && (outer == null || isVisible(outer));
  }

  private static String location(Class<?> type) {
    return type.getProtectionDomain().getCodeSource().getLocation().getPath();
  }
}
