package io.rvi.bench.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleDirectory;
import io.rvi.bench.bundle.BundleIndex;
import io.rvi.bench.bundle.BundleWriter;
import io.rvi.bench.bundle.Catalog;
import io.rvi.bench.bundle.FigureFiles;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.figure.Validity;
import io.rvi.bench.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests names, ids and searches in a directory of three published bundles, one of which is
 * superseded.
 */
@Tag("slow")
final class FindingFiguresTest {
  private static final String SHARED = "outage/isr-n3-none-1024/leader-kill.p50";
  private static final String LOOPBACK = "latency/raft-n3-group-1024/append.response.p99";
  private static final String ZONED = "deployment/raft-n3-group-1024/append.p99";
  private static final Path ZONES = Checkout.bundle("20261229T040646Z-398d9547");

  private final Shell shell = new Shell();
  @TempDir Path shelf;
  @TempDir Path elsewhere;
  private Bundle old;
  private Bundle zones;
  private Bundle standard;

  @BeforeEach
  void publish() throws IOException {
    CitedFigure missing = CitedFigure.missing(FigureId.parse(LOOPBACK), "ms", "not measured");
    old = write(shelf, 1, "standard", Validity.VALID, figure(LOOPBACK, 9));
    zones =
        write(
            shelf, 2, "three-zones", Validity.VALID, figure(SHARED, 2), figure(ZONED, 12), missing);
    standard = write(shelf, 3, "standard", Validity.VALID, figure(SHARED, 1), figure(LOOPBACK, 4));
    new BundleIndex(shelf).supersede(List.of(old), standard);
    Files.copy(Path.of("../results/PUBLISHED"), shelf.resolve("PUBLISHED"));
  }

  @Test
  void shouldListBundlesByNameWithCurrentOnesFirst() throws IOException {
    Bundle own = write(shelf, 4, "quick", Validity.DEGRADED);

    assertThat(rvi(0, "show").lines().map(line -> line.strip().replaceAll(" +", " ")))
        .containsExactly(
            "Your bundles:",
            "quick " + key(own) + " " + own.id() + " DEGRADED latency, outage",
            "Published:",
            "standard " + key(standard) + " " + standard.id() + " VALID latency, outage",
            "three-zones " + key(zones) + " " + zones.id() + " VALID latency, outage",
            "Superseded, INVALID or incomplete:",
            "standard " + key(old) + " " + old.id() + " VALID; superseded by " + key(standard));
    assertThat(Json.parse(rvi(0, "show", "--json")).findValuesAsString("id"))
        .containsExactly(old.id(), zones.id(), standard.id(), own.id());
  }

  @Test
  void shouldSearchABundleThatIsGivenByItsDirectory() {
    assertThat(rvi(0, "show", zones.directory().toString(), "p99"))
        .contains(key(zones) + "#" + ZONED)
        .doesNotContain(key(standard), SHARED);
  }

  @Test
  void shouldAcceptANameInCommandsThatRead() {
    assertThat(rvi(0, "show", "three-zones")).startsWith(zones.id());

    assertThat(rvi(0, "cite", "three-zones#" + SHARED)).contains(key(zones) + "#" + SHARED);
    assertThat(rvi(0, "compare", "standard", "three-zones")).contains(standard.id(), zones.id());
    assertThat(rvi(0, "export", "standard", "--format", "csv")).contains("append.response.p99,4,");
    rvi(2, "cite", "zones");
    assertThat(shell.errors()).endsWith("known names: standard, three-zones, latest\n");
  }

  @Test
  void shouldNotPassOffAPublishedRunAsTheUsersLatest() {
    String warning =
        "This is the published bundle " + standard.id() + ", not yours: you have no run.";

    assertThat(rvi(0, "cite", "latest")).startsWith(warning + "\n").contains(key(standard));
    assertThat(rvi(0, "show", "latest")).startsWith(warning + "\n" + standard.id());
    assertThat(Json.parse(rvi(0, "cite", "latest", "--json")).at("/bundle/id").asString())
        .isEqualTo(standard.id());
    assertThat(shell.errors()).startsWith("warning: " + warning);
  }

  @ParameterizedTest
  @ValueSource(strings = {"LatencyByReplicas", "FailuresTolerated"})
  void shouldFindTheNewestPublishedRunOfABenchmark(String benchmark) throws Exception {
    List<String> warnings = new ArrayList<>();

    Bundle found =
        new Catalog(elsewhere, Path.of("../results"), note -> {}).find(benchmark, warnings::add);

    assertThat(found.read("config/jmh.json")).contains("." + benchmark + ".trial");
    assertThat(found.supersededBy()).isEmpty();
    assertThat(warnings)
        .containsExactly(
            "This is the published bundle %s, not yours: you have no run of %s."
                .formatted(found.id(), benchmark));
  }

  @Test
  void shouldPreferTheUsersBundleOnlyIfItIsValid() throws IOException {
    Bundle preview = write(shelf, 4, "standard", Validity.DEGRADED);
    assertThat(rvi(0, "show", "standard")).startsWith(standard.id());
    assertThat(rvi(0, "show", "latest")).startsWith(preview.id());

    Bundle valid = write(shelf, 0, "standard", Validity.VALID);
    assertThat(rvi(0, "show", "standard")).startsWith(valid.id());
  }

  @Test
  void shouldNameTheLastFinishedRunIfTheLatestWasInterrupted() throws IOException {
    start(shelf, 9);
    rvi(8, "cite", "latest");
    assertThat(shell.errors()).doesNotContain("finished is");

    write(shelf, 4, "quick", Validity.VALID);
    Bundle finished = write(shelf, 5, "quick", Validity.DEGRADED);
    rvi(8, "cite", "latest");

    assertThat(shell.errors()).containsOnlyOnce("the last one that finished is " + finished.id());
    assertThat(rvi(0, "cite", finished.id())).contains(key(finished));
  }

  @Test
  void shouldFindPublishedBundlesFromAnotherDirectory() throws Exception {
    write(shelf, 5, "quick", Validity.VALID);
    Bundle own = write(elsewhere, 0, "brief", Validity.VALID);
    List<String> notes = new ArrayList<>();
    Catalog catalog = new Catalog(elsewhere, shelf, notes::add);

    assertThat(catalog.current())
        .extracting(Catalog.Entry::name)
        .containsExactly("brief", "standard", "three-zones");
    assertThat(catalog.find(key(old), notes::add).id()).isEqualTo(old.id());
    assertThat(catalog.find(zones.id(), notes::add).id()).isEqualTo(zones.id());
    assertThat(catalog.find("latest", notes::add).id()).isEqualTo(own.id());
    assertThat(new Catalog(shelf, shelf, notes::add).directories()).hasSize(4);
    assertThat(notes).isEmpty();
  }

  @Test
  void shouldKeepARunOutOfThePublishedIndexUntilAsked() throws IOException {
    String index = Files.readString(shelf.resolve("index.json"));
    String readme = Files.readString(shelf.resolve("README.md"));
    Bundle own = write(shelf, 4, "quick", Validity.VALID);

    new BundleIndex(shelf).refreshUnlessDamaged(note -> {});

    assertThat(shelf.resolve("index.json")).content(UTF_8).isEqualTo(index);
    assertThat(shelf.resolve("README.md")).content(UTF_8).isEqualTo(readme);
    assertThat(new BundleIndex(shelf).verify()).isEmpty();
    rvi(0, "index");
    assertThat(new BundleIndex(shelf).published().orElseThrow()).contains(own.id());
    Files.move(own.directory(), elsewhere.resolve(own.id()));
    assertThat(new BundleIndex(shelf).verify()).isNotEmpty();
  }

  @Test
  void shouldNotRenewOrVerifyABundleByItsName() {
    rvi(2, "report", "--renew", "standard");
    assertThat(shell.errors()).contains("standard");
    rvi(2, "verify", "standard");
  }

  @Test
  void shouldPublishOnlyTheBundlesThatSupersedingNames() throws IOException {
    Bundle unrelated = write(shelf, 4, "quick", Validity.VALID);
    Bundle successor = write(shelf, 5, "standard", Validity.VALID);
    BundleIndex index = new BundleIndex(shelf);

    index.supersede(List.of(standard), successor);
    index.reinstate(List.of(old));

    assertThat(index.published().orElseThrow())
        .contains(successor.id())
        .doesNotContain(unrelated.id());
  }

  @Test
  void shouldCiteAnIdWithoutADigestOnlyIfOneCurrentBundleHasItsValue() {
    assertThat(rvi(0, "cite", LOOPBACK)).contains(key(standard) + "#" + LOOPBACK);

    assertThat(rvi(2, "cite", LOOPBACK, SHARED)).isEmpty();
    assertThat(shell.errors())
        .contains(key(standard) + "#" + SHARED + " (standard, 1 ms)", key(zones) + "#" + SHARED);
  }

  @Test
  void shouldCiteSeveralIdsAsOneFileOfEachFormat() {
    String link = zones.directory().resolve("report/report.html").toUri() + "#" + SHARED;

    assertThat(rvi(0, "cite", ZONED, link))
        .isEqualTo(rvi(0, "cite", ZONED) + rvi(0, "cite", key(zones) + "#" + SHARED));
    assertThat(rvi(0, "cite", ZONED, link, "--style", "bibtex").split("@misc", -1)).hasSize(3);
    assertThat(rvi(0, "cite", ZONED, link, "--style", "cff")).containsOnlyOnce("\n---\n");
    assertThat(Json.parse(rvi(0, "cite", ZONED, link, "--style", "csl")).findValuesAsString("id"))
        .containsExactly(key(zones) + "#" + ZONED, key(zones) + "#" + SHARED);
    assertThat(Json.parse(rvi(0, "cite", ZONED, link, "--json")).at("/1/figure/id").asString())
        .isEqualTo(SHARED);
  }

  @Test
  void shouldSearchTheFiguresThatHaveAValue() {
    assertThat(rvi(0, "show", "Raft", "p99").lines().filter(line -> line.startsWith("rvi:")))
        .containsExactlyInAnyOrder(
            key(zones) + "#" + ZONED + "  12 ms", key(standard) + "#" + LOOPBACK + "  4 ms");
    assertThat(Json.parse(rvi(0, "show", "zones kill", "--json")).findValuesAsString("resultId"))
        .containsExactly(key(zones) + "#" + SHARED);
    rvi(2, "show", "absent");
    rvi(2, "show", "raft", "absent");
  }

  @Test
  void shouldRefuseDamagedFiguresAndNameASkippedBundle() throws IOException {
    Path figures = zones.directory().resolve(FigureFiles.JSON_PATH);
    Files.writeString(figures, Files.readString(figures).replace("12", "1"));
    rvi(8, "show", "raft", "p99");
    rvi(8, "cite", ZONED);

    Files.writeString(zones.directory().resolve("manifest.json"), "{}");
    assertThat(rvi(0, "show", "standard")).startsWith(standard.id());
    assertThat(shell.errors()).contains("note: skipped " + zones.id());
  }

  @Test
  void shouldNotTrustChangedSettingsWhenLookingForAName() throws IOException {
    Path settings = zones.directory().resolve("config/resolved.json");
    Files.writeString(settings, Files.readString(settings) + " ");

    rvi(0, "show", "standard");

    assertThat(shell.errors()).containsOnlyOnce("note: skipped " + zones.id());
  }

  @Test
  void shouldSuggestAFigureThatHasAValue() {
    rvi(2, "cite", ZONES + "#deployment/raft-n3-group-1024/append.response.p99");

    assertThat(shell.errors()).contains("did you mean " + ZONED + "?");
  }

  @Test
  void shouldListAFiguresRawFilesOnlyOnRequest() {
    assertThat(rvi(0, "show", ZONES + "#" + ZONED)).doesNotContain("findings.json  sha256 ");
    assertThat(rvi(0, "show", ZONES + "#" + ZONED, "--all")).contains("findings.json  sha256 ");
  }

  private String rvi(int exitCode, Object... arguments) {
    return shell.run(
        exitCode, Stream.concat(Stream.of(arguments), Stream.of("-o", shelf)).toArray());
  }

  private static String key(Bundle bundle) {
    return BundleText.key(bundle);
  }

  private static CitedFigure figure(String id, double ms) {
    return CitedFigure.of(FigureId.parse(id), ms, "ms");
  }

  private static BundleWriter start(Path root, int second) throws IOException {
    String plan =
        ("{\"name\":\"test\",\"seed\":" + second + ",\"repetitions\":1,")
            + "\"shape\":{\"ratePerSecond\":1.0},\"cells\":[],\"steps\":[],\"predictions\":[]}";
    return BundleWriter.create(root, Instant.EPOCH.plusSeconds(second), plan.getBytes(UTF_8));
  }

  private static Bundle write(
      Path root, int second, String preset, Validity validity, CitedFigure... figures)
      throws IOException {
    BundleWriter writer = start(root, second);
    writer.add(
        BundleDirectory.CONFIG,
        "resolved.json",
        ("{\"preset\":{\"value\":\"" + preset + "\"},")
            + ("\"experiment\":{\"value\":\"latency,outage\",\"origin\":\"preset " + preset)
            + "\"}}");
    writer.add(
        BundleDirectory.ENV,
        "environment.json",
        "{\"machine\":{},\"system\":{},\"jvm\":{},\"disk\":{},\"source\":{},\"libraries\":{}}");
    FigureFiles.write(List.of(figures), writer);
    writer.close(validity, validity == Validity.VALID ? List.of() : List.of("a reason"));
    return Bundle.open(writer.directory());
  }
}
