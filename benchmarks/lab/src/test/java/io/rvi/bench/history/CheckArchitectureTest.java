package io.rvi.bench.history;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

/** Checks that the checker depends on neither the backends nor the load generator. */
@AnalyzeClasses(
    packages = "io.rvi.bench.history",
    importOptions = ImportOption.DoNotIncludeTests.class)
final class CheckArchitectureTest {
  @ArchTest
  static final ArchRule CHECK_KNOWS_API_AND_SPI_ALONE =
      classes()
          .that()
          .resideInAPackage("io.rvi.bench.history")
          .should()
          .onlyDependOnClassesThat()
          .resideInAnyPackage(
              "java..", "io.rvi.api", "io.rvi.spi", "io.rvi.bench.history", "org.jspecify..");
}
