package io.rvi.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.Catalog;
import io.rvi.bench.stats.Mark;
import io.rvi.bench.testing.Checkout;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the tables that {@code rvi cite} prints for the current published bundles. */
@Tag("slow")
final class TableNotesTest {

  /** A qualified name, or a name in camel case other than that of a product. */
  private static final Pattern JAVA_CLASS =
      Pattern.compile("\\b(io|java|org)\\.\\w+\\.|\\b(?!ZooKeeper)([A-Z][a-z]{2,}){2,}\\b");

  /** A time or a count of records, which a note would hardly contain by chance. */
  private static final Pattern VALUE = Pattern.compile("[\\d.]{3,} ms|\\d+ of \\d{3,}");

  private static final Map<String, String> TABLES = new HashMap<>();

  @BeforeAll
  static void quote() throws IOException {
    for (Catalog.Entry entry : PublishedReview.entries()) {
      TABLES.put(
          entry.title() + " " + entry.bundle().id(),
          new FirstScreen(Analyses.all(), StoredReport.summary(entry.bundle()))
              .quotation("Source: rvi:0123456789ab, 2027-01-01."));
    }
  }

  @Test
  void shouldKeepTheNotesPlain() {
    assertThat(TABLES)
        .isNotEmpty()
        .allSatisfy(
            (name, text) -> {
              assertThat(text)
                  .doesNotContainPattern(
                      "JIT|turns per|bisection|window|isr:|\\) \\((range )?\\d+(\\.\\d+)? to");
              assertThat(text.contains("also leads")).isFalse();
            });
  }

  @Test
  void shouldUseNoTermThatOnlyRviKnows() {
    String marks = Stream.of(Mark.values()).map(Mark::label).collect(Collectors.joining("|"));

    assertThat(TABLES)
        .allSatisfy(
            (name, text) ->
                assertThat(text)
                    .as(name)
                    .doesNotContainPattern(JAVA_CLASS)
                    .doesNotContainPattern("-n\\d+-")
                    .doesNotContainPattern(marks)
                    .doesNotContainPattern("VALID|DEGRADED|\\bvoid\\b|\\bcell\\b|custom settings"));
  }

  @Test
  void shouldHaveOneRowForEachMeasureAndReplicaCount() {
    TABLES.forEach(
        (name, text) -> {
          List<List<String>> rows = rows(text);
          boolean hasSizes = rows.get(0).get(1).equals("Replicas");
          List<String> keys = new ArrayList<>();
          String measure = "";
          for (List<String> row : rows.subList(2, rows.size())) {
            measure = row.get(0).isEmpty() ? measure : row.get(0);
            // Neither a setting nor a rule that a column already implies makes a new measure.
            keys.add(
                measure.replaceAll(" \\(\\S+=\\S+\\)|, waiting for (all|a majority)$", "")
                    + (hasSizes ? row.get(1) : ""));
          }

          assertThat(rows.get(0)).as(name).doesNotHaveDuplicates();
          assertThat(keys).as(name).isNotEmpty().doesNotHaveDuplicates();
        });
    assertThat(rows(table("FailuresTolerated"))).hasSize(2 + 12);
  }

  @Test
  void shouldRepeatNoCellInANote() {
    TABLES.forEach(
        (name, text) -> {
          String notes = text.substring(text.lastIndexOf("|\n"));
          Stream<String> values =
              rows(text).stream()
                  .skip(2)
                  .flatMap(row -> row.subList(1, row.size() - 1).stream())
                  .flatMap(cell -> VALUE.matcher(cell).results().map(MatchResult::group));

          assertThat(values.filter(notes::contains)).as(name).isEmpty();
        });
    assertThat(table("failures")).containsPattern(VALUE);
  }

  @Test
  void shouldPutWhatHappenedToALogInItsCell() throws IOException {
    assertThat(superseded("20270103T071451Z-96032e63"))
        .contains(
            "| 2061 of 3212 (stayed offline) |",
            "| 329 of 1030\\* (waited for a crashed replica) |",
            "\\* a trial did not go as planned",
            "Power losses were simulated")
        .doesNotContain("\n- ");
  }

  @Test
  void shouldExplainAMissedRateAndLeaveTheSameDesignsStallsAlone() {
    assertThat(table("zones"))
        .contains("| rate missed |", "| 1162 ms (1138 to 1192) |")
        .contains("100 appends/s in 1 of 5 repetitions", "all 1008 appends were acknowledged");
  }

  @Test
  void shouldLeaveOutAnUncitableGapOnlyIfNoStallIsNearIt() {
    assertThat(table("kafka-timeouts"))
        .contains("Stall: leader crash")
        .doesNotContain("†", "gap without a failure");
    assertThat(table("other-systems")).contains("| Longest gap without a failure | 16.4 ms†");
  }

  @Test
  void shouldPutAFixedFailureDetectionBesideItsStalls() {
    assertThat(table("other-systems"))
        .contains("| 7125 ms (range 6161 to 7309, detection 5500ms) | 652 ms (range 464 to 804) |");
  }

  @Test
  void shouldTellTheTwoBuildsOfRatisApartInTheHeadings() {
    assertThat(table("ratis")).contains("| raft, modified Ratis | ratis, unmodified |");
    assertThat(table("other-systems"))
        .contains(
            "| isr, min ISR 2, without fsync | mysql, without fsync (can lose records) | raft, without fsync (can lose records) |");
  }

  @Test
  void shouldClaimNoRecordsBeyondTheDiskLossesThatWereSurvived() {
    assertThat(table("FailuresTolerated"))
        .contains("found missing, but more disk losses than the table counts can lose some.")
        .contains("Power losses were not tested, and can lose records without fsync.");
    assertThat(table("zones")).contains("No acknowledged record was found missing.");
  }

  @Test
  void shouldKeepARoundedRateInsideItsInterval() throws IOException {
    assertThat(superseded("20270104T015655Z-8ee3c6eb"))
        .contains("| 12000 records/s (12000 to 12100) |");
  }

  @Test
  void shouldNotLimitASettingThatAffectsEveryRow() {
    assertThat(table("round-trip")).contains("a simulated round trip of 1ms, ");
  }

  @Test
  void shouldNameTheNetworkAndLeaveOutWhatNobodyAskedFor() {
    assertThat(TABLES)
        .allSatisfy(
            (name, text) ->
                assertThat(text)
                    .as(name)
                    .containsPattern("loopback network|a simulated round trip of")
                    .doesNotContain("Baseline", "per payload byte", "G1"));
  }

  private static List<List<String>> rows(String text) {
    return text.lines()
        .filter(line -> line.startsWith("|"))
        .map(line -> List.of(line.substring(2, line.length() - 2).split(" \\| ", -1)))
        .toList();
  }

  private static String superseded(String id) throws IOException {
    Bundle bundle = Bundle.open(Checkout.bundle(id));
    return new FirstScreen(Analyses.all(), StoredReport.summary(bundle)).quotation("");
  }

  private static String table(String name) {
    return TABLES.entrySet().stream()
        .filter(one -> one.getKey().startsWith(name + " "))
        .map(Map.Entry::getValue)
        .findFirst()
        .orElseThrow();
  }

  @Test
  void shouldNameOnlyTheBackendsAndMeasuresThatATableHas() {
    assertThat(table("zones"))
        .contains("pauses isr's ZooKeeper there, but spares kafka's coordinators")
        // Raft has only a column with fsync.
        .doesNotContainPattern("Background fsync is [^.]*raft");
    assertThat(table("LatencyByReplicas"))
        .contains("relative to isr without fsync")
        .contains("with the same fsync setting, unless its row names another");
    assertThat(table("FailuresTolerated")).doesNotContain("Kafka ran with", "A ratio");
  }

  @Test
  void shouldShowNoPooledPercentileThatOneStarvedRepetitionDecides() {
    assertThat(table("zones"))
        .contains("CPUs overloaded")
        .doesNotContain("236 ms", "260 ms", "112 ms");
  }

  @Test
  void shouldStateASettingOnceForAllBackendsThatShareIt() {
    assertThat(TABLES.get("other-systems 20270104T054304Z-2ecd843e"))
        .contains(
            "requests in flight 1 (isr and raft: 5)", "600ms (mysql: 5500ms; zookeeper: 600ms for");
  }

  @Test
  void shouldShowNoLatencyRowForARateThatEveryDesignMissed() throws IOException {
    assertThat(superseded("20270101T201247Z-337b879f"))
        .contains("latency at 36000")
        .doesNotContain("latency at 100000");
  }

  @Test
  void shouldNotCountARateAsCompletedIfAReplicaDroppedOut() {
    assertThat(table("sweep"))
        .containsPattern("every cluster completed( \\| 24000 records/s [^|]*\\)){4}")
        .contains("| replica dropped |", "could not keep up (100000 appends/s)");
  }

  @ParameterizedTest
  @CsvSource({
    "sweep, Highest offered rate that every cluster completed",
    "sites, Median latency with 2 ms added",
    "round-trip, Median latency",
    "LatencyByReplicas, Median latency",
    "FailuresTolerated, Crashes survived"
  })
  void shouldOpenWithTheQuestionOfTheRun(String name, String row) {
    assertThat(table(name)).contains(":-- |\n| " + row);
  }
}
