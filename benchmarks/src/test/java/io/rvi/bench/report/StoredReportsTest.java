package io.rvi.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.analysis.Figures;
import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleIndex;
import io.rvi.bench.render.TextRenderer;
import io.rvi.bench.testing.Checkout;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the reports of bundles that earlier versions of rvi measured. */
@Tag("slow")
final class StoredReportsTest {

  @ParameterizedTest
  @MethodSource("io.rvi.bench.report.SharedRuns#committedIds")
  void shouldAnswerEachQuestionWithAChartAndItsData(String id) throws IOException {
    Element page = page(id);

    assertThat(page.select(".answer")).isNotEmpty();
    for (Element answer : page.select(".answer")) {
      assertThat(answer.select("figure")).hasSize(1);
      assertThat(answer.select("a[download$=csv]")).hasSize(1);
    }
    assertThat(page.select("details:not([open]) > summary > h3").eachAttr("id"))
        .contains("limits", "parity", "claims", "ids");
  }

  @ParameterizedTest
  @ValueSource(strings = {SharedRuns.STANDARD, SharedRuns.DEFAULT})
  void shouldLinkFromTheMarkdownToTheRest(String id) throws IOException {
    String markdown = SharedRuns.rendered(id, ReportFiles.MARKDOWN);
    String reference = SharedRuns.rendered(id, ReportDocument.REFERENCE);

    assertThat(markdown)
        .contains("(reference.md)", "(../derived/figures.csv)", "(figures/tolerance.csv)");
    assertThat(page(id).select("details h3:not(#ids)").eachText())
        .isNotEmpty()
        .allMatch(title -> reference.contains("### " + title));
    assertThat(reference).doesNotContain("### All figures");
  }

  @Test
  void shouldListOnlyTheClaimsThatARunJudged() throws IOException {
    assertThat(page(SharedRuns.DEFAULT).select("details:has(#claims) td:eq(2)").eachText())
        .isNotEmpty()
        .doesNotContain("not run");
  }

  @Test
  void shouldKeepTheReservationsOfTheStandardRun() throws IOException {
    Element page = page(SharedRuns.STANDARD);

    assertThat(Samples.values(page, "Median latency")).contains("0.452 ms*†", "2.59 ms*‡†");
    assertThat(page.select(".summary + p, .summary + p + p").text())
        .contains("cold JVMs", "SENDER LATE", "NOT STEADY");
    assertThat(page.select(".findings").text()).contains("did not resume (leader crash)");
    assertThat(page.select(".summary").text()).contains("stayed offline");
    assertThat(page.select("#latency-by-replicas text").text())
        .contains("cold JVMs, SENDER LATE, NOT STEADY")
        .doesNotContain("Replicas");
    assertThat(page.select("#outage text").text())
        .contains("756, max ≥ 5023", "longest single gap", "failure detection 600ms");
  }

  @Test
  void shouldSayBesideTheTableThatKafkaWouldNotStayOffline() throws IOException {
    String policy = "Kafka would serve the shortened log";

    assertThat(SharedRuns.rendered(SharedRuns.STANDARD, ReportFiles.MARKDOWN)).contains(policy);
    assertThat(page(SharedRuns.DEFAULT).text()).doesNotContain(policy);
  }

  @Test
  void shouldShowLargeRatesWithThreeDigitsAndBreakIdsAtASlash() throws IOException {
    Element answer = page(SharedRuns.STANDARD).expectFirst(".answer:has(#throughput-by-replicas)");

    assertThat(answer.select(".narrow text").eachText())
        .contains("168k", "18.5k", "rvi:560f7540229d#throughput/isr-n3-none-1024/");
  }

  @Test
  void shouldExplainARefutationThatDoesNotSeparateDirectionFromSize() throws IOException {
    assertThat(page(SharedRuns.STANDARD).select("details:has(#claims) caption").text())
        .contains("by the size of its effect alone");
  }

  @Test
  @Tag("thorough")
  void shouldNameEveryLossAndKeepEveryChartOfThePublishedRuns() throws IOException {
    int losses = 0;
    for (String id : new BundleIndex(Checkout.RESULTS).published().orElseThrow()) {
      Bundle bundle = SharedRuns.committed(id);
      ReportData data = StoredReport.summary(bundle);
      List<String> lost =
          data.figures().all().stream()
              .filter(
                  one ->
                      one.id().metric().matches(".*lost(\\.measured)?") && Figures.value(one) > 0)
              .map(one -> one.id().toString())
              .toList();
      losses += lost.size();
      Map<String, String> files = ReportFiles.of(StoredReport.data(bundle));

      assertThat(
              Jsoup.parse(files.getOrDefault(ReportFiles.HTML, ""))
                  .select(".findings [data-id], .summary [data-id]")
                  .eachAttr("data-id")
                  .stream()
                  .flatMap(ids -> Arrays.stream(ids.split(" ", -1))))
          .containsAll(lost);
      // The filter skips the decision record, three charts that only the first release drew, and
      // the zones' chart of pauses, whose p99s a starved repetition decides.
      assertThat(files.keySet().stream().map(name -> "report/" + name))
          .containsAll(
              bundle.files("report/").stream()
                  .filter(
                      name ->
                          !name.matches(
                              ".*/(baseline|cost|timeline|decision-record|deployment-pauses)\\..*"))
                  .toList());
    }
    assertThat(losses).isGreaterThan(8);
  }

  @Test
  void shouldSayInTheChartOverTimeWhichLoadMissedItsRate() throws IOException {
    Element sweep = page("20270104T005208Z-ef518b12").expectFirst("#latency-over-time svg");

    assertThat(sweep.text())
        .containsPattern("kafka [^/]*, 48000 appends/s, rate missed")
        .containsOnlyOnce("appends/s, rate missed")
        .contains("growing queue");
  }

  @Test
  void shouldGiveJmhRunsTheOrdinaryTablesAndCharts() throws IOException {
    Element failures = page("20261230T135159Z-61d5a8ac");
    Element latency = page("20261230T135718Z-61dee558");

    assertThat(failures.expectFirst(".summary").text())
        .contains("Crashes survived", "Disk losses survived");
    assertThat(failures.select("figure").eachAttr("id")).containsExactly("tolerance", "outage");
    assertThat(Samples.values(latency, "Median latency (")).containsExactly("0.342 ms", "0.798 ms");
    assertThat(latency.select("figure").eachAttr("id"))
        .containsExactly("designs", "latency-by-replicas");
  }

  @ParameterizedTest
  @ValueSource(ints = {80, 120})
  void shouldShowEveryColumnInATerminal(int width) throws IOException {
    ReportData data = StoredReport.summary(SharedRuns.committed("20261230T062655Z-fd431d2f"));

    assertThat(TextRenderer.render(new FirstScreen(List.of(), data).terminal(), width))
        .allMatch(line -> line.length() <= width)
        .anyMatch(line -> line.matches(".*1.46 ms +2.22 ms +0.667 ms +1.86 ms +1.63 ms"));
  }

  private static Element page(String id) throws IOException {
    return Jsoup.parse(SharedRuns.rendered(id, ReportFiles.HTML));
  }
}
