package io.rvi.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.analysis.FigureIndex;
import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.testing.Reports;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks that every number in the report can be traced to a derived value, and from there to files
 * that exist.
 */
@Tag("slow")
final class TraceTest {
  private static final Pattern NUMBER = Pattern.compile("\\d+(\\.\\d+)?");

  private static Bundle bundle;
  private static FigureIndex figures;

  @BeforeAll
  static void write() throws IOException {
    bundle = SharedRuns.of(10);
    figures = new FigureIndex(bundle.figures());
  }

  @Test
  void shouldTraceEveryFigureToFilesThatTheManifestLists() throws IOException {
    assertThat(figures.all()).hasSizeGreaterThan(300);
    for (CitedFigure figure : figures.all()) {
      Provenance provenance = Provenance.of(bundle, figure);
      assertThat(bundle.sha256(provenance.derived())).as(figure.id().toString()).isPresent();
      assertThat(provenance.raw()).as(figure.id().toString()).isNotEmpty();
      for (String path : provenance.raw()) {
        assertThat(bundle.sha256(path)).as(path).isPresent();
      }
    }
  }

  @Test
  void shouldGiveEveryNumberOfThePagesTablesTheIdOfItsValue() throws IOException {
    String html = bundle.read("report/report.html");
    Matcher cells =
        Pattern.compile("<td class=\"number\"( data-id=\"([^\"]*)\")?[^>]*>(.*?)</td>")
            .matcher(html);
    int traced = 0;
    while (cells.find()) {
      String text =
          cells.group(3).replaceAll("<span class=\"ci\">.*?</span>", "").replaceAll("<[^>]*>", "");
      if (cells.group(2) == null) {
        assertThat(text).isEqualTo("-");
        continue;
      }
      assertShows(text, cells.group(2).split(" ", -1));
      traced++;
    }
    assertThat(traced).isGreaterThan(figures.ofSeveralTrials().size());
  }

  @Test
  void shouldKnowTheIdOfEveryMarkOfEveryDrawing() throws IOException {
    Matcher marks =
        Pattern.compile("<g class=\"m [^\"]*\" data-id=\"([^\"]*)\">")
            .matcher(bundle.read("report/report.html"));
    int count = 0;
    for (; marks.find(); count++) {
      assertThat(figures.find(FigureId.parse(marks.group(1)))).as(marks.group(1)).isPresent();
    }
    assertThat(count).isGreaterThan(100);
  }

  @Test
  void shouldTraceTheMarkdownSummary() throws IOException {
    String markdown = Reports.markdown(bundle);
    List<Element> rows =
        Jsoup.parse(bundle.read("report/report.html")).expectFirst(".summary").select("tbody tr");

    assertThat(rows).isNotEmpty();
    for (Element row : rows) {
      String line =
          markdown
              .lines()
              .filter(one -> one.startsWith("|"))
              .toList()
              .get(2 + row.elementSiblingIndex());
      String[] texts = line.substring(2, line.length() - 2).replace("\\", "").split(" \\| ", -1);
      assertThat(row.select("td[data-id]")).isNotEmpty();
      for (Element cell : row.select("td[data-id]")) {
        String[] ids = cell.attr("data-id").split(" ", -1);

        assertShows(texts[cell.elementSiblingIndex()], ids);
      }
    }
    Matcher ids = Pattern.compile("`(\\w+/[^`<]+/[^`]+)`").matcher(markdown);
    int count = 0;
    for (; ids.find(); count++) {
      assertThat(figures.find(FigureId.parse(ids.group(1)))).as(ids.group(1)).isPresent();
    }
    assertThat(count).isPositive();
  }

  /**
   * Asserts that the n-th number in the text is the rounded value of the figure with the n-th id. A
   * figure without a value must be shown as a dash or "n/a".
   */
  private static void assertShows(String text, String... ids) {
    Matcher numbers = NUMBER.matcher(text);
    List<Double> shown = new ArrayList<>();
    while (numbers.find()) {
      shown.add(Double.valueOf(numbers.group()));
    }
    for (int i = 0; i < ids.length; i++) {
      assertThat(figures.find(FigureId.parse(ids[i]))).as(ids[i]).isPresent();
      CitedFigure figure = figures.find(FigureId.parse(ids[i])).orElseThrow();
      Double value = figure.value();
      if (value == null) {
        assertThat(text).as(ids[i]).matches("-|n/a");
      } else {
        double due = text.endsWith(" %") ? 100 * value : value;
        assertThat(shown.get(i))
            .as(ids[i] + " shown as " + text)
            .isBetween(due * 0.99 - 1e-9, due * 1.01 + 1e-9);
      }
    }
  }
}
