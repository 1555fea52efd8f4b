package io.rvi.bench.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.bench.analysis.DescribedFigure;
import io.rvi.bench.analysis.Measurement;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.render.TextRenderer;
import io.rvi.bench.stats.Mark;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests the output formats that are generated from one declaration of columns. */
final class ColumnsTest {
  private record Trial(String cell, Figure time, @Nullable Integer lost) {}

  private static final List<Trial> ROWS =
      List.of(
          new Trial("a", Figure.of(1.5, "ms", 3).withMarks(List.of(Mark.NOT_STEADY)), 7),
          new Trial("b", Figure.missing("ms", "void"), null));

  @Test
  void shouldDeriveDisplayCsvAndFiguresFromOneDeclaration() {
    Columns<Trial> c = new Columns<>(row -> "x/" + row.cell() + "/");
    c.show("cell", Trial::cell).csv("cell");
    c.show("time", Trial::time).csv("time_ms").cite("p50").means("The median time.");
    c.csv("lost", Trial::lost).cite("lost", "records").means("The records lost.");

    assertThat(c.csvText(ROWS)).isEqualTo("cell,time_ms,lost\r\na,1.500,7\r\nb,,\r\n");
    assertThat(
            DescribedFigure.figures(
                c.described(ROWS, row -> Measurement.ofTrials("x", row.cell(), 1))))
        .extracting(figure -> figure.id() + " " + figure.text())
        .containsExactly("x/a/p50 1.5 ms [NOT STEADY]", "x/a/lost 7 records", "x/b/p50 n/a");
    assertThat(TextRenderer.render(c.section("Title", "", ROWS, List.of()).blocks(), 80))
        .containsExactly(
            "cell         time", "a     1.50 ms [n]", "b             n/a", "- [n] NOT STEADY");
  }

  @Test
  void shouldQuoteCsvTextAndDisarmFormulasButNotNegativeNumbers() {
    Columns<Object> c = new Columns<>();
    c.csv("value", row -> row);

    assertThat(c.csvText(List.of("a,\"b\"", "two\nlines", "=1+1", "-1+1", -1.5)).split("\r\n", -1))
        .containsExactly(
            "value", "\"a,\"\"b\"\"\"", "\"two\nlines\"", "'=1+1", "'-1+1", "-1.500", "");
  }

  @Test
  void shouldRefuseTwoCsvColumnsOfOneName() {
    Columns<Trial> c = new Columns<>();
    c.csv("cell", Trial::cell);
    c.csv("cell", Trial::lost);

    assertThatThrownBy(() -> c.csvText(ROWS)).hasMessage("two CSV columns are named cell");
  }
}
