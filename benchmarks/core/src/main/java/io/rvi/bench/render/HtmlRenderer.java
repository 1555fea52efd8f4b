package io.rvi.bench.render;

import io.rvi.bench.figure.FigureId;
import io.rvi.bench.render.Block.Answer;
import io.rvi.bench.render.Block.Conclusion;
import io.rvi.bench.render.Block.Group;
import io.rvi.bench.render.Block.Matrix;
import io.rvi.bench.render.Block.Paragraph;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import org.jsoup.Jsoup;
import org.jsoup.nodes.DataNode;
import org.jsoup.nodes.Element;

/** Renders a document as one HTML file that works offline and is complete without its script. */
public final class HtmlRenderer extends Renderer {
  private final Document document;

  private Element parent;

  private HtmlRenderer(Document document, Element parent) {
    this.document = document;
    this.parent = parent;
  }

  /** Returns the HTML text of the page. */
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
    line(page.head(), "style").appendChild(new DataNode(Assets.PAGE_STYLE));
    line(page.body(), "script").appendChild(new DataNode(Assets.SCRIPT));
    new HtmlRenderer(document, page.expectFirst("main")).body();
    return page.outerHtml() + "\n";
  }

  /** Renders a sentence as inline HTML, for a {@link Form}'s data. */
  public static String fragment(Sentence sentence) {
    org.jsoup.nodes.Document page = org.jsoup.nodes.Document.createShell("");
    page.outputSettings().prettyPrint(false);
    inline(page.body(), sentence);
    return page.body().html();
  }

  private void body() {
    Element header = line(parent, "header");
    element(header, "h1", document.title());
    Element toggles = line(header, "div").addClass("toggles").attr("hidden", true);
    element(toggles, "span", "Show:");
    for (String name : document.series()) {
      element(toggles, "button", name)
          .attr("type", "button")
          .attr("aria-pressed", "true")
          .attr("data-series", "s" + document.series().indexOf(name));
    }
    add(document.header());
    add(document.sections());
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
    Element element = line(parent, "p");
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
  void group(Group group) {
    addTo(line(parent, "div").addClass(group.layout()), group.blocks());
  }

  @Override
  void answer(Answer answer) {
    Element section = line(parent, "section").addClass("answer");
    element(section, "h" + level, answer.question());
    element(section, "p", answer.caveat());
    addTo(section, List.of(answer.chart()));
  }

  @Override
  void form(Form form) {
    Element review = line(parent, "div").id("review");
    Element controls = line(review, "form").attr("autocomplete", "off");
    for (Form.Fieldset fieldset : form.fieldsets()) {
      // Without the script, the controls stay disabled but still show the values that the blocks
      // assume.
      Element box = line(controls, "fieldset").attr("disabled", true);
      element(box, "legend", fieldset.title());
      fieldset.controls().forEach(control -> control(box, control));
    }
    // Escaping "<" ensures that no text in the data can end the script element or start a comment.
    line(review, "script")
        .attr("type", "application/json")
        .appendChild(new DataNode(form.data().replace("<", "\\u003c")));
    addTo(review, form.blocks());
  }

  private static void control(Element to, Form.Control control) {
    Element label = line(to, "label").text(printable(control.label()));
    if (control.options().isEmpty()) {
      label
          .append("<input type=number min=0.001 step=any placeholder=any>")
          .expectFirst("input")
          .attr("name", control.name())
          .attr("value", control.value());
      return;
    }
    Element select = label.appendElement("select").attr("name", control.name());
    for (Form.Option option : control.options()) {
      element(select, "option", option.label())
          .attr("value", option.value())
          .attr("selected", option.value().equals(control.value()));
    }
  }

  @Override
  void matrix(Matrix matrix) {
    Element table = scrolling(parent, matrix.caption()).appendElement("table").addClass("matrix");
    table.attr("style", "--columns: " + (matrix.head().size() - 1));
    Element head = line(table, "thead").appendElement("tr");
    matrix.head().forEach(one -> inline(head.appendElement("th").attr("scope", "col"), one));
    Element body = line(table, "tbody");
    for (List<Sentence> row : matrix.rows()) {
      Element line = line(body, "tr");
      inline(line.appendElement("th").attr("scope", "row"), row.get(0));
      row.stream().skip(1).forEach(cell -> inline(line.appendElement("td"), cell));
    }
  }

  @Override
  void conclusion(Conclusion conclusion) {
    Element section =
        line(parent, "section").attr("data-bundle", String.join(" ", conclusion.bundles()));
    addTo(section, List.of(conclusion.chart()));
  }

  @Override
  void details(Section section) {
    Element container = line(parent, "details");
    element(container.appendElement("summary"), "h" + level, section.title()).id(section.id());
    addTo(container, section.blocks());
  }

  @Override
  void table(Table table) {
    Element element = scrolling(parent, table.caption()).appendElement("table");
    element.attr("style", "--columns: " + (table.headings().size() - 1));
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

      if (!row.anchor().isEmpty()) {
        line.id(row.anchor());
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
    Element figure = line(parent, "figure").id(chart.id());
    figure.appendChild(chart.element(Chart.PAGE_WIDTH).attr("class", "plot wide"));
    figure.appendChild(chart.element(Chart.PHONE_WIDTH).attr("class", "plot narrow"));
    Element links = line(figure, "figcaption").text("Download");
    download(element(links, "a", "SVG"), chart.id() + ".svg", "image/svg+xml", chart.svg());
    element(links, "button", "PNG").attr("type", "button").attr("hidden", true);
    download(element(links, "a", "CSV"), chart.id() + ".csv", "text/csv", chart.csv());
  }

  private static void download(Element link, String name, String type, String content) {
    String data = Base64.getEncoder().encodeToString(content.getBytes(StandardCharsets.UTF_8));
    link.attr("download", name).attr("href", "data:" + type + ";charset=utf-8;base64," + data);
  }

  private static void inline(Element to, Sentence sentence) {
    for (Sentence.Piece piece : sentence.pieces()) {
      String href = "#" + piece.target();
      switch (piece.kind()) {
        case TEXT -> to.appendText(printable(piece.text()));
        case CODE -> element(to, "code", piece.text());
        case COMMAND -> element(to.appendText(" "), "code", piece.text()).addClass("command");
        case STRONG -> element(to, "strong", piece.text());
        case TAG -> element(to, "span", piece.text()).addClass(piece.target());
        case LABEL -> element(to.appendText(" "), "small", piece.text());
        case FILE -> element(to, "a", piece.text()).attr("href", piece.target());
        // Use a span, because a real button would allow a line break before the punctuation that
        // follows.
        case CITED ->
            element(to, "span", piece.text())
                .attr("role", "button")
                .attr("tabindex", "0")
                .attr("data-cite", piece.target());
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

  /**
   * Adds a region that scrolls sideways when its content is too wide. It can also be scrolled with
   * the keyboard.
   */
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
