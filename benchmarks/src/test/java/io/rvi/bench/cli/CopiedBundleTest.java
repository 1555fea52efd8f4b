package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.bundle.Json;
import io.rvi.bench.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that a released bundle still works after git, a file manager or an archiver has copied it.
 */
@Tag("slow")
final class CopiedBundleTest {
  private static final String ID = "20270104T062716Z-7f1ba198";

  private final Shell rvi = new Shell();
  @TempDir Path shelf;
  private Path copy;

  @BeforeEach
  void copy() throws IOException {
    Path source = Checkout.bundle(ID);
    copy = shelf.resolve(ID);
    try (Stream<Path> files = Files.walk(source)) {
      for (Path file : files.toList()) {
        Files.copy(file, copy.resolve(source.relativize(file)));
      }
    }
    rvi.run(0, "index", "-o", shelf);
  }

  @ParameterizedTest
  @ValueSource(strings = {"\r\n", "\n"})
  void shouldNameLineEndingsOnlyWhereTheyAreTheCause(String ending) throws IOException {
    try (Stream<Path> files = Files.walk(shelf)) {
      for (Path file :
          files.filter(path -> path.toString().matches(".*\\.(json|csv|md)")).toList()) {
        Files.writeString(file, Files.readString(file).replaceAll("\r?\n", ending));
      }
    }

    assertThat(rvi.run(8, "verify", "-o", shelf))
        .hasLineCount(2)
        .contains("line endings", "index: as it was written");
    rvi.run(8, "cite", copy);
    assertThat(rvi.errors()).contains("line endings");
    Files.writeString(copy.resolve("README.md"), "edited" + ending);
    assertThat(rvi.run(8, "verify", copy)).containsPattern("README.md: \\d bytes");
  }

  @Test
  void shouldNoteDesktopFilesAndFailAnyOther() throws IOException {
    for (String name :
        List.of(".DS_Store", "raw/._findings.json", "report/Thumbs.db", "Desktop.ini")) {
      Files.writeString(copy.resolve(name), "x");
    }

    assertThat(Json.parse(rvi.run(0, "verify", copy, "--json")).required(copy.toString()))
        .isEmpty();
    assertThat(rvi.errors()).contains(".DS_Store", "report/Thumbs.db");
    assertThat(rvi.run(0, "cite", copy)).containsOnlyOnce("Source: rvi:");
    Files.writeString(copy.resolve(".notes"), "x");
    assertThat(rvi.run(8, "verify", copy)).contains(".notes: not in the manifest");
  }

  @Test
  void shouldTreatALinkAsItsBundle() throws IOException {
    Path link = Files.createSymbolicLink(shelf.resolve("latest"), copy);
    Files.writeString(copy.resolve("raw/.DS_Store"), "x");

    assertThat(rvi.run(0, "cite", link)).isEqualTo(rvi.run(0, "cite", "rvi:b68fe6", "-o", shelf));
    rvi.run(0, "report", "--renew", shelf.resolve("./latest"));
    rvi.run(0, "verify", link, "-o", shelf);
    assertThat(rvi.run(0, "show", "-o", shelf)).hasLineCount(1).contains(ID);
  }

  @Test
  void shouldSayHowToOpenAnArchive() throws IOException {
    Path archive = shelf.resolve("b.zip");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(archive))) {
      zip.putNextEntry(new ZipEntry(ID + "/"));
    }

    rvi.run(2, "verify", archive);
    assertThat(rvi.errors()).contains("b.zip", "unpack it");
    rvi.run(2, "verify", shelf);
    assertThat(rvi.errors()).contains("such as " + copy);
  }

  @Test
  void shouldNotCompareFindingsThatItCannotRead() throws IOException {
    Path findings = copy.resolve("raw/findings.json");
    Files.writeString(findings, Files.readString(findings).replace("\"TIMED_OUT\"", "\"OTHER\""));

    rvi.run(8, "compare", copy, copy);
    assertThat(rvi.errors()).hasLineCount(1).contains("raw/findings.json");
  }
}
