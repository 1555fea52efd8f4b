package io.rvi.bench;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Holds the harness to the table of layers in {@code docs/architecture.md}. */
@AnalyzeClasses(packages = "io.rvi.bench", importOptions = ImportOption.DoNotIncludeTests.class)
final class LayersTest {
  private static final String ROOT = "io.rvi.bench.";

  /** Read on first use, because Maven discovers tests in another working directory. */
  private static final class Table {
    /** The layer of each package or class that the table names, counted from the bottom. */
    static final Map<String, Integer> LAYERS = layers();

    static final int TOP = Collections.max(LAYERS.values());

    /** Classes and methods that count as entry points, whatever their package. */
    static final List<String> FACADES =
        lines("src/test/resources/facades.txt")
            .filter(line -> !line.isBlank() && !line.startsWith("#"))
            .toList();

    private Table() {}
  }

  @ArchTest
  static void codeUsesOnlyItsOwnLayerAndLowerOnes(JavaClasses all) {
    assertThat(
            uses(all)
                .filter(use -> layer(use.origin()) < layer(use.target()))
                .map(Use::description))
        .as("move the code, or list a released entry point in facades.txt")
        .isEmpty();
  }

  @ArchTest
  static void everyFacadeIsReleasedAndPointsUpwards(JavaClasses all) {
    Set<String> needed =
        uses(all)
            .filter(use -> tabled(use.origin()) < layer(use.target()))
            .flatMap(use -> facade(use.origin()).stream())
            .collect(Collectors.toSet());
    assertThat(Table.FACADES)
        .containsExactlyInAnyOrderElementsOf(needed)
        .noneMatch(name -> name.startsWith("internal."));
  }

  @ArchTest
  static void theTableNamesOnlyWhatExists(JavaClasses all) {
    assertThat(Table.LAYERS.keySet())
        .allMatch(name -> all.contain(ROOT + name) || all.containPackage(ROOT + name));
  }

  /** A dependency between classes, or between members such as {@code experiment.Plan.of}. */
  private record Use(String origin, String target, String description) {}

  private static Stream<Use> uses(JavaClasses all) {
    return all.stream()
        .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
        .filter(
            dependency ->
                dependency.getTargetClass().getBaseComponentType().getName().startsWith(ROOT))
        .map(LayersTest::use);
  }

  private static Use use(Dependency dependency) {
    String origin = name(dependency.getOriginClass());
    String target = name(dependency.getTargetClass());
    for (JavaAccess<?> access : dependency.convertTo(JavaAccess.class)) {
      origin += "." + access.getOrigin().getName();
      target += "." + access.getTarget().getName();
    }
    return new Use(origin, target, dependency.getDescription());
  }

  private static String name(JavaClass type) {
    return type.getBaseComponentType().getName().substring(ROOT.length()).replace('$', '.');
  }

  private static int layer(String name) {
    return facade(name).isPresent() ? Table.TOP : tabled(name);
  }

  private static Optional<String> facade(String name) {
    return prefixes(name).filter(Table.FACADES::contains).findFirst();
  }

  private static int tabled(String name) {
    return prefixes(name)
        .map(Table.LAYERS::get)
        .filter(Objects::nonNull)
        .findFirst()
        .orElseThrow(() -> new AssertionError(name + " has no layer in docs/architecture.md"));
  }

  /** The name and then each enclosing one, so that the most specific entry wins. */
  private static Stream<String> prefixes(String name) {
    return Stream.iterate(
        name,
        rest -> !rest.isEmpty(),
        rest -> rest.substring(0, Math.max(0, rest.lastIndexOf('.'))));
  }

  private static Map<String, Integer> layers() {
    List<String> rows =
        lines("../docs/architecture.md")
            .dropWhile(line -> !line.startsWith("| Layer |"))
            .takeWhile(line -> line.startsWith("|"))
            .skip(2)
            .toList();
    Map<String, Integer> layers = new HashMap<>();
    for (int i = 0; i < rows.size(); i++) {
      int layer = rows.size() - 1 - i;
      Pattern.compile("`([^`]+)`")
          .matcher(rows.get(i))
          .results()
          .forEach(name -> layers.put(name.group(1), layer));
    }
    return layers;
  }

  private static Stream<String> lines(String file) {
    try {
      return Files.readAllLines(Path.of(file)).stream();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
