package io.rvi.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.analysis.FigureIndex;
import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.FigureFiles;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.FigureId;
import java.io.IOException;
import java.util.List;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks that a published bundle's figures state the limitations of their samples, although the
 * bundle does not store them. For example, an interval may hold only for the measured clusters.
 */
@Tag("slow")
final class SampleLimitsTest {

  private static Bundle bundle;
  private static List<CitedFigure> figures;

  @BeforeAll
  static void read() throws IOException {
    bundle = SharedRuns.committed(SharedRuns.HEADLINE);
    figures = StoredReport.figures(bundle);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          outage/raft-n3-none-1024/follower-kill.p50 | was none (16.9 ms) (95% CI 15.0 to 21.0 for the measured clusters only, 13 trials on 2 clusters; the same gap occurs without a fault)
          outage/raft-n5-none-1024/follower-kill.p50 | was 21.6 ms (range 20.7 to 67.0, 5 trials on 2 clusters)
          outage/raft-n5-none-1024/leader-kill.p50.detections | (range 1.43 to 1.69,
          outage/isr-n5-none-1024/leader-kill.overhead | (interval 95.4 to 200, too narrow for 95% confidence, 5 trials
          latency/isr-n3-none-1024/append.response.p50 | (95% CI 0.506 to 0.685, 5 repetitions
          rate/raft-n3-none-1024/sustained | came to 2960 records/s (no interval
          rate/raft-n3-none-1024/sustained | caution: each rate was offered for less than 30 s
          rate/raft-n3-none-1024/sustained.median | came to 12000 records/s (95% CI
          rate/raft-n3-none-1024/sustained.median | caution: each rate was offered for less than 30 s
          """)
  void shouldCiteWhatTheSampleHolds(String id, String words) throws IOException {
    CitedFigure stored = new FigureIndex(bundle.figures()).find(FigureId.parse(id)).orElseThrow();
    CitedFigure figure = StoredReport.figure(bundle, stored);

    assertThat(figure).isIn(figures);
    assertThat(new Citation(bundle).of(Citation.Style.TEXT, figure)).contains(words);
  }

  @Test
  void shouldChangeNoStoredNumber() throws IOException {
    assertThat(numbers(figures)).isEqualTo(numbers(bundle.figures()));
  }

  private static List<String> numbers(List<CitedFigure> all) {
    return all.stream()
        .map(one -> one.id() + " " + one.value() + " " + one.low() + " " + one.high())
        .toList();
  }

  @Test
  void shouldStoreTheLimitsAndReadThemBack() {
    assertThat(FigureFiles.of(Json.parse(FigureFiles.json(figures)))).isEqualTo(figures);
    assertThat(FigureFiles.csv(figures)).contains(",RANGE,\r\n", ",MEASURED_CLUSTERS,true\r\n");
  }

  @Test
  void shouldStillSayThatTheSweepsReusedClusters() throws IOException {
    String note = "a trial took over the cluster or the JVMs of a latency repetition";

    assertThat(bundle.read("report/" + ReportFiles.HTML)).contains(note);
    assertThat(SharedRuns.rendered(SharedRuns.HEADLINE, ReportFiles.HTML)).contains(note);
    assertThat(SharedRuns.rendered(SharedRuns.STANDARD, ReportFiles.HTML)).doesNotContain(note);
  }

  @Test
  void shouldStateTheLimitsInTheReport() throws IOException {
    assertThat(
            SharedRuns.rendered(SharedRuns.HEADLINE, ReportFiles.MARKDOWN)
                + SharedRuns.rendered(SharedRuns.HEADLINE, ReportDocument.REFERENCE))
        .contains("| none (16.9 ms)")
        .contains("| 21.6 ms (range 20.7 to 67.0) |")
        .contains("covers only the clusters measured", "SHORT STEPS means that");
    assertThat(Jsoup.parse(SharedRuns.rendered(SharedRuns.HEADLINE, ReportFiles.HTML)).text())
        .contains("none (16.9 ms; 15.0 to 21.0)", "148 ms (95.4 to 200, too narrow)")
        .contains("SHORT STEPS: each rate was offered for less than 30 s");
  }
}
