package io.rvi.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.analysis.Conditions.Standing;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.figure.Validity;
import io.rvi.bench.render.TextRenderer;
import io.rvi.bench.stats.Mark;
import java.util.ArrayList;
import java.util.List;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the table and the chart that answer a user's own question. The numbers are made up. */
final class AskedTableTest {
  private static final String RAFT = "raft-n3-none-1024/";
  private static final String P99 = "latency/" + RAFT + "append.response.p99";
  private static final String LIMIT = "{\"p99\": {\"value\": \"15ms\", \"origin\": \"file\"}}";

  @ParameterizedTest
  @CsvSource({
    "10, 15, 5, met",
    "14, 15.1, 5, too close to tell",
    "15, 16, 5, too close to tell",
    "15.1, 90, 5, missed",
    "1, 2, 4, not judged",
    "80, 90, 4, not judged"
  })
  void shouldJudgeTheLimitByTheIntervalOfACitableP99(
      double low, double high, int forks, String verdict) {
    ReportData data = data(LIMIT, "{}", time(P99, low, high, forks));

    assertThat(quotation(data)).contains("| p99 limit of 15 ms | " + verdict + " |");
    assertThat(TextRenderer.render(new FirstScreen(List.of(), data).terminal(), 100))
        .anyMatch(line -> line.matches("p99 limit of 15 ms +" + verdict));
    assertThat(Samples.svg(data, "designs"))
        .contains(">p99 limit of 15 ms<", ">p99: " + verdict + "<", ">Median<", "survives 1 crash");
  }

  @ParameterizedTest
  @CsvSource({
    "JVM_PAUSES, 2, probably met",
    "JVM_PAUSES, 90, probably missed",
    "CPU_STARVED, 2, not judged"
  })
  void shouldLetNoMarkedP99DecideTheLimit(Mark mark, double ms, String verdict) {
    assertThat(quotation(data(LIMIT, "{}", time(P99, ms, ms + 1, 5).withMarks(List.of(mark)))))
        .contains("| p99 limit of 15 ms | " + verdict + " |");
  }

  @ParameterizedTest
  @CsvSource({"15.1, 5, missed", "15, 5, probably missed", "15.1, 4, probably missed"})
  void shouldLetAMedianAboveTheLimitDecideIt(double low, int forks, String verdict) {
    CitedFigure median = time("latency/" + RAFT + "append.response.p50", low, 20, forks);
    CitedFigure p99 = time(P99, 40, 50, 5).withMarks(List.of(Mark.JVM_PAUSES));

    ReportData data = data(LIMIT, "{}", median, p99);

    assertThat(quotation(data)).contains("| p99 limit of 15 ms | " + verdict + " |");
    assertThat(Samples.svg(data, "designs")).contains(">p99: " + verdict + "<");
  }

  @Test
  void shouldLeaveTheBaselineAndUncitableTimesToTheReport() {
    ReportData data = data("{}", "{}", time(P99, 2, 3, 5));

    assertThat(quotation(data))
        .contains("| Crashes survived | 1 |", "| Median latency |", "| p99 latency |")
        .doesNotContain("†", "Baseline", "Stall", "limit");
    assertThat(Samples.page(data).select(".summary").text())
        .contains("Baseline: p99", "Stall: leader crash", "612 ms†");
  }

  @Test
  void shouldSayThatALimitWasNotJudgedWithoutAP99() {
    ReportData data = data(LIMIT, "{}", CitedFigure.missing(FigureId.parse(P99), "ms", "too few"));

    assertThat(quotation(data)).contains("There is no p99 to judge against");
    assertThat(Samples.svg(data, "designs")).doesNotContain("limit");
  }

  @Test
  void shouldKeepTheTimesOfAPreview() {
    assertThat(quotation(data("{}", "{}", median(1))))
        .contains("| Median latency | 1.5 ms†", "| Stall: leader crash | 612 ms†");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0ms   | {}                                  | one host, loopback network,
          0ms   | {"hosts": {}}                       | the hosts' own network
          1.5ms | {"linkOverhead": {"medianUs": 290}} | a simulated round trip of 1.5ms
          1.5ms | {"linkOverhead": {"medianUs": 310}} | a simulated round trip of 1.5ms (measured: 1.81ms)
          0.3ms | {"linkOverhead": {"version": 2, "askedUs": 300, "achievedUs": 290}} | a simulated round trip of 0.3ms
          0.1ms | {"linkOverhead": {"version": 2, "askedUs": 100, "achievedUs": 140}} | a simulated round trip of 0.1ms (measured: 0.14ms)
          """)
  void shouldNameTheNetwork(String roundTrip, String environment, String words) {
    String config = "{\"roundTrip\": {\"value\": \"" + roundTrip + "\", \"origin\": \"file\"}}";
    ReportData data = data(config, environment);

    assertThat(List.of(quotation(data), Jsoup.parse(Samples.svg(data, "designs")).text()))
        .allSatisfy(
            text -> {
              assertThat(text).contains(words);
              assertThat(text.contains("(measured")).isEqualTo(words.contains("(measured"));
            });
    assertThat(Samples.svg(data, "tolerance")).doesNotContain("round trip");
  }

  @Test
  void shouldGiveKafkaOneColourWhateverRunsBesideIt() {
    assertThat(List.of("isr", "raft", "etcd", "another"))
        .map(other -> Samples.table(Samples.row("kafka", 3, 1, 1), Samples.row(other, 3, 1, 1)))
        .map(table -> Palette.of(Samples.data(table)).indexOf("kafka"))
        .containsOnly(2);
  }

  private static String quotation(ReportData data) {
    return new FirstScreen(List.of(), data).quotation("");
  }

  private static CitedFigure median(int forks) {
    return time("latency/" + RAFT + "append.response.p50", 1, 2, forks);
  }

  private static CitedFigure time(String id, double low, double high, int forks) {
    return new CitedFigure(
        FigureId.parse(id), new Figure((low + high) / 2, "ms", low, high, false, forks, ""));
  }

  /** A valid run with a citable median. The given figures replace those with the same ids. */
  private static ReportData data(String config, String environment, CitedFigure... others) {
    var table = Samples.table(Samples.row("raft", 3, 1, 1));
    List<CitedFigure> figures = new ArrayList<>(Samples.figures(table));
    figures.add(median(5));
    figures.add(time("floor/" + RAFT + "floor.response.p99", 1, 2, 1));
    figures.addAll(List.of(others));
    Standing standing = new Standing("id", "0123456789abcdef", Validity.VALID, List.of());
    return Samples.data(table, figures, Samples.conditions(standing, config, environment));
  }
}
