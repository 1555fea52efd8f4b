package io.rvi.bench.suites;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.properties.HasAnnotations;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks the tests of all modules against the suites that {@code .ci/run} runs. */
@Tag("slow")
final class SuitesTest {
  private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
  private static final Path CONTRACT =
      ROOT.resolve("common-api/target/test-classes/io/rvi/contract");

  /** The POM's {@code tests.timeout}. */
  private static final int TIMEOUT_MINUTES = 15;

  private static final Set<DeclaredCase> CASES = new LinkedHashSet<>();
  private static final Set<String> DECLARED = new LinkedHashSet<>();
  private static final List<Suite> SUITES = new ArrayList<>();
  private static final List<String> HASTY = new ArrayList<>();

  @BeforeAll
  static void readSuitesAndTests() throws Exception {
    SUITES.addAll(Suite.all(ROOT));
    List<Path> compiled;
    try (Stream<Path> poms = Files.find(ROOT, 3, (path, unused) -> path.endsWith("pom.xml"))) {
      compiled =
          poms.filter(pom -> Files.isDirectory(pom.resolveSibling("src/test/java")))
              .map(pom -> pom.resolveSibling("target/test-classes"))
              .toList();
    }
    assertThat(compiled).as("the compiled tests of every module").allMatch(Files::isDirectory);
    // Modules are read separately, because two of them may have classes of the same name.
    for (Path module : compiled) {
      for (JavaClass type : read(module)) {
        DeclaredCase.runBy(type).forEach(CASES::add);
        DeclaredCase.declaredBy(type).forEach(DECLARED::add);
        if (Stream.<HasAnnotations<?>>concat(Stream.of(type), type.getMethods().stream())
            .flatMap(one -> one.tryGetAnnotationOfType(Timeout.class).stream())
            .anyMatch(own -> own.unit().toMinutes(own.value()) < TIMEOUT_MINUTES)) {
          HASTY.add(type.getName());
        }
      }
    }
  }

  /** Reads a module's classes, and the contract suite, whose nested parts they may inherit. */
  private static JavaClasses read(Path module) {
    return ArchConfiguration.withThreadLocalScope(
        configuration -> {
          // By default, ArchUnit would also read every class that the tests use.
          configuration.setProperty(
              "import.dependencyResolutionProcess.maxIterationsForAccessesToTypes", "0");
          return new ClassFileImporter().importPaths(module, CONTRACT);
        });
  }

  @Test
  void shouldPutEveryTestIntoExactlyOneSuite() {
    assertThat(CASES.stream().filter(test -> suitesOf(test.tags()).size() != 1))
        .as("change the tags of these tests, or .ci/suites")
        .isEmpty();
  }

  @Test
  void shouldHaveAClassThatRunsEachTest() {
    Set<String> run = CASES.stream().map(DeclaredCase::name).collect(Collectors.toSet());

    assertThat(DECLARED.stream().filter(test -> !run.contains(test)))
        .as("these tests are disabled, or no concrete class has them")
        .isEmpty();
  }

  @Test
  void shouldNameEveryTestClassSoThatSurefireFindsIt() {
    assertThat(CASES.stream().map(DeclaredCase::owner).distinct())
        .as("make these top-level classes whose names end in Test")
        .filteredOn(name -> !name.endsWith("Test") || name.contains("$"))
        .isEmpty();
  }

  @Test
  void shouldGiveNoTestLessTimeThanTheBuildDoes() {
    assertThat(HASTY).as("a busy machine can exceed their @Timeout; remove it").isEmpty();
  }

  @Test
  void shouldHaveTestsInEverySuite() {
    assertThat(SUITES)
        .allMatch(suite -> CASES.stream().anyMatch(test -> suite.selects(test.tags())));
  }

  @Test
  void shouldHaveAPartOfTheScriptForEverySuite() throws IOException {
    String script = Files.readString(ROOT.resolve(".ci/run"));

    for (Suite suite : SUITES) {
      String name = suite.name();
      if (!name.equals(Suite.VERIFY)) {
        assertThat(script)
            .containsPattern(
                "part_%s\\(\\) \\{[^}]*(cluster_tests|run_suite|run_tests) %1$s\\s"
                    .formatted(name));
      }
      if (!name.equals(Suite.VERIFY) && !name.equals("nightly")) {
        assertThat(script).containsPattern("all\\) set --.* " + name + " ");
      }
    }
  }

  @Test
  void shouldFindInheritedAndNestedTestsWithAllTheirTags() {
    assertThat(suitesOfClass("IsrContractTest")).containsOnly(Suite.VERIFY, "gate");
    assertThat(suitesOfClass("RaftContractTest")).containsOnly(Suite.VERIFY, "gate");
    assertThat(suitesOfClass("ArchitectureTest")).containsExactly("gate");
    assertThat(suitesOfClass("ReplicaLogTest")).containsExactly("gate");
    assertThat(suitesOfClass("RaftFaultsTest")).containsExactly("faults");
    assertThat(suitesOfClass("RefusedLoadTest")).containsOnly("gate", "thorough", "harness");
    assertThat(suitesOfClass("ProcessesKafkaContractTest")).containsOnly("reference", "nightly");
    assertThat(suitesOfClass("PackageOrderTest")).containsExactly(Suite.VERIFY);
  }

  private List<String> suitesOfClass(String simpleName) {
    return CASES.stream()
        .filter(test -> test.owner().endsWith("." + simpleName))
        .flatMap(test -> suitesOf(test.tags()).stream())
        .distinct()
        .toList();
  }

  private List<String> suitesOf(Set<String> tags) {
    return SUITES.stream().filter(suite -> suite.selects(tags)).map(Suite::name).toList();
  }
}
