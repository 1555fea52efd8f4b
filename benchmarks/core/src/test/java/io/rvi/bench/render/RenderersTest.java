package io.rvi.bench.render;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.render.Block.Answer;
import io.rvi.bench.render.Block.Details;
import io.rvi.bench.render.Block.Group;
import io.rvi.bench.render.Block.Items;
import io.rvi.bench.render.Block.Paragraph;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.commonmark.parser.Parser;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests escaping in all three output formats. */
final class RenderersTest {
  private static final CitedFigure FIGURE = CitedFigure.of(FigureId.parse("x/cell/p50"), 2, "ms");

  /**
   * Builds a document with every kind of block, and puts the given text in every place that accepts
   * text.
   */
  private static Document document(String text) {
    Sentence sentence = new Sentence().say(text + " ").code(text).say(" ").show(FIGURE, text);
    Table.Row row = new Table.Row("", List.of(new Table.Cell(text, List.of(FIGURE.id()), text)));
    BarPlot plot = new BarPlot(List.of(text), text);
    plot.add(text, text, text, FIGURE);
    Table table = new Table(text, List.of(Table.Heading.text(text)), List.of(row));
    Section section =
        new Section(
            "id",
            text,
            new Paragraph(text),
            new Details(new Section("details", text, new Items(List.of(sentence)))),
            new Group("options", List.of(table)),
            new Answer(text, new Chart("chart", sentence, text, text, List.of(text), plot)));
    return new Document(text, List.of(), List.of(section), List.of(text), Set.of(FIGURE.id()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "</title><b>bold</b>",
        "\"' a=\"&amp;",
        "# *a* `b` [c](d) | \\e",
        "1. one",
        "- two"
      })
  void shouldKeepTextAsTextInEveryFormat(String text) {
    List<Function<Document, String>> formats =
        List.of(
            document -> Jsoup.parse(HtmlRenderer.render(document)).text(),
            RenderersTest::markdownAsRead,
            document -> String.join("\n", TextRenderer.render(document.sections(), 500)));

    for (Function<Document, String> format : formats) {
      String plain = format.apply(document("WORD"));
      assertThat(format.apply(document(text)))
          .contains(text)
          .isEqualToIgnoringWhitespace(plain.replace("WORD", text));
    }
  }

  @Test
  void shouldWriteNoControlCharacters() {
    Document document = document("a\u001b[31m\u009bb");

    assertThat(
            HtmlRenderer.render(document)
                + MarkdownRenderer.render(document)
                + TextRenderer.render(document.sections(), 80))
        .doesNotContain("\u001b", "\u009b");
  }

  private static String markdownAsRead(Document document) {
    return Jsoup.parse(
            org.commonmark.renderer.html.HtmlRenderer.builder()
                .build()
                .render(Parser.builder().build().parse(MarkdownRenderer.render(document))))
        .text();
  }
}
