package io.rvi.bench;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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

/**
 * Checks that each module respects the layers in {@code benchmarks/README.md}. Maven enforces the
 * dependencies between modules.
 */
@AnalyzeClasses(packages = "io.rvi.bench", importOptions = Sources.MainCode.class)
final class LayersTest {
  private static final String ROOT = "io.rvi.bench.";

  /**
   * Classes and methods in low packages that know every experiment. They count as entry points, so
   * the layers between cannot call them.
   */
  private static final List<String> ENTRY_POINTS =
      List.of(
          "config.ConfigLayers",
          "config.PresetValues",
          "config.RunKeys.all",
          "config.UnusedKeys",
          "config.WorkloadLoader",
          "experiment.Plan.circumstances",
          "experiment.Plan.withCalibration");

  /**
   * The README's table of layers. It is read on first use, because Maven discovers tests in another
   * working directory.
   */
  private static final class Table {
    /** The rows of the table, starting with the bottom row. */
    static final List<String> ROWS = rows();

    /** Maps each package or class in the table to the index of its row. */
    static final Map<String, Integer> LAYERS = layers(ROWS);

    static final int TOP = ROWS.size() - 1;

    private Table() {}
  }

  @ArchTest
  static void codeUsesOnlyItsOwnLayerAndLowerOnes(JavaClasses all) {
    assertThat(
            uses(all)
                .filter(use -> layer(use.origin()) < layer(use.target()))
                .map(Use::description))
        .as("move the code to a layer that may use its target")
        .isEmpty();
  }

  @ArchTest
  static void everyListedEntryPointUsesAHigherLayer(JavaClasses all) {
    Set<String> needed =
        uses(all)
            .filter(use -> unlisted(use.origin()) < layer(use.target()))
            .flatMap(use -> listed(use.origin().name()).stream())
            .collect(Collectors.toSet());
    assertThat(ENTRY_POINTS)
        .containsExactlyInAnyOrderElementsOf(needed)
        .noneMatch(name -> name.contains("internal."));
  }

  @ArchTest
  static void theTableNamesOnlyWhatExists(JavaClasses all) {
    assertThat(Table.LAYERS.keySet())
        .isSubsetOf(all.stream().flatMap(type -> prefixes(name(type))).collect(Collectors.toSet()));
  }

  /** A class, or a member such as {@code experiment.Plan.of}. */
  private record Code(String name, JavaClass type) {
    static Code of(JavaClass type) {
      JavaClass base = type.getBaseComponentType();
      return new Code(LayersTest.name(base), base);
    }

    Code member(String member) {
      return new Code(name + "." + member, type);
    }
  }

  private record Use(Code origin, Code target, String description) {}

  private static Stream<Use> uses(JavaClasses all) {
    return all.stream()
        .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
        .filter(
            dependency ->
                dependency.getTargetClass().getBaseComponentType().getName().startsWith(ROOT))
        .map(LayersTest::use);
  }

  private static Use use(Dependency dependency) {
    Code origin = Code.of(dependency.getOriginClass());
    Code target = Code.of(dependency.getTargetClass());
    for (JavaAccess<?> access : dependency.convertTo(JavaAccess.class)) {
      origin = origin.member(access.getOrigin().getName());
      target = target.member(access.getTarget().getName());
    }
    return new Use(origin, target, dependency.getDescription());
  }

  private static String name(JavaClass type) {
    return type.getName().substring(ROOT.length()).replace('$', '.');
  }

  private static int layer(Code code) {
    return listed(code.name()).isPresent() ? Table.TOP : unlisted(code);
  }

  /**
   * Returns the layer for a class or member that is not in {@link #ENTRY_POINTS}. Such code still
   * counts as an entry point, in the top layer, if the table lists it under "Entry points" or if
   * its module is higher than the module that the table lists for its package.
   */
  private static int unlisted(Code code) {
    int row = tabled(code.name());
    String text = Table.ROWS.get(row);
    boolean isAbovePackage = !text.startsWith("| " + Sources.module(code.type()) + " |");
    return text.contains("| Entry points |") || isAbovePackage ? Table.TOP : row;
  }

  private static Optional<String> listed(String name) {
    return prefixes(name).filter(ENTRY_POINTS::contains).findFirst();
  }

  private static int tabled(String name) {
    return prefixes(name)
        .map(Table.LAYERS::get)
        .filter(Objects::nonNull)
        .findFirst()
        .orElseThrow(() -> new AssertionError(name + " has no layer in benchmarks/README.md"));
  }

  /**
   * Returns the name followed by the names of its enclosing classes and packages, so that the most
   * specific entry matches first.
   */
  private static Stream<String> prefixes(String name) {
    return Stream.iterate(
        name,
        rest -> !rest.isEmpty(),
        rest -> rest.substring(0, Math.max(0, rest.lastIndexOf('.'))));
  }

  private static Stream<String> lines(String file) {
    try {
      return Files.readAllLines(Path.of(file)).stream();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<String> rows() {
    List<String> rows =
        lines("../benchmarks/README.md")
            .dropWhile(line -> !line.startsWith("| Module | Layer |"))
            .takeWhile(line -> line.startsWith("|"))
            .skip(2)
            .collect(Collectors.toCollection(ArrayList::new));
    Collections.reverse(rows);
    return rows;
  }

  private static Map<String, Integer> layers(List<String> rows) {
    Map<String, Integer> layers = new HashMap<>();
    for (int i = 0; i < rows.size(); i++) {
      int layer = i;
      Pattern.compile("`([^`]+)`")
          .matcher(rows.get(i))
          .results()
          .forEach(name -> layers.put(name.group(1), layer));
    }
    return layers;
  }
}
