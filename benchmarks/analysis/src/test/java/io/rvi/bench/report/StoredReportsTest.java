package io.rvi.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.analysis.internal.engine.StoredReport;
import io.rvi.bench.experiment.DecisionTable;
import io.rvi.bench.result.Bundle;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.result.FigureId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reports of bundles that earlier versions measured. */
final class StoredReportsTest {
  private static final Pattern BACKEND = Pattern.compile("\\b(isr|raft)\\b");
  private static final Pattern ATTRIBUTION =
      Pattern.compile(
          "(at least )?[\\d.]+ \\S+( \\[.*?])? for (isr|raft)|(isr|raft) survives \\d in sync and \\d at worst");
  private static final String FINDINGS = ".findings li, .answer > p";

  @ParameterizedTest
  @MethodSource("io.rvi.bench.report.SharedRuns#committedIds")
  void shouldAnswerEachQuestionWithAChartATableAndOneSentence(String id) throws IOException {
    Element page = page(id);

    assertThat(page.select(".answer")).isNotEmpty();
    for (Element answer : page.select(".answer")) {
      assertThat(answer.select("figure")).hasSize(1);
      assertThat(answer.select("table")).hasSize(1);
      assertThat(answer.select("p").text()).endsWith(".").doesNotContain(". ");
    }
    assertThat(page.select("details:not([open]) > summary > h3").eachAttr("id"))
        .contains("limits", "parity", "claims", "ids");
    assertThat(
            SharedRuns.rendered(id, ReportFiles.DECISION_RECORD)
                .lines()
                .filter(line -> line.matches("\\| (isr|raft),.*")))
        .hasSameSizeAs(page.select(".decision tr.row"));
  }

  @ParameterizedTest
  @ValueSource(strings = {SharedRuns.STANDARD, SharedRuns.DEFAULT})
  void shouldKeepTheMarkdownShortAndLinkToTheRest(String id) throws IOException {
    String markdown = SharedRuns.rendered(id, ReportFiles.MARKDOWN);

    assertThat(markdown.split("\\s+", -1).length).isLessThan(3_100);
    assertThat(markdown).contains("(../derived/figures.csv)", "(figures/tolerance.csv)");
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

    assertThat(page.select(FINDINGS).text())
        .contains(
            "0.452 ms for isr (min ISR 1) and 2.59 ms for raft (cold JVMs, SENDER LATE, NOT STEADY)")
        .contains("on isr, writes resumed in 29 of 30")
        .contains("756 ms for isr (min ISR 1) and 711 ms for raft (no clear difference")
        .contains("469 ms for isr (min ISR 1) and 3.31 ms for raft (3 clusters each, cold JVMs)")
        .contains("on isr without fsync; 3 trials per case cannot show");
    assertThat(page.select("#latency-by-replicas text").text())
        .contains("cold JVMs, SENDER LATE, NOT STEADY")
        .doesNotContain("Replicas");
    assertThat(page.select("#outage text").text())
        .contains("756 (max ≥ 5023)", "longest single gap", "failure detection 600ms");
    assertThat(page.select(".answer:has(#data-loss)").text()).contains("3 of 3, offline");
    assertThat(page.select(".findings li:contains(power failures)").text())
        .as("raft lost nothing in the same flush class, so that class is not the only difference")
        .isNotEmpty()
        .doesNotContain("Cause");
    assertThat(page(SharedRuns.HEADLINE).select(".findings").text())
        .contains("the flush class, not the protocol");
    assertThat(page.select(".decision [data-label='Power loss']").eachText())
        .as("trials without a loss do not make a design without fsync safe")
        .contains(
            "lost data lost in 3 of 3 trials",
            "(may lose) lost in 0 of 3 trials",
            "safe lost in 0 of 3 trials");
  }

  @Test
  void shouldShowLargeRatesWithThreeDigitsAndBreakIdsAtASlash() throws IOException {
    Element answer = page(SharedRuns.STANDARD).expectFirst(".answer:has(#throughput-by-replicas)");

    assertThat(answer.select("p a").eachText())
        .containsExactly("168000 records/s", "18500 records/s");
    assertThat(answer.select(".narrow text").eachText())
        .contains("168k", "18.5k", "rvi:560f7540229d#throughput/isr-n3-none-1024/");
  }

  @Test
  void shouldExplainARefutationThatDoesNotSeparateDirectionFromSize() throws IOException {
    assertThat(page(SharedRuns.STANDARD).select("details:has(#claims) caption").text())
        .contains("by the size of its effect alone");
  }

  @Test
  void shouldSwapTheFindingsWhenTheBackendsDataIsSwapped() throws IOException {
    List<String> original = findings(UnaryOperator.identity());
    List<String> swapped = findings(StoredReportsTest::swap);

    assertThat(swapped).hasSameSizeAs(original).hasSizeGreaterThan(10);
    assertThat(original)
        .anyMatch(one -> one.startsWith("A follower crash stalls isr far longer than raft"));
    for (int i = 0; i < original.size(); i++) {
      assertThat(swapped.get(i)).isNotEqualTo(original.get(i));
      assertThat(unordered(swapped.get(i))).isEqualTo(unordered(swap(original.get(i))));
    }
  }

  /** A sentence's wording and its values by backend, which it lists in order of name. */
  private static List<String> unordered(String sentence) {
    Stream<String> values =
        ATTRIBUTION.matcher(sentence).results().map(MatchResult::group).sorted();
    return Stream.concat(Stream.of(ATTRIBUTION.matcher(sentence).replaceAll("X")), values).toList();
  }

  private static String swap(String text) {
    return BACKEND.matcher(text).replaceAll(name -> name.group().equals("isr") ? "raft" : "isr");
  }

  private static List<String> findings(UnaryOperator<String> rename) throws IOException {
    Bundle bundle = SharedRuns.committed(SharedRuns.STANDARD);
    List<CitedFigure> figures = new ArrayList<>();
    for (CitedFigure one : bundle.figures()) {
      FigureId id = FigureId.parse(rename.apply(one.id().toString()));
      figures.add(
          new CitedFigure(
              id,
              one.value(),
              one.low(),
              one.high(),
              one.atLeast(),
              one.forks(),
              one.unit(),
              one.note()));
    }
    DecisionTable table = RunJson.table(rename.apply(bundle.read(RunJson.TABLE_PATH)));
    Conditions conditions = new Conditions(StoredReport.standing(bundle), List.of(), "./rvi run");
    return Samples.page(Samples.data(table, figures, conditions)).select(FINDINGS).eachText();
  }

  private static Element page(String id) throws IOException {
    return Jsoup.parse(SharedRuns.rendered(id, ReportFiles.HTML));
  }
}
