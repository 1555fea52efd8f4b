package io.rvi.bench.internal.document;

import io.rvi.bench.internal.document.Block.Definition;
import io.rvi.bench.internal.document.Block.Details;
import io.rvi.bench.internal.document.Block.Paragraph;
import io.rvi.bench.internal.document.Block.Style;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.result.FigureId;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jsoup.Jsoup;
import org.jsoup.nodes.DataNode;
import org.jsoup.nodes.Element;

/** Renders a document as one HTML file that works offline and is complete without its script. */
public final class HtmlRenderer extends Renderer {
  private final Document document;

  /** The row that links to each figure lead to. A figure can be listed twice; the last row wins. */
  private final Map<String, Element> anchors = new HashMap<>();

  private Element parent;

  private HtmlRenderer(Document document, Element parent) {
    this.document = document;
    this.parent = parent;
  }

  /** The page. */
  public static String render(Document document) {
    org.jsoup.nodes.Document page =
        Jsoup.parse(
            "<!DOCTYPE html><html lang=en><meta charset=utf-8>"
                + "<meta name=viewport content='width=device-width, initial-scale=1'>"
                + "<meta http-equiv=Content-Security-Policy>"
                + "<main></main><div id=tip role=status hidden></div>");
    page.outputSettings().prettyPrint(false);
    page.expectFirst("[http-equiv]").attr("content", Assets.policy());
    page.title(printable(document.title()));
    line(page.head(), "style").appendChild(new DataNode(Assets.CHART_STYLE + Assets.PAGE_STYLE));
    line(page.body(), "script").appendChild(new DataNode(Assets.SCRIPT));
    new HtmlRenderer(document, page.expectFirst("main")).body();
    return page.outerHtml() + "\n";
  }

  private void body() {
    Element header = line(parent, "header");
    element(header, "h1", document.title());
    addTo(header, document.header());
    Element toggles = line(header, "div").addClass("toggles").attr("hidden", true);
    element(toggles, "span", "Show:");
    for (String name : document.series()) {
      element(toggles, "button", name)
          .attr("type", "button")
          .attr("aria-pressed", "true")
          .attr("data-series", "s" + document.series().indexOf(name));
    }
    add(document.sections());
    anchors.forEach((id, row) -> row.id(id));
  }

  private void addTo(Element container, List<Block> blocks) {
    Element outer = parent;
    parent = container;
    add(blocks);
    parent = outer;
  }

  @Override
  void heading(Section section) {
    line(parent, "h" + level).id(section.id()).text(printable(section.title()));
  }

  @Override
  void paragraph(Paragraph paragraph) {
    Element element = line(parent, paragraph.style() == Style.NAVIGATION ? "nav" : "p");
    inline(element.addClass(paragraph.style().name().toLowerCase(Locale.ROOT)), paragraph.text());
  }

  @Override
  void items(List<Sentence> items) {
    if (!items.isEmpty()) {
      Element list = line(parent, "ul");
      items.forEach(item -> inline(line(list, "li"), item));
    }
  }

  @Override
  void definitions(List<Definition> entries) {
    Element list = line(parent, "dl");
    for (Definition entry : entries) {
      Element term = line(list, "dt");
      element(term, "span", entry.label() + " ").addClass("soft");
      term.appendText(printable(entry.term()));
      inline(line(list, "dd"), entry.text());
    }
  }

  @Override
  void details(Details details) {
    Element container = line(parent, "details");
    element(container, "summary", details.summary());
    addTo(container, details.blocks());
  }

  @Override
  void table(Table table) {
    Element element = scrolling(parent, table.caption()).appendElement("table");
    element(element, "caption", table.caption());
    Element head = line(element, "thead").appendElement("tr");
    for (Table.Heading heading : table.headings()) {
      element(head, "th", heading.title())
          .attr("scope", "col")
          .addClass(heading.isNumber() ? "number" : "words");
    }
    Element body = line(element, "tbody");
    for (Table.Row row : table.rows()) {
      Element line = line(body, "tr");
      if (document.series().contains(row.series())) {
        line.attr("class", "row s" + document.series().indexOf(row.series()));
      }
      if (!row.anchor().isEmpty()) {
        anchors.put(row.anchor(), line);
      }
      for (int i = 0; i < row.cells().size(); i++) {
        cell(line, row, row.cells().get(i), table.headings().get(i));
      }
    }
  }

  private void cell(Element line, Table.Row row, Table.Cell cell, Table.Heading heading) {
    List<String> ids = document.citable(cell).stream().map(FigureId::toString).toList();
    Element element = line.appendElement("td");
    if (!ids.isEmpty()) {
      element.attr("class", "number").attr("data-id", String.join(" ", ids));
    } else if (heading.isNumber()) {
      element.attr("class", "plain");
    }
    if (ids.isEmpty() || ids.contains(row.anchor())) {
      element.text(printable(cell.text()));
    } else {
      element(element, "a", cell.text()).attr("href", "#" + ids.get(0));
    }
    if (!cell.detail().isEmpty()) {
      element.appendElement("br");
      element(element, "span", cell.detail()).addClass("ci");
    }
  }

  @Override
  void chart(Chart chart) {
    // The toggles hide series by position, which is right only if the chart has the same series.
    boolean toggles = chart.plot().series().equals(document.series());
    Element section =
        line(parent, "section").addClass(toggles ? "toggled" : "fixed").id(chart.id());
    element(section, "h" + level, chart.title());
    Element figure = line(section, "figure");
    scrolling(figure, "Chart").appendChild(chart.plot().element(chart.title()));
    Element caption = line(figure, "figcaption");
    if (!chart.stamp().isEmpty()) {
      element(caption, "strong", chart.stamp() + ". ");
    }
    caption.appendText(printable(chart.caption()) + " ");
    element(caption, "span", chart.footer()).addClass("soft");
    List<CitedFigure> figures = chart.plot().figures();
    Table data = Table.ofFigures("Figures drawn: " + chart.id(), figures);
    addTo(section, List.of(new Details("Data: " + figures.size() + " figures", List.of(data))));
    String csv = Base64.getEncoder().encodeToString(chart.csv().getBytes(StandardCharsets.UTF_8));
    Element download =
        element(section, "a", chart.id() + ".csv").attr("download", chart.id() + ".csv");
    section
        .expectFirst("summary")
        .after(download.attr("href", "data:text/csv;charset=utf-8;base64," + csv));
  }

  private static void inline(Element to, Sentence sentence) {
    for (Sentence.Piece piece : sentence.pieces()) {
      String href = "#" + piece.target();
      switch (piece.kind()) {
        case TEXT -> to.appendText(printable(piece.text()));
        case CODE -> element(to, "code", piece.text());
        case LINK ->
            element(to.appendText(" "), "a", piece.text()).addClass("more").attr("href", href);
        case FIGURE ->
            element(to, "a", piece.text())
                .addClass("figure")
                .attr("data-id", piece.target())
                .attr("href", href);
      }
    }
  }

  /** A region that scrolls sideways when its content is too wide, also by keyboard. */
  private static Element scrolling(Element to, String label) {
    return line(to, "div")
        .addClass("scroll")
        .attr("tabindex", "0")
        .attr("role", "region")
        .attr("aria-label", printable(label));
  }

  private static Element element(Element to, String tag, String text) {
    return to.appendElement(tag).text(printable(text));
  }

  /** An element on a new source line, which keeps stored pages diffable. */
  private static Element line(Element to, String tag) {
    return to.appendText("\n").appendElement(tag);
  }
}
