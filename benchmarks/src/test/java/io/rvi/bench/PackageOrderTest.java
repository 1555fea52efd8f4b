package io.rvi.bench;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Holds every module to the order of packages in its README. The test reads sources, because
 * compiled classes do not show the use of a constant.
 */
@ParameterizedClass
@ValueSource(strings = {"common-api", "isr-impl", "raft-impl", "reference-impl", "benchmarks"})
record PackageOrderTest(String module) {
  private static final Pattern TABLE = Pattern.compile("\\| Package under `([\\w.]+)`");
  private static final Pattern ROW = Pattern.compile("\\| (?:`([\\w.]+)`|\\(root\\)) \\|");
  private static final Pattern TYPE = Pattern.compile("(?<!\")(io\\.rvi[.a-z]*)\\.[A-Z]\\w*");
  private static final String SOURCES = "/src/main/java/";

  @Test
  void shouldListEveryPackageOnce() throws IOException {
    assertThat(order())
        .containsExactlyInAnyOrderElementsOf(
            sources().stream().map(source -> row(source.pack())).collect(toSet()))
        .noneMatch(name -> name.contains("internal"));
  }

  @Test
  void shouldUseOnlyEarlierPackages() throws IOException {
    List<String> order = order();
    List<String> upwards = new ArrayList<>();
    for (Source source : sources()) {
      TYPE.matcher(Files.readString(source.file()))
          .results()
          .filter(type -> order.indexOf(row(type.group(1))) > order.indexOf(row(source.pack())))
          .forEach(type -> upwards.add(source.file() + " uses " + type.group()));
    }
    assertThat(upwards).isEmpty();
  }

  @Test
  void shouldKeepEachPackageInOneJar() throws IOException {
    assertThat(sources().stream().collect(groupingBy(Source::pack, mapping(Source::jar, toSet()))))
        .allSatisfy((name, jars) -> assertThat(jars).as(name).hasSize(1));
  }

  @Test
  void shouldGiveEachClassItsOwnName() throws IOException {
    assertThat(sources().stream().map(source -> source.file().getFileName().toString()))
        .filteredOn(name -> !name.equals("package-info.java"))
        .doesNotHaveDuplicates();
  }

  /** All experiments share one row, so that a new one needs no edit to the README. */
  private static String row(String pack) {
    return pack.replaceFirst("(?<=\\.experiment\\.)\\w+$", "NAME");
  }

  private record Source(Path file, String jar, String pack) {
    static Source of(Path file) {
      String[] parts = file.getParent().toString().split(SOURCES, 2);
      return new Source(file, parts[0], parts[1].replace('/', '.'));
    }
  }

  private List<Source> sources() throws IOException {
    List<Source> sources = new ArrayList<>();
    // A walk of the whole module would race with the builds and tests that write to target/.
    try (Stream<Path> jars = Files.walk(Path.of("..", module), 1)) {
      for (Path root : jars.map(jar -> Path.of(jar + SOURCES)).filter(Files::exists).toList()) {
        try (Stream<Path> files = Files.walk(root)) {
          files.filter(Files::isRegularFile).map(Source::of).forEach(sources::add);
        }
      }
    }
    return sources;
  }

  private List<String> order() throws IOException {
    List<String> order = new ArrayList<>();
    String root = "";
    for (String line : Files.readAllLines(Path.of("..", module, "README.md"))) {
      Matcher table = TABLE.matcher(line);
      Matcher row = ROW.matcher(line);
      if (table.lookingAt()) {
        root = table.group(1);
      } else if (line.isEmpty()) {
        root = "";
      } else if (!root.isEmpty() && row.lookingAt()) {
        order.add(row.group(1) == null ? root : root + "." + row.group(1));
      }
    }
    return order;
  }
}
