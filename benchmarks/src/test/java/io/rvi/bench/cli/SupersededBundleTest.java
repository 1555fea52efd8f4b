package io.rvi.bench.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleDirectory;
import io.rvi.bench.bundle.BundleIndex;
import io.rvi.bench.bundle.BundleShelf;
import io.rvi.bench.bundle.BundleWriter;
import io.rvi.bench.bundle.FigureFiles;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.figure.Validity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Tests two bundles, one from cold JVMs and one from warm JVMs, that a third bundle supersedes. */
@Tag("slow")
final class SupersededBundleTest {
  private static final String LATENCY = "latency/isr-n3-none-1024/append.response.p50";
  private static final String CRASHES = "tolerance/isr-n3-none-1024/writes-resume.measured";
  private static final String COLD = "cold JVMs";

  private final Shell shell = new Shell();
  @TempDir Path shelf;
  @TempDir Path elsewhere;
  private Bundle cold;
  private Bundle warm;
  private Bundle latest;
  private Path index;
  private String note;

  @BeforeEach
  void supersede() throws IOException {
    cold = write(shelf, 1, Validity.DEGRADED, false);
    warm = write(shelf, 2, Validity.VALID, true);
    latest = write(shelf, 3, Validity.VALID, true);
    index = shelf.resolve("index.json");
    note = "superseded by " + key(latest);
    rvi(0, "index", "--supersede", cold.id(), key(warm), "--by", latest.directory());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"show", "cite", "cite --style bibtex", "cite --style cff", "cite --style csl"})
  void shouldAlwaysNameTheSuccessorAndColdJvmsWhereTheyMatter(String command) {
    assertThat(rvi(0, command, cold.id())).contains(note, COLD);
    assertThat(rvi(0, command, key(cold) + "#" + LATENCY)).contains(note, COLD);
    assertThat(rvi(0, command, key(cold) + "#" + CRASHES)).contains(note).doesNotContain(COLD);
    assertThat(rvi(0, command, key(warm) + "#" + LATENCY)).contains(note).doesNotContain(COLD);
    assertThat(rvi(0, command, latest.id())).doesNotContain("superseded", COLD);
  }

  @Test
  void shouldSearchASupersededBundleThatAWordNames() {
    assertThat(rvi(0, "show isr latency")).contains(key(latest)).doesNotContain("superseded");

    for (String name : List.of(warm.id(), key(warm))) {
      assertThat(rvi(0, "show isr latency", name).lines().filter(line -> line.startsWith("rvi:")))
          .containsExactly(key(warm) + "#" + LATENCY + "  1.5 ms; " + note);
    }
  }

  @Test
  void shouldFallBackToSupersededFiguresIfNoCurrentOneMatches() throws IOException {
    Bundle other = write(shelf, 4, Validity.VALID, true, CRASHES);
    rvi(0, "index --supersede", latest.id(), "--by", other.id());

    JsonNode found = Json.parse(rvi(0, "show isr latency --json"));

    assertThat(found.findValuesAsString("resultId"))
        .containsExactly(
            key(latest) + "#" + LATENCY, key(warm) + "#" + LATENCY, key(cold) + "#" + LATENCY);
    assertThat(found.at("/matches/0/supersededBy").asString()).isEqualTo(key(other));
    assertThat(rvi(0, "show isr tolerance")).contains(key(other)).doesNotContain("superseded");
    rvi(2, "show isr absent");
    assertThat(rvi(0, "cite", LATENCY))
        .contains(key(latest) + "#" + LATENCY, "superseded by " + key(other));
    assertThat(rvi(0, "cite", CRASHES)).contains(key(other)).doesNotContain("superseded");
  }

  @Test
  void shouldPutTheNoteInsideAFieldOfEachFormat() {
    assertThat(Json.parse(rvi(0, "cite --style csl", cold.id())).at("/0/note").asString())
        .contains(note);
    assertThat(rvi(0, "cite --style cff", cold.id()))
        .containsPattern("\nabstract: \".*" + note + ".*\"\n$");
    assertThat(rvi(0, "cite --style bibtex", cold.id()))
        .containsPattern("note = \\{.*" + note + ".*}\n}\n$");
    assertThat(Json.parse(rvi(0, "cite --json", cold.id())).at("/bundle/supersededBy").asString())
        .isEqualTo(key(latest));
  }

  @Test
  void shouldKeepTheMarksAndAddNoneWhenTheIndexIsRebuilt() throws IOException {
    write(shelf, 4, Validity.VALID, true);
    rvi(0, "index");

    assertThat(rvi(0, "show").lines().filter(line -> line.contains(" rvi:")))
        .map(line -> line.replaceFirst(".*  ", ""))
        .containsExactly(
            "VALID", "VALID", "VALID; " + note, "DEGRADED; " + note + "; latencies from cold JVMs");
    assertThat(shelf.resolve("README.md"))
        .content()
        .contains(
            "(1 reason in its report); superseded by `" + key(latest) + "`; latencies from cold");
    assertThat(cold.verify()).isEmpty();
  }

  @Test
  void shouldFindTheMarkOfABundleNamedByItsPathOrALink() throws IOException {
    Path link = Files.createSymbolicLink(elsewhere.resolve("link"), cold.directory());

    assertThat(shell.run(0, "cite", cold.directory().resolve("."), "-o", elsewhere)).contains(note);
    assertThat(shell.run(0, "cite", link, "-o", elsewhere)).contains(note);
  }

  @Test
  void shouldResolveEveryNameOfAPublishedBundleThatWasMovedAside() throws IOException {
    Files.createFile(shelf.resolve("PUBLISHED"));
    Path moved = moveAside(cold);
    String listed = Files.readString(index);
    rvi(0, "index");

    assertThat(List.<Object>of(cold.id(), key(cold), key(cold) + "#" + CRASHES))
        .allSatisfy(name -> assertThat(rvi(0, "cite", name)).contains(note));
    assertThat(List.of(cold.directory(), moved))
        .allSatisfy(path -> assertThat(shell.run(0, "cite", path, "-o", elsewhere)).contains(note));
    assertThat(index).hasContent(listed);
    assertThat(shelf.resolve("README.md"))
        .content()
        .contains("(superseded/" + cold.id() + "/report/", "(" + warm.id() + "/report/");
    assertThat(new BundleIndex(shelf).verify()).isEmpty();
    assertThat(new BundleShelf(shelf).directories())
        .containsExactly(moved, warm.directory(), latest.directory());
  }

  @Test
  void shouldLeaveASubdirectoryOfAnUnpublishedDirectoryAlone() throws IOException {
    moveAside(cold);

    assertThat(new BundleShelf(shelf).directories())
        .containsExactly(warm.directory(), latest.directory());
  }

  @ParameterizedTest
  @ValueSource(strings = {"cite", "show", "show latency", "verify", "report", "review"})
  void shouldNameTheCurrentSuccessorAndTheRestoringCommandOfARemovedBundle(String command)
      throws IOException {
    rvi(0, "index --supersede", cold.id(), "--by", warm.id());
    removeBoth();

    for (Object name : List.of(cold.id(), key(cold), cold.directory())) {
      rvi(2, command, name);
      assertThat(shell.errors())
          .contains(note, "git restore --source=0123abcd results/" + cold.id());
    }
  }

  @Test
  void shouldExplainAFigureOfARemovedBundle() throws IOException {
    removeBoth();

    rvi(2, "cite", key(warm) + "#" + LATENCY);
    assertThat(shell.errors()).contains(note, "results/" + warm.id());
    rvi(0, "cite", "test#" + LATENCY);
    rvi(0, "show test latency");
    assertThat(shell.errors()).doesNotContain("git restore");
  }

  @Test
  void shouldKeepTheSameIndexWhileBundlesAreRemovedAndRestored() throws IOException {
    removeBoth();
    String listed = Files.readString(index);
    assertThat(listed).contains("\"version\" : 3", key(cold), key(warm));
    rvi(0, "index");
    assertThat(new BundleIndex(shelf).verify()).isEmpty();
    assertThat(rvi(0, "show")).contains(key(latest)).doesNotContain(key(cold));

    Files.move(elsewhere.resolve(warm.id()), warm.directory());

    assertThat(new BundleIndex(shelf).verify()).isEmpty();
    assertThat(rvi(0, "cite", key(warm) + "#" + LATENCY)).contains("1.5 ms", note);
    rvi(0, "index --in-history 4567abcd:other");
    assertThat(index).hasContent(listed);
  }

  @Test
  void shouldForgetTheHistoryOfAReinstatedBundle() throws IOException {
    rvi(0, "index --in-history 0123abcd:results");
    rvi(0, "index --reinstate", warm.id());

    assertThat(Json.parse(Files.readString(index)).findValuesAsString("path"))
        .containsExactly("results/" + cold.id());
  }

  @ParameterizedTest
  @ValueSource(strings = {"HEAD:results", "0123abcd", "0123abcd:a;b", "0123abcd:/results"})
  void shouldRefuseAPlaceInHistoryThatWouldNotRestoreABundle(String place) throws IOException {
    String before = Files.readString(index);

    rvi(2, "index --in-history", place);
    assertThat(index).hasContent(before);
  }

  private void removeBoth() throws IOException {
    rvi(0, "index --in-history 0123abcd:results/");
    for (Bundle bundle : List.of(cold, warm)) {
      Files.move(bundle.directory(), elsewhere.resolve(bundle.id()));
    }
  }

  private Path moveAside(Bundle bundle) throws IOException {
    return Files.move(
        bundle.directory(),
        Files.createDirectory(shelf.resolve("superseded")).resolve(bundle.id()));
  }

  @Test
  void shouldRefuseAWrongMarkAndWriteNothing() throws IOException {
    Bundle invalid = write(shelf, 4, Validity.INVALID, true);
    Bundle outside = write(elsewhere, 5, Validity.VALID, true);
    rvi(0, "index --supersede", cold.id(), "--by", warm.id());
    String before = Files.readString(index);

    assertRefused("cannot supersede itself", warm.id(), latest.id(), "--by", latest.id());
    assertRefused("already supersedes", latest.id(), "--by", cold.id());
    assertRefused("is INVALID", cold.id(), "--by", invalid.id());
    assertRefused("not a complete bundle in", cold.id(), "--by", outside.directory());
    assertRefused("no bundle absent", "absent", "--by", latest.id());
    assertRefused("--by NEW", cold.id());
    assertRefused("either", cold.id(), "--by", latest.id(), "--reinstate", warm.id());
    assertThat(index).hasContent(before);
  }

  @Test
  void shouldReportARemovedSuccessorUntilItsMarksAreChanged() throws IOException {
    Files.move(latest.directory(), elsewhere.resolve(latest.id()));

    rvi(8, "index");
    assertThat(shell.errors()).contains(note + ", which is not here", "--reinstate " + key(cold));
    assertThat(rvi(8, "verify")).contains("index: index.json: " + key(warm) + " is " + note);
    assertThat(rvi(0, "cite", cold.id())).contains(note);
    rvi(8, "index --supersede", cold.id(), "--by", warm.id());
    rvi(0, "index --reinstate", warm.id());
    assertThat(rvi(0, "cite", warm.id())).doesNotContain("superseded");
  }

  @Test
  void shouldReportACycleThatWasWrittenByHand() throws IOException {
    edit(index, "(supersededBy\" : \")" + key(latest), "$1" + key(warm));

    assertThat(rvi(8, "verify"))
        .containsOnlyOnce("forms a cycle")
        .contains("--reinstate " + key(warm));
  }

  @Test
  void shouldOverwriteADamagedIndexOnlyIfItHasNoMarks() throws IOException {
    String damaged = "<<<<<<< ours\n" + Files.readString(index);
    Files.writeString(index, damaged);

    rvi(8, "index");
    assertThat(shell.errors()).contains("index.json: not JSON at line 1", "repair it");
    assertThat(rvi(8, "verify")).contains("repair it");
    assertThat(index).hasContent(damaged);
    Files.writeString(index, "{");
    rvi(0, "index");
  }

  @Test
  void shouldVerifyAnIndexAsTheReleaseWroteIt() throws IOException {
    edit(index, ",\n *\"(coldJvms|supersededBy)\" : [^,\n]+", "");
    assertThat(rvi(8, "verify")).contains("index: index.json: is not the list");
    edit(shelf.resolve("README.md"), "; superseded[^|]+", " ");
    edit(shelf.resolve("README.md"), "1 reason ", "1 reasons ");

    assertThat(new BundleIndex(shelf).verify()).isEmpty();
  }

  private void assertRefused(String message, Object... arguments) {
    rvi(2, "index --supersede", arguments);
    assertThat(shell.errors()).contains(message);
  }

  private String rvi(int exitCode, String command, Object... arguments) {
    return shell.run(
        exitCode,
        Stream.of(command.split(" ", -1), arguments, new Object[] {"-o", shelf})
            .flatMap(Stream::of)
            .toArray());
  }

  private static void edit(Path file, String pattern, String replacement) throws IOException {
    Files.writeString(file, Files.readString(file).replaceAll(pattern, replacement));
  }

  private static String key(Bundle bundle) {
    return BundleText.key(bundle);
  }

  private static Bundle write(Path root, int seed, Validity validity, boolean hasC2)
      throws IOException {
    return write(root, seed, validity, hasC2, LATENCY, CRASHES);
  }

  private static Bundle write(Path root, int seed, Validity validity, boolean hasC2, String... ids)
      throws IOException {
    String plan =
        ("{\"name\":\"test\",\"seed\":" + seed + ",\"repetitions\":1,")
            + "\"shape\":{\"ratePerSecond\":1.0},\"cells\":[],\"steps\":[],\"predictions\":[]}";
    BundleWriter writer =
        BundleWriter.create(root, Instant.EPOCH.plusSeconds(seed), plan.getBytes(UTF_8));
    writer.add(
        BundleDirectory.CONFIG,
        "resolved.json",
        "{\"optimizingCompiler\":{\"value\":\"" + hasC2 + "\"}}");
    FigureFiles.write(
        Stream.of(
                CitedFigure.of(FigureId.parse(LATENCY), 1.5, "ms"),
                CitedFigure.of(FigureId.parse(CRASHES), 2, "crashes"))
            .filter(figure -> List.of(ids).contains(figure.id().toString()))
            .toList(),
        writer);
    writer.close(validity, validity == Validity.VALID ? List.of() : List.of("a reason"));
    return Bundle.open(writer.directory());
  }
}
