package io.rvi.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.analysis.DescribedFigure;
import io.rvi.bench.analysis.FigureIndex;
import io.rvi.bench.analysis.Figures;
import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleDirectory;
import io.rvi.bench.bundle.BundleWriter;
import io.rvi.bench.bundle.OperationLines;
import io.rvi.bench.experiment.rate.RateAnalysis;
import io.rvi.bench.experiment.rate.RateTable;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.DecisionTable;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.testing.Reports;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.w3c.dom.Document;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;

@Tag("slow")
final class ReportFilesTest {
  private static final String EVIL = "<script>alert(1)</script>";
  private static final int BYTES_MAX = 3 << 20;

  @TempDir static Path temp;

  private static Bundle bundle;

  @BeforeAll
  static void write() throws IOException {
    // Regenerate the report of the sample bundle. The original report lacks the sample sizes that
    // come from raw/findings.json, because it was rendered without reading that file.
    Bundle copy = SharedRuns.copy(SharedRuns.of(10).directory(), temp);
    Renewal.of(copy);
    bundle = Bundle.open(copy.directory());
  }

  @Test
  void shouldDeriveAgainWhatTheBundleHolds() throws IOException {
    assertThat(bundle.verify()).isEmpty();
    assertThat(new Rederivation(bundle).verify()).isEmpty();
  }

  @Test
  void shouldRenewWhatAnEarlierVersionDerivedAndKeepTheIds(@TempDir Path directory)
      throws IOException {
    // given a bundle with a table, a verdict and a report of another version
    Bundle own = SharedRuns.copy(SharedRuns.of(1).directory(), directory);
    String digest = own.digest().orElseThrow();
    BundleWriter earlier = BundleWriter.reopen(own);
    earlier.add(BundleDirectory.DERIVED, "outages.csv", "another table\n");
    earlier.add(BundleDirectory.REPORT, "figures/gone.svg", "<svg/>");
    earlier.close(own.validity(), own.reasons());
    Bundle old = Bundle.open(own.directory());
    assertThat(new Rederivation(old).verify()).isNotEmpty();

    // when
    Renewal.of(old);

    // then
    Bundle renewed = Bundle.open(own.directory());
    assertThat(renewed.verify()).isEmpty();
    assertThat(new Rederivation(renewed).verify()).isEmpty();
    assertThat(renewed.digest()).contains(digest);
    assertThat(renewed.files("")).isEqualTo(own.files(""));
  }

  @ParameterizedTest
  @ValueSource(strings = {"en-US", "de-DE", "fr-FR", "ar-EG", "tr-TR"})
  void shouldBeTheSameBytesWhenMadeAgainInEveryLocale(String tag) throws IOException {
    Locale before = Locale.getDefault();
    try {
      Locale.setDefault(Locale.forLanguageTag(tag));
      Map<String, String> again = ReportFiles.of(bundle);
      assertThat(again.keySet().stream().map(path -> "report/" + path))
          .containsExactlyInAnyOrderElementsOf(bundle.files("report/"));
      for (Map.Entry<String, String> entry : again.entrySet()) {
        assertThat(entry.getValue())
            .as(entry.getKey())
            .isEqualTo(Files.readString(bundle.directory().resolve("report/" + entry.getKey())));
      }
    } finally {
      Locale.setDefault(before);
    }
  }

  @Test
  void shouldNeedNoNetworkAndStaySmall() throws IOException {
    String html = html();

    assertThat(html.replace("xmlns=\"http://www.w3.org/2000/svg\"", ""))
        .doesNotContain("http:", "https:", "<link", "@import", "url(", "<img", "src=\"");
    assertThat(html.getBytes(StandardCharsets.UTF_8).length).isLessThan(BYTES_MAX);
  }

  @Test
  void shouldDrawEveryFigureOfARunThatMeasuredItAndGiveItsData() throws Exception {
    FigureIndex figures = new FigureIndex(bundle.figures());
    for (String name :
        List.of(
            "tolerance",
            "percentiles",
            "latency-by-replicas",
            "throughput-by-replicas",
            "outage",
            "offered-rate",
            "slow-follower")) {
      String svg = bundle.read("report/figures/" + name + ".svg");
      assertThat(parse(svg).getDocumentElement().getTagName()).as(name).isEqualTo("svg");
      assertThat(svg).contains("Conditions: ", "rvi:").doesNotContain("var(", "<style");
      String csv = bundle.read("report/figures/" + name + ".csv");
      Matcher marks = Pattern.compile("data-id=\"([^\"]+)\"").matcher(svg);
      int count = 0;
      for (; marks.find(); count++) {
        FigureId id = FigureId.parse(marks.group(1));
        assertThat(figures.find(id)).as(name + " " + id).isPresent();
        assertThat(csv)
            .as(name)
            .contains(id.experiment() + "," + id.cell() + "," + id.metric() + ",");
      }
      assertThat(count).as(name).isGreaterThan(3);
      assertThat(html()).contains("<figure id=\"" + name + "\"");
    }
  }

  @Test
  void shouldDrawTheMedianAndWorstOutageForEachClassOfEvents() throws IOException {
    String svg = bundle.read("report/figures/outage.svg");

    assertThat(svg).contains("leader crash</text>", "follower crash</text>");
    assertThat(svg.split("data-id=\"outage/isr-n3-none-1024/", -1)).hasSize(1 + 2);
    assertThat(svg).contains(", max ≥ 3000");
    assertThat(bundle.read("derived/outages.csv").lines()).hasSize(1 + 4);
    assertThat(html())
        .contains("<h3 id=\"outages\">", "Gaps in writes, by event")
        .contains("data-id=\"outage/isr-n3-none-1024/follower-kill.p50\"");
  }

  @Test
  void shouldSayWhoseAppendsTakeLongerAndWhatACellDiffersFromItself() throws IOException {
    assertThat(html())
        .contains("<h3 id=\"latency-compared\">", "<td>slower</td>")
        .contains("data-id=\"verdict/raft-n3-none-1024/p50.against-isr\"")
        .contains("data-id=\"verdict/isr-n3-none-1024/p50.against-itself\"");
    FigureId id = new FigureId("verdict", "raft-n3-none-1024", "p50.against-isr");
    CitedFigure ratio = new FigureIndex(bundle.figures()).find(id).orElseThrow();
    assertThat(ratio.note()).isEqualTo("slower");
    assertThat(Figures.hasInterval(ratio)).isTrue();
  }

  @Test
  void shouldDrawLatencyAgainstOfferedRateUpToTheFirstThatWasMissed() throws IOException {
    String svg = bundle.read("report/figures/offered-rate.svg");

    assertThat(svg)
        .contains("data-id=\"rate/isr-n3-none-1024/500.p50\"")
        .contains("data-id=\"rate/raft-n3-none-1024/2828.p99\"")
        .doesNotContain("/500.p99\"", "/4000.p50\"", "/8000.p50\"");
    assertThat(html())
        .contains("Rates under a bound on p99", "not tried: 4000/s was missed")
        .doesNotContain("experiment=rate");
    assertThat(bundle.read("derived/rates.csv").lines())
        .hasSize(1 + 2 * 5)
        .anyMatch(line -> line.startsWith("isr-n3-none-1024,2828,true,2,2,0,sustained,"))
        .anyMatch(line -> line.startsWith("isr-n3-none-1024,4000,false,2,0,2,not sustained,"))
        .anyMatch(line -> line.startsWith("isr-n3-none-1024,8000,false,0,0,0,,,,"));
    assertThat(bundle.read("derived/rate-trials.csv").lines()).hasSize(1 + 2 * 2 * 4);
    FigureIndex figures = new FigureIndex(bundle.figures());
    FigureId missed = new FigureId("rate", "isr-n3-none-1024", "8000.p50");
    assertThat(figures.find(missed).orElseThrow().note()).isEqualTo("not tried: 4000/s was missed");
    FigureId sustained = new FigureId("rate", "isr-n3-none-1024", "sustained");
    assertThat(figures.find(sustained).orElseThrow().value()).isEqualTo(2_828);
    assertThat(Provenance.of(bundle, figures.find(sustained).orElseThrow()).raw())
        .contains("raw/rate-isr-n3-none-1024/f01/rung-4000.csv.gz");
    FigureId ofOne = new FigureId("rate", "isr-n3-none-1024", "2000.p99");
    assertThat(Provenance.of(bundle, figures.find(ofOne).orElseThrow()).raw())
        .contains("raw/rate-isr-n3-none-1024/f00/rung-2000.hlog")
        .doesNotContain("raw/rate-isr-n3-none-1024/f00/rung-4000.hlog");
  }

  @Test
  void shouldEndACurveWhereOneClusterMissedARateThatOthersWentBeyond() {
    List<RateTable.Row> rows = List.of(rate(1_000, 2, 0), rate(2_000, 2, 1), rate(5_000, 1, 0));
    List<CitedFigure> figures =
        new ArrayList<>(
            DescribedFigure.figures(RateAnalysis.figures(new RateTable(50, rows, List.of()))));
    figures.add(CitedFigure.of(FigureId.parse("rate/isr-n3-none-1024/sustained.bound"), 50, "ms"));
    ReportData empty = Samples.data(Samples.table(Samples.row("isr", 3, 2, 2)));
    ReportData data = Samples.data(empty.table(), figures, empty.conditions());

    assertThat(Samples.page(data).select("#offered-rate .wide .m").eachAttr("data-id"))
        .extracting(id -> FigureId.parse(id).metric())
        .containsExactly("1000.p50", "1000.p99");
  }

  /**
   * Returns a row with latencies for a rate that was not sustained in {@code missed} of the trials.
   */
  private static RateTable.Row rate(int rate, int trials, int missed) {
    Figure time = Figure.of(2, "ms", trials);
    return new RateTable.Row(
        "isr-n3-none-1024",
        rate,
        false,
        trials,
        trials - missed,
        missed,
        Figure.of(rate, "records/s", trials),
        time,
        time,
        time,
        time,
        Map.of(),
        List.of(),
        "");
  }

  @Test
  void shouldNameEveryPercentileByWhatItHoldsAndRefuseThoseThatFewOperationsDoNotCarry()
      throws IOException {
    Bundle one = SharedRuns.of(1);
    FigureIndex figures = new FigureIndex(one.figures());
    List<Long> sorted = new ArrayList<>();
    OperationLines.read(
        one.directory().resolve("raw/isr-n3-none-1024/f00/latency.csv.gz"),
        line -> {
          if (line.intendedNs() >= 1_000_000_000L) {
            sorted.add(line.endedNs() - line.intendedNs());
          }
        });
    Collections.sort(sorted);
    for (double quantile : new double[] {0.1, 0.25, 0.5, 0.75, 0.9, 0.95, 0.98}) {
      FigureId id =
          new FigureId(
              "latency", "isr-n3-none-1024", "append.response.p" + Math.round(100 * quantile));
      int rank = (int) Math.ceil(quantile * sorted.size());
      assertThat(figures.find(id).orElseThrow().value())
          .as(id.toString())
          .isEqualTo(sorted.get(rank - 1) / 1e6);
    }
    FigureId tail = new FigureId("latency", "isr-n3-none-1024", "append.response.p99.99");
    assertThat(figures.find(tail).orElseThrow().value()).isNull();
    assertThat(figures.find(tail).orElseThrow().note())
        .isEqualTo("2000 operations do not carry it");
  }

  @Test
  void shouldKeepCellsOfDifferentSettingsApart() {
    DecisionTable.Row plain = Samples.row("isr", 3, 2, 2);
    DecisionTable.Row strict =
        new DecisionTable.Row(
            "isr-n3-m2-none-1024",
            "isr",
            3,
            "none",
            1_024,
            "processes",
            plain.load(),
            plain.faults(),
            List.of());
    String svg = Samples.svg(Samples.data(Samples.table(plain, strict)), "tolerance");

    assertThat(svg).contains(">isr</text>", ">isr, min ISR 2</text>");
    assertThat(svg).contains("tolerance/isr-n3-none-1024/", "tolerance/isr-n3-m2-none-1024/");
  }

  @Test
  void shouldShowIntervalsFromTenForksOn() throws IOException {
    String interval = "append\\.response\\.p50\">[^<]*</a><br><span class=\"ci\">[\\d.]+ to ";
    assertThat(html()).containsPattern(interval).doesNotContain("PREVIEW");

    Bundle nine = SharedRuns.of(9);
    String page = nine.read("report/report.html");
    assertThat(page).contains("PREVIEW", "on 9 clusters").doesNotContainPattern(interval);
    assertThat(Jsoup.parse(html()).select("#latency-by-replicas .ci")).isNotEmpty();
    assertThat(Jsoup.parse(page).select("#latency-by-replicas .ci")).isEmpty();
  }

  @Test
  void shouldLeaveOutWhatARunDidNotMeasure() {
    String html = text(Samples.table(Samples.row("isr", 3, 2, 2), Samples.row("raft", 3, 1, 1)));

    assertThat(html).doesNotContain("offered-rate", "slow-follower");
  }

  @Test
  void shouldShowTextOfTheConfigurationAsTextInEveryFile() throws IOException {
    Bundle evil = SampleRun.write(temp.resolve("evil"), 1, EVIL);

    for (String path : evil.files("report/")) {
      if (path.endsWith(".csv")) {
        continue; // CSV is plain text, which no program interprets as markup.
      }
      assertThat(evil.read(path).replaceAll("data:text/csv[^\"]*", ""))
          .as(path)
          .doesNotContain("<script>alert");
    }
    assertThat(evil.read("report/report.html")).contains("&lt;script&gt;alert(1)&lt;/script&gt;");
    assertThat(Reports.markdown(evil)).contains("&lt;script&gt;alert(1)&lt;/script&gt;");
  }

  @Test
  void shouldShowAnOptionsNameAsTextAlsoInDrawings() throws Exception {
    DecisionTable.Row row = Samples.row("isr", 3, 2, 2, "FAILED: " + EVIL);
    DecisionTable.Row named =
        new DecisionTable.Row(
            row.cell(), EVIL, 3, "none", 1_024, "processes", row.load(), row.faults(), row.marks());
    String svg = Samples.svg(Samples.data(Samples.table(named)), "tolerance");

    assertThat(text(Samples.table(named))).doesNotContain("<script>alert");
    assertThat(parse(svg).getElementsByTagName("script").getLength()).isZero();
    assertThat(svg).contains("&lt;script&gt;alert(1)&lt;/script&gt;");
  }

  private static String html() throws IOException {
    return bundle.read("report/report.html");
  }

  private static String text(DecisionTable table) {
    return Samples.file(Samples.data(table), ReportFiles.HTML);
  }

  private static Document parse(String xml)
      throws ParserConfigurationException, IOException, SAXException {
    return DocumentBuilderFactory.newInstance()
        .newDocumentBuilder()
        .parse(new InputSource(new StringReader(xml)));
  }
}
