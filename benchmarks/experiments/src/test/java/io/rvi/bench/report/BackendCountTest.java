package io.rvi.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.figure.DecisionTable.Row;
import io.rvi.bench.plan.Cell;
import io.rvi.spi.ReplicationProtocol;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tables and charts for one to six backends, with or without a declared protocol. */
@Tag("slow")
final class BackendCountTest {
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6})
  void shouldTellEveryBackendApart(int count) {
    Row[] rows = Samples.backends(count).rows().toArray(Row[]::new);
    Element page = page(rows);

    List<Element> medians =
        page.select("#latency-by-replicas .wide .m[data-id*=-n3-][data-id$=p50]");
    assertThat(medians).hasSize(count).extracting(Element::className).doesNotHaveDuplicates();
    assertThat(medians)
        .extracting(mark -> mark.expectFirst("path").attr("d").replaceFirst("M[^m]*", ""))
        .doesNotHaveDuplicates();
    assertThat(page.text().toLowerCase(Locale.ROOT)).doesNotContain("isr", "raft", "zookeeper");
    for (int i = 0; i < count; i++) {
      String name = rows[i].backend();
      assertThat(page.expectFirst("button[data-series=s" + i + "]").text()).isEqualTo(name);
      assertThat(page.expectFirst(".summary thead").text()).contains(name);
      assertThat(page.expectFirst("style").data()).contains("--s" + i + ":", ".off-s" + i);
      assertThat(page.select("#latency-by-replicas .s" + i + " text").eachText()).contains(name);
      assertThat(page.expectFirst("h1").text()).contains(name);
    }
  }

  @Test
  void shouldShowMeasurementsButNoTheoryForAnUndeclaredBackend() {
    Row other = Samples.row("other", 2, -1, 1);
    Element page = page(other, Samples.row("raft", 3, 1, 1));

    assertThat(page.outerHtml())
        .contains("tolerance/other-n2-none-1024/writes-resume.measured")
        .doesNotContain("tolerance/other-n2-none-1024/writes-resume.theory");
    assertThat(page.text()).doesNotContain("ZooKeeper", "contrary to theory");
    assertThat(Samples.values(page, "Crashes survived")).containsExactly("1†");
  }

  @Test
  void shouldKeepTheColourOfABackendThatRunsAlone() {
    Cell.Declaration majority = new Cell.Declaration(ReplicationProtocol.MAJORITY, false);
    ReportData plain = Samples.data(Samples.table(Samples.row("raft", 3, 1, 1)));
    ReportData alone = Samples.declaring(plain, Map.of("raft", majority));

    assertThat(Samples.page(alone).select("#latency-by-replicas .m text").eachAttr("fill"))
        .containsOnly("var(--s1)");
  }

  @Test
  void shouldGiveEveryLinkOneTarget() throws IOException {
    Element full = Jsoup.parse(SharedRuns.of(10).read("report/report.html"));

    for (Element page : List.of(full, page(Samples.row("isr", 3, 2, 2)), page())) {
      List<String> ids = page.select("[id]").stream().map(one -> "#" + one.id()).toList();
      assertThat(ids).doesNotHaveDuplicates();
      assertThat(page.select("a[href^=#]").eachAttr("href")).isNotEmpty().allMatch(ids::contains);
    }
  }

  private static Element page(Row... rows) {
    return Samples.page(Samples.data(Samples.table(rows)));
  }
}
