package io.rvi.bench.report;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.model.Survival;
import io.rvi.bench.model.Survival.PowerLoss;
import io.rvi.bench.model.Survival.ZoneLoss;
import io.rvi.bench.render.Sentence;
import io.rvi.bench.review.Requirements;
import io.rvi.bench.review.Review;
import java.awt.geom.Line2D;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks the results page, the reports and the design review that are generated from whichever
 * bundles are currently published.
 */
@Tag("slow")
final class PublishedReviewTest {
  private static final Pattern LINK = Pattern.compile("(?<!\\\\)]\\(([^)]+)\\)");

  @Test
  void shouldKeepTheResultsPageCurrent() throws IOException {
    // Assert on a boolean, because a failed comparison of the texts would print both in full.
    assertThat(Files.readString(PublishedReview.PAGE).equals(PublishedReview.get().index()))
        .as("results/index.html is current; ./rvi index writes it")
        .isTrue();
  }

  @Test
  void shouldQuoteAndDrawNoStarvedTime() throws IOException {
    StarvedTimes starved = StarvedTimes.ofPublished();
    Map<String, String> charts = PublishedReview.get().indexCharts();

    assertThat(starved.shownIn(PublishedReview.get().index())).isEmpty();
    assertThat(starved.shownIn(charts.getOrDefault("reports/replicas.svg", ""))).isEmpty();
    assertThat(starved.shownIn(charts.getOrDefault("reports/rates.svg", ""))).isEmpty();
  }

  @Test
  void shouldLeaveTheStarvedPointsOutOfTheChartOfASweep() throws IOException {
    String chart =
        PublishedReview.ofOverloadedSweep().indexCharts().getOrDefault("reports/rates.svg", "");

    assertThat(StarvedTimes.of(PublishedReview.overloadedSweep()).shownIn(chart)).isEmpty();
    assertThat(chart).contains("overloaded the CPUs");
  }

  @Test
  void shouldKeepThePublishedReportsCurrent() throws IOException {
    Map<String, String> expected =
        new HashMap<>(PublishedReports.of(PublishedReview.RESULTS, PublishedReview.entries()));
    expected.putAll(PublishedReview.get().indexCharts());
    Set<String> stale = new TreeSet<>(expected.keySet());
    try (Stream<Path> paths =
        Files.walk(PublishedReview.RESULTS.resolve(PublishedReports.DIRECTORY))) {
      for (Path file : paths.filter(Files::isRegularFile).toList()) {
        String name = PublishedReview.RESULTS.relativize(file).toString();
        if (Files.readString(file).equals(expected.get(name))) {
          stale.remove(name);
        } else {
          stale.add(name);
        }
      }
    }

    assertThat(stale).as("outdated files in results/; ./rvi index writes them anew").isEmpty();
  }

  @Test
  void shouldPublishReportsWithTheirOwnTitlesChartsAndLiveLinks() throws IOException {
    List<String> titles = new ArrayList<>();
    for (String link : Jsoup.parse(PublishedReview.PAGE).select(".runs a").eachAttr("href")) {
      Path report = PublishedReview.RESULTS.resolve(link);
      String text = Files.readString(report);
      titles.add(text.lines().findFirst().orElseThrow());

      assertThat(text).as(link).contains(".svg)").doesNotContain("Cause: the protocol");
      assertThat(LINK.matcher(text).results())
          .allSatisfy(target -> assertThat(report.resolveSibling(target.group(1))).exists());
    }
    assertThat(titles)
        .anyMatch(title -> title.endsWith("(FailuresTolerated)"))
        .anyMatch(title -> title.endsWith("(LatencyByReplicas)"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"index.html", "README.md", "../docs/results.md"})
  void shouldLinkSealedReportsOnlyInATableThatSaysSo(String page) throws IOException {
    String text = Files.readString(PublishedReview.RESULTS.resolve(page));

    String sealedTable = "\\| bundle \\(sealed report\\) .*\\n(\\|.*\\n)+";

    assertThat(text.replaceFirst(sealedTable, "").contains("/report/report.")).isFalse();
  }

  @Test
  void shouldNotOpenAReportWithEqualBars() throws IOException {
    String report =
        Files.readString(
            PublishedReview.RESULTS.resolve("reports/20270108T162939Z-56eaafb9/report.md"));

    assertThat(report).containsSubsequence("figures/outage.svg", "figures/tolerance.svg");
  }

  @Test
  void shouldShowTheLatencyOfEachRateBesideTheSustainedRate() throws IOException {
    String report = SharedRuns.rendered(PublishedReview.OVERLOADED_SWEEP, ReportFiles.MARKDOWN);

    assertThat(report)
        .containsSubsequence(
            "Highest offered rate that every cluster completed | 48000 records/s",
            "| 24000 records/s",
            "none | 12000 records/s | 1000 records/s |",
            "Clusters within the p99 limit (1000 appends/s) | 3 of 5 | 5 of 5 | 5 of 5",
            "Median latency at 12000 appends/s",
            "p99 latency at 12000 appends/s",
            "Clusters that could not keep up (48000 appends/s) | 0 of 5 | 0 of 5 | 2 of 5")
        .doesNotContain("failures under");
    assertThat(PublishedReview.ofOverloadedSweep().indexCharts().get("reports/rates.svg"))
        .contains("rate/isr-n3-m2-none-1024/48000.p99", "rate/kafka-n3-m2-none-1024/24000.p50")
        .doesNotContain("rate/kafka-n3-m2-none-1024/48000");
  }

  @ParameterizedTest
  @ValueSource(strings = {"reports/rates.svg", "reports/rates-narrow.svg", "reports/replicas.svg"})
  void shouldWriteNoLabelAcrossAWhisker(String chart) throws IOException {
    Element svg = Jsoup.parse(PublishedReview.get().indexCharts().getOrDefault(chart, ""));
    Pattern stem = Pattern.compile("M([\\d.]+) ([\\d.]+).*L([\\d.]+) ([\\d.]+)");
    List<Line2D.Double> whiskers =
        svg.select("path.ci").stream()
            .flatMap(path -> stem.matcher(path.attr("d")).results())
            .map(
                ends ->
                    new Line2D.Double(
                        Double.parseDouble(ends.group(1)),
                        Double.parseDouble(ends.group(2)),
                        Double.parseDouble(ends.group(3)),
                        Double.parseDouble(ends.group(4))))
            .toList();

    assertThat(whiskers).isNotEmpty();
    assertThat(svg.select("[data-id] > text"))
        .isNotEmpty()
        .allSatisfy(
            label -> {
              // A lower bound for the glyphs' box, which is centred above the baseline.
              double width = 4.0 * label.text().length();
              double left = Double.parseDouble(label.attr("x")) - width / 2;
              double top = Double.parseDouble(label.attr("y")) - 8;
              assertThat(whiskers).noneMatch(line -> line.intersects(left, top, width, 8));
            });
  }

  @Test
  void shouldHeadThePagesWithTheMainChart() throws IOException {
    String chart = "reports/replicas.svg";

    assertThat(PublishedReview.get().indexCharts().get(chart))
        .contains("prefers-color-scheme: dark", "{ fill: #17171b }")
        .containsOnlyOnce(">What each replica count survives and costs")
        .contains(
            "raft-n4-group-1024/LatencyByReplicas.p50",
            "isr-n4-m2-none-1024/FailuresTolerated.writesResumeAfter")
        .contains("rvi's ISR and Kafka, min.insync.replicas=2")
        .doesNotContain("none-1024/LatencyByReplicas");
    assertThat(
            Jsoup.parse(PublishedReview.get().indexCharts().getOrDefault(chart, ""))
                .select("[data-id*=LatencyByReplicas]"))
        .as("medians, each of which needs its label")
        .hasSize(12)
        .allMatch(point -> point.is(":has(text)"));
    assertThat(Jsoup.parse(PublishedReview.PAGE).select(".finding [data-bundle] svg")).isNotEmpty();
    assertThat(Files.readString(Path.of("../docs/results.md")).split("\n\\| ", 2)[0])
        .as("the page of results above its first table")
        .contains(chart);
    assertThat(Path.of("../README.md")).content(UTF_8).contains(chart);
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
        .contains("p99 on a slower disk", "simulated")
        .contains("one request in flight", "Raft on framed TCP, run failures");
    assertThat(page.select(".table td").text()).contains("and stayed offline");
    assertThat(page.expectFirst(".table").text()).contains("no fsync", "Min ISR 1", "min ISR 2");
  }

  @Test
  void shouldShowBothProtocolsOnTheSlowerDiskAndNameTheOtherMinIsr() throws IOException {
    Element row = Jsoup.parse(PublishedReview.PAGE).expectFirst("tr:contains(Median on a slower)");

    assertThat(row.text())
        .containsSubsequence("3.56 ms", "3.32 ms", "min ISR 1", "0.544 ms", "min ISR 1");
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
            .map(link -> link.replace("reports/", "").replace("/report.md", "/**"))
            .toList();

    assertThat(Jsoup.parse(Path.of("src/assembly/distribution.xml")).select("include").eachText())
        .contains("reports/**")
        .filteredOn(pattern -> pattern.startsWith("2"))
        .containsExactlyInAnyOrderElementsOf(current);
  }

  @Test
  @Tag("thorough")
  void shouldChartOnlyMediansIfTheRunHasNoReliableP99() throws IOException {
    Survival zone = new Survival(0, 1, 3, ZoneLoss.ZONE, PowerLoss.NONE);

    Map<String, String> files =
        PublishedReview.get().files(new Requirements(zone, 3, 0, 10, 0), new Sentence());

    assertThat(files.get("figures/recommended.svg"))
        .contains("distance/kafka-n3-m2-none-1024/2ms.p50", "distance/raft-n3-group-1024/2ms.p50")
        .doesNotContain(".p99");
  }

  @Test
  @Tag("thorough")
  void shouldWriteOnePageForOtherReadersAndTheRestInAnAppendix() throws IOException {
    Survival zone = new Survival(0, 1, 3, ZoneLoss.ZONE, PowerLoss.NONE);

    Map<String, String> files =
        PublishedReview.ofRelease().files(new Requirements(zone, 0, 0, 10, 0), new Sentence());

    assertThat(files.get(Review.MARKDOWN))
        .startsWith("# Design review: log replication\n\nTo keep writing while one of 3 zones")
        .doesNotContainPattern("(?i)\\byour?\\b|--[a-z]|click|#runs|not measured|five machines")
        .contains("\\[1\\]", "\n1. `rvi:", "p99 limit 10 ms", "(review-appendix.md)")
        .containsOnlyOnce(".svg)");
    assertThat(files.get("figures/recommended.svg"))
        .contains(
            "latency/kafka-n3-none-1024/append.response.p99",
            "latency/raft-n3-group-1024/append.response.p99");
    assertThat(files.get("figures/append-latency.svg"))
        .contains("deployment/isr-n3-m2-none-1024/append.p50")
        .doesNotContain("/kafka-", ".p99");
    assertThat(files.get(Review.APPENDIX))
        .contains("(figures/append-latency.svg)", "(figures/stalls.svg)", "Raft without fsync lost")
        .contains("rvi's ISR without fsync lost 6241 of 7296 records and stayed offline")
        .containsPattern("Longest stall if the leader crashes .failure detection 600ms.* 1004 ms")
        .containsPattern("Longest stall if the leader crashes .Kafka's default timers.* 10761 ms")
        .doesNotContain("8563ms", "ratis-settings");
    assertThat(files).containsKey("figures/stalls.svg");
    assertThat(Jsoup.parse(Objects.requireNonNull(files.get(Review.HTML))).select("header + .lead"))
        .hasSize(1);
  }
}
