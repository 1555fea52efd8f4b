package io.rvi.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.internal.documents.render.Sentence;
import io.rvi.bench.internal.tools.review.Requirements;
import io.rvi.bench.internal.tools.review.Review;
import io.rvi.bench.model.internal.Survival;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.Test;

/** The review of the published bundles, whichever they are. */
final class PublishedReviewTest {
  private static final int WORDS_MAX = 700;

  @Test
  void shouldKeepTheResultsPageCurrent() throws IOException {
    // Comparing the texts themselves would print both in full.
    assertThat(Files.readString(PublishedReview.PAGE).equals(PublishedReview.get().index()))
        .as("results/index.html is current; ./rvi index writes it")
        .isTrue();
  }

  @Test
  void shouldKeepTheReadmesChartCurrent() throws IOException {

    assertThat(Files.readString(Path.of("../docs/stalls.svg")))
        .as("copy it from the directory of ./rvi review --to")
        .isEqualTo(
            PublishedReview.get()
                .files(Requirements.USUAL, new Sentence())
                .get("figures/stalls.svg"))
        .contains("prefers-color-scheme: dark", "{ fill: #17171b }");
  }

  @Test
  void shouldLeadWithTheFindingAndColourTheLosses() throws IOException {
    Element page = Jsoup.parse(PublishedReview.PAGE);

    assertThat(page.expectFirst("header + .finding").text())
        .contains("A follower crash stalls", "Raft without fsync lost");
    assertThat(page.select("h2").eachText())
        .startsWith("Recommendation", "By replica count", "Figures");
    assertThat(page.select("td:matches(lost \\d)"))
        .isNotEmpty()
        .allMatch(cell -> cell.is(":has(.fails)"));
    assertThat(page.select(".table th").text())
        .contains("Machines", "Cross-zone traffic", "slow follower", "leader falls silent")
        .contains("rolling restart", "pauses of 500ms", "p99 on a slower disk", "simulated");
    assertThat(page.select(".table td").text())
        .contains("and stayed offline", "one request in flight", "15 trials on 1 cluster");
    assertThat(page.expectFirst(".table").text()).contains("no fsync", "min ISR 1");
  }

  @Test
  void shouldLinkEveryReportFromTheResultsPage() throws IOException {
    assertThat(Jsoup.parse(PublishedReview.PAGE).select(".runs a").eachAttr("href"))
        .isNotEmpty()
        .allSatisfy(link -> assertThat(PublishedReview.RESULTS.resolve(link)).isRegularFile());
  }

  @Test
  void shouldDistributeTheBundlesOfTheResultsPage() throws IOException {
    List<String> current =
        Jsoup.parse(PublishedReview.PAGE).select(".runs a").eachAttr("href").stream()
            .map(link -> link.replace("/report/report.html", "/**"))
            .toList();

    assertThat(Jsoup.parse(Path.of("src/assembly/distribution.xml")).select("include").eachText())
        .filteredOn(pattern -> pattern.endsWith("/**"))
        .containsExactlyInAnyOrderElementsOf(current);
  }

  @Test
  void shouldWriteShortMarkdownForOtherReaders() throws IOException {
    Map<String, String> files =
        PublishedReview.get()
            .files(new Requirements(Survival.USUAL, 20, 0, 100, 2_000), new Sentence());

    String markdown = Objects.requireNonNull(files.get(Review.MARKDOWN));
    String prose = markdown.replaceAll("(?m)^(\\||\\d+\\. ).*|`[^`]*`|^[-#]+ ", "");
    assertThat(prose.split("\\s+", -1).length).as("words beside the tables").isLessThan(WORDS_MAX);
    assertThat(markdown)
        .doesNotContainPattern("(?i)\\byour?\\b|--[a-z]|click|#runs")
        .contains("\\[1\\]", "\n1. `rvi:", "a p99 limit of 100 ms");
    assertThat(markdown).contains("(figures/append-latency.svg)", "(figures/stalls.svg)");
    assertThat(files).containsKeys("figures/append-latency.svg", "figures/stalls.svg");
  }
}
