package io.rvi.bench;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Finds the harness module and the source file of a class. */
final class Sources {
  private Sources() {}

  /**
   * Returns the name of a class's module, which is either a directory under {@code benchmarks} or
   * {@code benchmarks} itself.
   */
  static String module(JavaClass type) {
    String location = type.getSource().orElseThrow().getUri().toString();
    return Stream.of("lab", "core", "experiments", "tools")
        .filter(name -> location.contains("/benchmarks/" + name + "/target/"))
        .findAny()
        .orElse("benchmarks");
  }

  /** The source file of a top-level class. */
  static Path file(JavaClass type) {
    String module = module(type);
    return Path.of(
        module.equals("benchmarks") ? "." : module,
        "src/main/java",
        type.getName().replace('.', '/') + ".java");
  }

  /** Excludes test classes. Unlike ArchUnit's built-in option, this one also excludes test jars. */
  static final class MainCode implements ImportOption {
    @Override
    public boolean includes(Location location) {
      return Predefined.DO_NOT_INCLUDE_TESTS.includes(location) && !location.contains("-tests.jar");
    }
  }
}
