package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads a bundle with version 1 of {@code attach.json}: a broker was killed at min ISR 3 of 3. */
final class AttachBundleTest {
  private String bundle = "";

  @BeforeEach
  void unpack(@TempDir Path directory) throws IOException {
    try (ZipInputStream zip =
        new ZipInputStream(
            Objects.requireNonNull(AttachBundleTest.class.getResourceAsStream("attach-1.zip")))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Path path = directory.resolve(entry.getName());
        if (entry.isDirectory()) {
          Files.createDirectories(path);
        } else {
          Files.copy(zip, path);
        }
      }
    }
    bundle = directory.resolve("20261231T192627Z-c5bd7522").toString();
  }

  private static String output(String... arguments) {
    Typed typed = Typed.rvi(arguments);
    assertThat(typed.code()).as(typed.err()).isZero();
    return typed.out();
  }

  @Test
  void shouldKeepItsValuesAndLearnThatWritesWaitedForTheHeal() {
    assertThat(output("verify", bundle)).contains("as it was written");
    assertThat(Typed.rvi("report", bundle, "--renew").code()).isZero();

    assertThat(output("show", bundle))
        .contains("16233 ms", "did not resume until the heal", "the fault command started");
  }

  @Test
  void shouldShowNoTheoryAndCreditTheUser() {
    assertThat(output("report", bundle)).contains("./rvi attach").doesNotContain("majority-w1");
    assertThat(output("report", bundle, "--format", "adr")).doesNotContain("protocol");
    assertThat(output("compare", bundle, bundle, "--all"))
        .contains("fault.stall.max")
        .doesNotContain("cost/");
    assertThat(output("cite", bundle, "--style", "bibtex")).contains("own measurement");
  }
}
