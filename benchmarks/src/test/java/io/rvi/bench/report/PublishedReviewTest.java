package io.rvi.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.report.internal.review.Need;
import io.rvi.bench.report.internal.review.Requirements;
import io.rvi.bench.report.internal.review.Review;
import io.rvi.bench.report.internal.review.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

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
    Requirements usual = Requirements.usual(Scenario.ONE_SITE, 0);

    assertThat(Files.readString(Path.of("../docs/stalls.svg")))
        .as("copy it from the directory of ./rvi review --to")
        .isEqualTo(PublishedReview.get().files(usual).get("figures/stalls.svg"))
        .contains("prefers-color-scheme: dark", "{ fill: #17171b }");
  }

  @Test
  void shouldQualifyKafkasStallsWithItsDefaultTimeout() throws IOException {
    assertThat(PublishedReview.get().index())
        .containsPattern("failure detection 600ms; Kafka.{1,8}s default is 9 s");
  }

  @Test
  void shouldLinkEveryReportFromTheResultsPage() throws IOException {
    assertThat(Jsoup.parse(PublishedReview.PAGE).select("#reports + ul a").eachAttr("href"))
        .isNotEmpty()
        .allSatisfy(link -> assertThat(PublishedReview.RESULTS.resolve(link)).isRegularFile());
  }

  @Test
  void shouldDistributeTheBundlesOfTheResultsPage() throws IOException {
    List<String> current =
        Jsoup.parse(PublishedReview.PAGE).select("#reports + ul a").eachAttr("href").stream()
            .map(link -> link.replace("/report/report.html", "/**"))
            .toList();

    assertThat(Jsoup.parse(Path.of("src/assembly/distribution.xml")).select("include").eachText())
        .filteredOn(pattern -> pattern.endsWith("/**"))
        .containsExactlyInAnyOrderElementsOf(current);
  }

  @ParameterizedTest
  @EnumSource
  void shouldLabelEveryNumberAndStayShort(Scenario scenario) throws IOException {
    Requirements wanted =
        new Requirements(scenario, 0, 0, Map.of(Need.CRASHES, 1.0, Need.P99, 40.0));

    Map<String, String> files = PublishedReview.get().files(wanted);

    Element page = Jsoup.parse(Objects.requireNonNull(files.get(Review.HTML)));
    assertThat(page.select(".matrix thead th").eachText())
        .anyMatch(name -> name.startsWith("Kafka"));
    assertThat(page.select(".matrix td").eachText())
        .isNotEmpty()
        .allMatch(text -> text.matches("not measured|.* (measured in [A-Z]|modelled|theory).*"));
    assertThat(page.select(".matrix td:contains(modelled from)").eachText())
        .allMatch(text -> text.contains("error"));
    assertThat(page.select(".charts h3").eachText())
        .hasSize(2)
        .allMatch(title -> title.length() < 80);
    String markdown = Objects.requireNonNull(files.get(Review.MARKDOWN));
    String prose = markdown.replaceAll("(?m)^\\|.*|\\(#runs [^)]*\\)|`[^`]*`|^[-#]+ ", "");
    assertThat(prose.split("\\s+", -1).length).as("words beside the table").isLessThan(WORDS_MAX);
    assertThat(markdown).contains("(figures/append-latency.svg)", "(figures/stalls.svg)");
    assertThat(files).containsKeys("figures/append-latency.svg", "figures/stalls.svg");
  }
}
