package io.rvi.bench.render;

import io.rvi.bench.figure.CitedFigure;
import java.util.List;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.jsoup.parser.Parser;

/** An SVG image that grows downwards. */
final class Canvas {
  static final int MARGIN = 12;
  private static final int NARROW_BELOW = 500;

  final int width;
  private final boolean isFile;
  private final Plot plot;
  private final Element svg =
      Jsoup.parse("<svg xmlns='http://www.w3.org/2000/svg' role='img'/>", Parser.xmlParser())
          .child(0);
  private int height = MARGIN;

  Canvas(int width, boolean isFile, Plot plot) {
    this.width = width;
    this.isFile = isFile;
    this.plot = plot;
    svg.attr("font-family", "Helvetica, Arial, sans-serif");
    svg.appendElement("rect")
        .attr("width", "100%")
        .attr("height", "100%")
        .attr("fill", paint("paper"));
  }

  boolean isNarrow() {
    return width < NARROW_BELOW;
  }

  /**
   * Returns the SVG paint for a named colour. An image in an HTML page uses a CSS variable, so that
   * it follows the page's colour scheme. An SVG file uses a literal colour, for viewers without
   * CSS.
   */
  String paint(String colour) {
    return isFile ? Assets.lightColour(colour) : "var(--" + colour + ")";
  }

  /** Adds space at the bottom, and returns the y coordinate at which the new space starts. */
  int grow(int pixels) {
    height += pixels;
    return height - pixels;
  }

  /** Adds wrapped text at the bottom. */
  void paragraph(String colour, Font font, String text) {
    List<String> lines = font.wrap(text, width - 2 * MARGIN);
    shapes(colour).lines(font, MARGIN, grow(lines.size() * font.height()), "start", lines);
  }

  /** Adds an SVG group that draws in the named colour of the style sheet. */
  Shapes shapes(String colour) {
    return new Shapes(svg.appendText("\n").appendElement("g"), paint(colour), paint("paper"), 0);
  }

  /** Adds an SVG group that draws with the colour and symbol of a series. */
  Shapes series(String name) {
    int index = plot.series.indexOf(name);
    int look = Math.floorMod(plot.palette.indexOf(name), Shapes.SYMBOLS.size());
    Element group = svg.appendText("\n").appendElement("g").attr("class", "s" + index);
    return new Shapes(group, paint("s" + look), paint("paper"), look);
  }

  /** Adds an SVG group that shows one figure, with the figure's id and a tooltip. */
  Shapes mark(String name, CitedFigure figure, String label) {
    Shapes shapes = series(name);
    Element group = shapes.group();
    group.attr("class", "m " + group.className()).attr("data-id", figure.id().toString());
    group
        .appendElement("title")
        .text(
            Renderer.printable(
                label
                    + ": "
                    + figure.shortText()
                    + (figure.low() == null ? "" : " (" + figure.shortInterval() + ")")));
    return shapes;
  }

  Element finish(String label) {
    grow(MARGIN);
    return svg.attr("viewBox", "0 0 " + width + " " + height)
        .attr("width", Integer.toString(width))
        .attr("height", Integer.toString(height))
        .attr("aria-label", Renderer.printable(label));
  }
}
