package io.rvi.bench.internal.document;

import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.stats.Mark;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.jsoup.parser.Parser;

/** The drawing of a chart: a key, a grid of panels, and a record of every figure in them. */
public final class Plot {
  /** The width in pixels. */
  public static final int WIDTH = 900;

  private static final int LEFT = 70;
  private static final int RIGHT = 40;
  private static final int ABOVE_PANEL = 40;
  private static final int BELOW_PANEL = 48;
  private static final int LINE = 18;

  /** An upper bound on the mean width of a letter, whatever font a viewer has. */
  private static final int LETTER = 9;

  private final Element svg =
      Jsoup.parse(
              "<svg xmlns='http://www.w3.org/2000/svg' class='plot' role='img'/>",
              Parser.xmlParser())
          .child(0);
  private final List<String> series;
  private final Set<CitedFigure> figures = new LinkedHashSet<>();
  private int height = LINE;
  private int panels;

  /** An empty plot. Up to six series get a colour and a symbol of their own, by position. */
  public Plot(List<String> series) {
    this.series = List.copyOf(series);
    int x = LEFT;
    for (String name : series) {
      int width = 36 + LETTER * name.length();
      if (x > LEFT && x + width > WIDTH) {
        x = LEFT;
        height += LINE;
      }
      Shapes key = shapes(name);
      key.symbol(false, x + 5, height - 4);
      key.text("", x + 15, height, "start", name);
      x += width;
    }
  }

  /** Adds the next panel of a grid that has so many columns. */
  public Panel panel(int columns, int panelHeight, Scale across, Scale up) {
    int column = panels++ % columns;
    if (column == 0) {
      grow(ABOVE_PANEL + panelHeight + BELOW_PANEL);
    }
    int step = WIDTH / columns;
    int bottom = height - BELOW_PANEL;
    Panel.Box box =
        new Panel.Box(
            column * step + LEFT, bottom - panelHeight, (column + 1) * step - RIGHT, bottom);
    return new Panel(this, box, across, up);
  }

  /** Adds room at the bottom and returns where it starts. */
  public int grow(int pixels) {
    height += pixels;
    return height - pixels;
  }

  /** A group in the colour of a series; any other name gives a neutral one. */
  public Shapes shapes(String name) {
    return new Shapes(group("", name), series.indexOf(name));
  }

  /** A group that shows one figure: it carries the figure's id, and a tooltip. */
  public Shapes mark(String name, CitedFigure figure, String label) {
    include(figure);
    Element group = group("m ", name).attr("data-id", figure.id().toString());
    group.appendElement("title").text(Renderer.printable(label + ": " + figure.shortText()));
    return new Shapes(group, series.indexOf(name));
  }

  private Element group(String look, String name) {
    String colour = series.contains(name) ? "s" + series.indexOf(name) : "neutral";
    return svg.appendText("\n").appendElement("g").attr("class", look + colour);
  }

  /** Adds a figure to the chart's data without drawing it. */
  public void include(CitedFigure figure) {
    figures.add(figure);
  }

  /** Every figure drawn or included, in that order. */
  public List<CitedFigure> figures() {
    return List.copyOf(figures);
  }

  List<String> series() {
    return series;
  }

  /** The plot for a page, which supplies the style and prints the stamp itself. */
  Element element(String label) {
    return finish(label, List.of());
  }

  String file(String label, String stamp) {
    Element file =
        finish(label, stamp.isEmpty() ? List.of() : TextRenderer.wrap(stamp, WIDTH / LETTER));
    file.prependElement("style").text(Assets.CHART_STYLE);
    return Jsoup.parse("<?xml version='1.0' encoding='UTF-8'?>\n", Parser.xmlParser())
            .appendChild(file)
            .outerHtml()
        + "\n";
  }

  private Element finish(String label, List<String> stamp) {
    Element copy = svg.clone();
    List<String> notes = new ArrayList<>();
    Mark.legend(figures.stream().flatMap(figure -> figure.marks().stream())).ifPresent(notes::add);
    notes.addAll(stamp);
    int total = height;
    for (String note : notes) {
      total += LINE;
      new Shapes(copy, 0)
          .text(stamp.contains(note) ? "strong" : "soft", 4, total - 6, "start", note);
    }
    return copy.attr("viewBox", "0 0 " + WIDTH + " " + total)
        .attr("width", Integer.toString(WIDTH))
        .attr("height", Integer.toString(total))
        .attr("aria-label", Renderer.printable(label));
  }
}
