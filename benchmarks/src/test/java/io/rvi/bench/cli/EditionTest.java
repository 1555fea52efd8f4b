package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleShelf;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.bundle.LocalPaths;
import io.rvi.bench.bundle.RecordedEnvironment;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.docs.Page;
import io.rvi.bench.docs.Question;
import io.rvi.bench.figure.ResultId;
import io.rvi.bench.link.Delay;
import io.rvi.bench.report.PublishedReview;
import io.rvi.bench.report.StoredReport;
import io.rvi.bench.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Checks the bundles that the manual attributes to {@code results/reproduce}. The plans of its JMH
 * lines are checked in {@code DocumentedJmhTest}.
 */
@Tag("slow")
final class EditionTest {
  private static final Pattern KEY = Pattern.compile("rvi:\\p{XDigit}{12}");

  /** The script still asks this question, although its bundle is superseded. */
  private static final String IN_MEMORY = "sweep-in-memory";

  static Stream<Question> runs() throws IOException {
    return Question.published().stream().filter(question -> !question.isJmh());
  }

  @Test
  void shouldKeepOneCurrentBundleForEachLineOfTheScriptAndNoOther() throws Exception {
    assertThat(PublishedReview.entries().stream().map(entry -> key(entry.bundle())))
        .containsExactlyInAnyOrderElementsOf(edition());
    assertThat(Question.all())
        .filteredOn(question -> !question.name().equals(IN_MEMORY))
        .isEqualTo(Question.published());
  }

  @Test
  void shouldQuoteOnlyTheEditionInTheManual() throws Exception {
    List<String> edition = edition();

    for (Page page : Page.all()) {
      // This page also says what not to cite from the superseded bundles.
      if (!page.file().equals(Checkout.RESULTS.resolve("README.md"))) {
        assertThat(keys(page.withoutBreaks())).as("%s", page).isSubsetOf(edition);
      }
    }
  }

  @Test
  void shouldQuoteOnlyTheEditionInTheReview() throws Exception {
    assertThat(keys(PublishedReview.get().index())).containsExactlyInAnyOrderElementsOf(edition());
  }

  private static List<String> edition() throws Exception {
    List<String> keys = new ArrayList<>();
    for (Question question : Question.published()) {
      keys.add(key(question.bundle()));
    }
    return keys;
  }

  private static String key(Bundle bundle) {
    return "rvi:" + bundle.digest().orElseThrow().substring(0, ResultId.HEX_DIGITS);
  }

  private static List<String> keys(String text) {
    return KEY.matcher(text).results().map(MatchResult::group).distinct().toList();
  }

  @ParameterizedTest
  @MethodSource("runs")
  void shouldPlanWhatTheBundleRan(Question question) throws Exception {
    String planned =
        new Shell()
            .run(
                0,
                Stream.concat(Stream.of("plan", "--json"), question.options().stream()).toArray());

    assertThat(trials(planned)).isEqualTo(trials(question.bundle().read(RunFiles.PLAN)));
  }

  /** Predictions depend on the machine's calibration, and rules on the version that reads a run. */
  private static JsonNode trials(String plan) {
    ObjectNode parsed = Question.parsePlan(plan);
    if (parsed.path("shape") instanceof ObjectNode load && load.hasNonNull("linkDelay")) {
      // The same delay can be written in several units.
      load.put("linkDelay", Delay.parse(load.path("linkDelay").asString()).toString());
    }
    return parsed.without(List.of("predictions", "rules"));
  }

  @ParameterizedTest
  @MethodSource("io.rvi.bench.docs.Question#published")
  void shouldComeFromACleanCommitAndNameNoLocalPath(Question question) throws Exception {
    Bundle bundle = question.bundle();

    assertThat(bundle.supersededBy()).isEmpty();
    assertThat(environment(bundle).at("/source/modified")).hasToString("false");
    assertThat(bundle.files(""))
        .isNotEmpty()
        .allSatisfy(
            name -> {
              Path file = bundle.directory().resolve(name);
              byte[] content = Files.readAllBytes(file);
              assertThat(Arrays.equals(LocalPaths.redact(file, content), content)).isTrue();
            });
  }

  @ParameterizedTest
  @MethodSource("runs")
  void shouldSayThatTheDataWasOnADisk(Question question) throws Exception {
    assertThat(isInMemoryHereAndOnAHost(question.bundle())).containsOnly(false);
  }

  @Test
  void shouldSayIfTheDataWasInMemoryHereOrOnAnyHost() throws Exception {
    Bundle bundle = new BundleShelf(Checkout.released()).find("rvi:f13c35283bbe");

    assertThat(isInMemoryHereAndOnAHost(bundle)).containsOnly(true);
  }

  private static Stream<Boolean> isInMemoryHereAndOnAHost(Bundle bundle) throws Exception {
    RecordedEnvironment local = StoredReport.summary(bundle).conditions().environment();
    ObjectNode fleet = Json.object();
    ArrayNode hosts = fleet.putObject("hosts").putArray("machines");
    hosts.addObject().putObject("environment");
    hosts.addObject().set("environment", environment(bundle));

    return Stream.of(local, new RecordedEnvironment(fleet))
        .map(RecordedEnvironment::hasDataInMemory);
  }

  /** The README takes no time from the question "counts", whose results hold on any hardware. */
  @Test
  void shouldMeasureTheReadmesTimesOnOneCommitAndMachine() throws Exception {
    List<Question> timed = new ArrayList<>(Question.ofReadme());
    timed.remove(Question.named("counts"));
    Set<List<JsonNode>> setups = new HashSet<>();
    for (Question question : timed) {
      JsonNode recorded = environment(question.bundle());
      setups.add(
          Stream.of("/source", "/machine/processorModel", "/machine/processors", "/system", "/jvm")
              .map(recorded::requiredAt)
              .toList());
    }

    assertThat(setups).hasSize(1);
  }

  private static JsonNode environment(Bundle bundle) throws IOException {
    return Json.parse(bundle.read(RecordedEnvironment.PATH));
  }
}
