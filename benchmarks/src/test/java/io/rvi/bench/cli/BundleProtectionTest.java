package io.rvi.bench.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleWriter;
import io.rvi.bench.figure.Validity;
import io.rvi.bench.terminal.ExitCode;
import io.rvi.bench.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how commands treat an edited, unfinished or closed bundle. */
@Tag("slow")
final class BundleProtectionTest {
  private static final String ID = "20261220T125532Z-5922653b";
  private static final String KEY = "rvi:338679cd5bb8";
  private static final String FIGURE = KEY + "#latency/isr-n3-none-1024/append.response.p50";

  @TempDir Path home;
  private Shell shell = new Shell();
  private Path bundle;

  @BeforeEach
  void copy() throws IOException {
    shell = new Shell(Map.of("HOME", home.toString()));
    bundle = shelve(ID);
  }

  private Path shelve(String id) throws IOException {
    Path source = Checkout.bundle(id);
    Path target = Files.createDirectories(home.resolve("shelf")).resolve(id);
    try (Stream<Path> files = Files.walk(source)) {
      for (Path file : files.toList()) {
        Files.copy(file, target.resolve(source.relativize(file)));
      }
    }
    return target;
  }

  @ParameterizedTest
  @CsvSource({
    "derived/figures.json, 7, 1",
    "raw/findings.json, 7, 1",
    "manifest.json, DEGRADED, INVALID"
  })
  void shouldRefuseToReadAnEditedFile(String path, String was, String is) throws IOException {
    replace(path, was, is);

    for (String command :
        List.of(
            "show " + ID,
            "show " + FIGURE,
            "cite " + FIGURE,
            "report " + ID,
            "report --renew " + ID,
            "export --format csv " + ID,
            "export --format hgrm --to ~/out " + ID,
            "compare " + Checkout.bundle(ID) + " " + ID)) {
      assertThat(rvi(ExitCode.VERIFICATION, command)).as(command).isEmpty();
      assertThat(shell.errors()).as(command).hasLineCount(1).contains(path);
    }
  }

  @Test
  void shouldRefuseAnAddedFileThatItWouldReadAndAMissingOne() throws IOException {
    Files.writeString(bundle.resolve("config/deviations.json"), "{}");
    rvi(ExitCode.VERIFICATION, "show " + ID);
    assertThat(shell.errors()).contains("config/deviations.json: not in the manifest");

    Files.delete(bundle.resolve("derived/curves.json"));
    rvi(ExitCode.VERIFICATION, "show " + ID);
    assertThat(shell.errors()).contains("derived/curves.json: missing");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "raw/notes.txt",
        "derived/plot.png",
        "raw/isr-n3-none-1024/f00/latency.csv",
        "raw/isr-n3-none-1024/f00/latency.hlog"
      })
  void shouldIgnoreAnAddedOrEditedFileThatItDoesNotRead(String path) throws IOException {
    Files.writeString(bundle.resolve(path), "mine");

    for (String command :
        List.of(
            "show --all " + ID,
            "show " + FIGURE,
            "report " + ID,
            "export --format csv " + ID,
            "export --format hgrm --to ~/out " + ID,
            "compare " + Checkout.bundle(ID) + " " + ID)) {
      assertThat(rvi(ExitCode.FINE, command)).as(command).isNotEmpty();
    }
    assertThat(rvi(ExitCode.VERIFICATION, "verify " + ID)).contains(path);
    rvi(ExitCode.VERIFICATION, "cite " + FIGURE);
    assertThat(shell.errors()).contains(path);
  }

  @Test
  void shouldCheckRecordedOperationsOnlyWhereItReadsThem() throws IOException {
    String path = "raw/isr-n3-none-1024/f00/latency.csv.gz";
    Files.copy(
        bundle.resolve("raw/isr-n3-none-1024/f01/latency.csv.gz"),
        bundle.resolve(path),
        StandardCopyOption.REPLACE_EXISTING);

    rvi(ExitCode.FINE, "export --format csv " + ID);
    rvi(ExitCode.FINE, "compare " + Checkout.bundle(ID) + " " + ID);
    rvi(ExitCode.FINE, "show " + FIGURE);
    // This bundle does not store descriptions of its figures, so "show" derives the p90 again from
    // the replaced file of recorded operations.
    String p90 = FIGURE.replace("p50", "p90");
    for (String command : List.of("show " + p90, "export --format hgrm --to ~/out " + ID)) {
      assertThat(rvi(ExitCode.VERIFICATION, command)).as(command).isEmpty();
      assertThat(shell.errors()).as(command).hasLineCount(1).contains(path);
    }
  }

  @Test
  void shouldRefuseTablesWhoseRawFileIsMissing() throws IOException {
    String id = "20261228T180013Z-21d4c0a3";
    String path = "raw/isr-n3-none-1024/f00/distance.json";
    Files.delete(shelve(id).resolve(path));

    rvi(ExitCode.FINE, "export --format csv " + id);
    for (String command : List.of("show --all " + id, "report " + id)) {
      assertThat(rvi(ExitCode.VERIFICATION, command)).as(command).isEmpty();
      assertThat(shell.errors()).as(command).hasLineCount(1).contains(path + ": missing");
    }
  }

  @Test
  void shouldReadABundleWhoseReportWasEdited() throws IOException {
    Files.writeString(bundle.resolve("report/report.md"), "edited");
    Files.writeString(bundle.resolve("notes.txt"), "added");

    assertThat(rvi(ExitCode.FINE, "show " + FIGURE)).contains("ms");
    rvi(ExitCode.VERIFICATION, "cite " + FIGURE);
  }

  @ParameterizedTest
  @CsvSource({"manifest.json, DEGRADED, INVALID", "config/resolved.json, false, true"})
  void shouldNeitherListNorIndexAnEditedBundle(String path, String was, String is)
      throws IOException {
    rvi(ExitCode.FINE, "index");
    String index = Files.readString(home.resolve("shelf/index.json"));
    replace(path, was, is);

    assertThat(rvi(ExitCode.VERIFICATION, "show")).contains("damaged", path).doesNotContain(KEY);
    rvi(ExitCode.VERIFICATION, "index");
    assertThat(shell.errors()).contains(path);
    assertThat(home.resolve("shelf/index.json")).content(UTF_8).isEqualTo(index);
  }

  @Test
  void shouldTellAnUnreadableBundleFromADamagedOneInTheList() throws IOException {
    Path other = home.resolve("shelf/20270101T000000Z-0123abcd");
    Files.createDirectories(other.resolve("config/resolved.json"));

    assertThat(rvi(ExitCode.MACHINE, "show")).contains(KEY, "unreadable").doesNotContain("damaged");

    replace("config/resolved.json", "false", "true");
    assertThat(rvi(ExitCode.VERIFICATION, "show")).contains("damaged", "unreadable");
  }

  @ParameterizedTest
  @CsvSource({"INCOMPLETE, hgrm", "INCOMPLETE, omb-strict", "INVALID, hgrm", "INVALID, csv"})
  void shouldWarnOnTheTerminalAndInEachExportedFile(String standing, String format)
      throws IOException {
    Files.writeString(bundle.resolve("INCOMPLETE"), "interrupted");
    if (standing.equals("INVALID")) {
      BundleWriter.resume(bundle, Instant.EPOCH).close(Validity.INVALID, List.of("a step failed"));
    }

    for (String command :
        List.of("export --to ~/out --format " + format + " " + ID, "show --json " + ID, "index")) {
      rvi(ExitCode.FINE, command);
      assertThat(shell.errors()).as(command).contains("warning: bundle " + ID + " is " + standing);
    }
    try (Stream<Path> files = Files.list(home.resolve("out"))) {
      assertThat(files.toList())
          .isNotEmpty()
          .allSatisfy(file -> assertThat(file).content(UTF_8).contains("-" + standing));
    }
  }

  @Test
  void shouldWriteNothingIntoAClosedBundle() throws IOException {
    Files.createSymbolicLink(home.resolve("link"), bundle.resolve("raw"));
    Path out = Files.createDirectory(home.resolve("out"));
    Files.createSymbolicLink(out.resolve("figures.csv"), bundle.resolve("absent.csv"));
    Files.createSymbolicLink(out.resolve("report.md"), bundle.resolve("absent.md"));

    for (String place : List.of("~/shelf/" + ID, "~/link/new/deep", "~/link/..", "~/out")) {
      for (String command : List.of("export --format csv ", "report ")) {
        rvi(ExitCode.MACHINE, command + ID + " --to " + place);
        assertThat(shell.errors()).contains("would change the closed bundle", ID);
      }
    }
    for (String key : List.of("output=", "work=")) {
      SmallRun.of("run", home, "backend=memory", "topology=embedded", key + bundle.resolve("new"))
          .expect(ExitCode.MACHINE, "would change the closed bundle");
    }
    shell.run(ExitCode.USAGE, "jmh", "-pbackend=memory", "-rff", bundle.resolve("new"));
    assertThat(shell.errors()).contains("would change the closed bundle");
    assertThat(shell.run(ExitCode.MACHINE, "doctor", "-Pwork=" + bundle.resolve("new")))
        .contains("would change the closed bundle");

    assertThat(Bundle.open(bundle).verify()).isEmpty();
    assertThat(bundle.resolve("new")).doesNotExist();
    assertThat(out.resolve("report.html")).doesNotExist();
  }

  @Test
  void shouldNotTakeAnotherToolsManifestForABundle() throws IOException {
    Files.writeString(home.resolve("manifest.json"), "{}");
    Files.writeString(home.resolve("plan.json"), "{}");

    rvi(ExitCode.FINE, "export --format csv --to=~/out ~/shelf/" + ID);

    assertThat(home.resolve("out/figures.csv")).isRegularFile();
  }

  @Test
  void shouldNameTheFilesThatAReportReplacesOrRemoves() throws IOException {
    Files.writeString(bundle.resolve("INCOMPLETE"), "running");
    Files.writeString(bundle.resolve("report/draft.md"), "saved during the run");
    BundleWriter.resume(bundle, Instant.EPOCH).close(Validity.INVALID, List.of("a step failed"));
    Files.writeString(Files.createDirectory(home.resolve("out")).resolve("report.md"), "edited");

    rvi(ExitCode.FINE, "report --to ~/out " + ID);
    assertThat(shell.errors())
        .contains("is INVALID")
        .containsPattern("replaced in .*: report.md\\R");
    rvi(ExitCode.FINE, "report --renew " + ID);
    assertThat(shell.errors()).containsPattern("removed: .*report/draft.md");
    rvi(ExitCode.FINE, "cite " + FIGURE);
    assertThat(shell.errors()).contains("is INVALID");
  }

  /** Edits a file but keeps it well-formed, so that only its hash reveals the edit. */
  private void replace(String path, String pattern, String replacement) throws IOException {
    Path file = bundle.resolve(path);
    Files.writeString(file, Files.readString(file).replaceFirst(pattern, replacement));
  }

  private String rvi(int exitCode, String command) {
    return shell.run(exitCode, (Object[]) (command + " --output=~/shelf").split(" ", -1));
  }
}
