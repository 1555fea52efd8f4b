package io.rvi.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.internal.analysis.RunReport;
import io.rvi.bench.internal.analysis.StoredReport;
import io.rvi.bench.internal.documents.report.FirstScreen;
import io.rvi.bench.internal.stored.Catalog;
import io.rvi.bench.result.Bundle;
import io.rvi.bench.testing.Checkout;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the tables that {@code rvi cite} prints for the current published bundles. */
@Tag("slow")
final class TableNotesTest {
  private static final int WORDS_MAX = 200;
  private static final Map<String, String> TABLES = new HashMap<>();

  @BeforeAll
  static void quote() throws IOException {
    for (Catalog.Entry entry : PublishedReview.entries()) {
      TABLES.put(
          entry.title() + " " + entry.bundle().id(),
          new FirstScreen(RunReport.reports(), StoredReport.summary(entry.bundle()))
              .quotation("Source: rvi:0123456789ab, 2027-01-01."));
    }
  }

  @Test
  void shouldKeepTheNotesShortAndPlain() {
    assertThat(TABLES)
        .isNotEmpty()
        .allSatisfy(
            (name, text) -> {
              // The list of losses and outages holds results, of which none may be left out.
              String notes =
                  text.substring(text.lastIndexOf("|\n") + 1).replaceAll("(?m)^- .*", "");
              assertThat(notes.strip().split("\\s+", -1)).hasSizeLessThanOrEqualTo(WORDS_MAX);
              assertThat(text)
                  .doesNotContainPattern(
                      "JIT|turns per|bisection|window|isr:|\\) \\((range )?\\d+(\\.\\d+)? to");
              assertThat(text.contains("also leads")).isFalse();
            });
  }

  @Test
  void shouldStateASettingOnceForAllBackendsThatShareIt() {
    assertThat(TABLES.get("other-systems 20270104T054304Z-2ecd843e"))
        .contains("inFlight 1 (isr and raft: 5)", "600ms (mysql: 5500ms; zookeeper: 600ms for");
  }

  @Test
  void shouldShowNoLatencyRowForARateThatEveryDesignMissed() throws IOException {
    Bundle bundle = Bundle.open(Checkout.bundle("20270101T201247Z-337b879f"));

    assertThat(new FirstScreen(RunReport.reports(), StoredReport.summary(bundle)).quotation(""))
        .contains("latency at 36000")
        .doesNotContain("latency at 100000");
  }

  @ParameterizedTest
  @CsvSource({
    "sweep, Highest rate that every cluster completed",
    "sites, Median latency with 2 ms added",
    "round-trip, Median latency",
    "LatencyByReplicas, Median latency",
    "FailuresTolerated, Crashes survived"
  })
  void shouldOpenWithTheQuestionOfTheRun(String name, String row) {
    String key =
        TABLES.keySet().stream()
            .filter(one -> one.startsWith(name + " "))
            .findFirst()
            .orElseThrow();

    assertThat(Objects.requireNonNull(TABLES.get(key))).contains(":-- |\n| " + row);
  }
}
