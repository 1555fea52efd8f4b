package io.rvi.bench.render;

import io.rvi.bench.stats.IntervalKind;
import java.awt.geom.Line2D;
import java.awt.geom.Point2D;
import java.awt.geom.Rectangle2D;
import java.math.BigDecimal;
import java.util.List;
import java.util.stream.Collectors;
import org.jsoup.nodes.Element;

/**
 * An SVG group to draw into in one colour. Coordinates are pixels with one decimal, so that the
 * same data gives the same bytes everywhere.
 */
record Shapes(Element group, String paint, String paper, int symbol) {
  /**
   * The SVG paths of the point symbols. Each series gets its own symbol, so that series can be told
   * apart without colour.
   */
  static final List<String> SYMBOLS =
      List.of(
          "m-3.5 0a3.5 3.5 0 1 0 7 0a3.5 3.5 0 1 0-7 0z",
          "m-3-3h6v6h-6z",
          "m0-4l4 7h-8z",
          "m0-4l4 4-4 4-4-4z",
          "m0 4l4-7h-8z",
          "m-1-4h2v3h3v2h-3v3h-2v-3h-3v-2h3z");

  private static final List<String> DASHES = List.of("none", "6 4", "2 3", "9 3 2 3");

  private static String number(double value) {
    return BigDecimal.valueOf(Math.round(value * 10), 1).stripTrailingZeros().toPlainString();
  }

  private static String at(double x, double y) {
    return number(x) + " " + number(y);
  }

  void rule(double x1, double y1, double x2, double y2) {
    stroke("M" + at(x1, y1) + "L" + at(x2, y2), 1);
  }

  /** A segment of a curve. Variant 0 is solid, and the others are dashed in different ways. */
  void line(Line2D line, int variant) {
    stroke("M" + at(line.getX1(), line.getY1()) + "L" + at(line.getX2(), line.getY2()), 2)
        .attr("stroke-dasharray", DASHES.get(variant % DASHES.size()));
  }

  /** A line through many points. A single point is drawn as a dot. */
  void trace(List<Point2D> points, double width, double opacity) {
    String path =
        points.stream()
            .map(one -> at(one.getX(), one.getY()))
            .collect(Collectors.joining("L", "M", "h0"));
    stroke(path, width)
        .attr("stroke-opacity", number(opacity))
        .attr("stroke-linecap", "round")
        .attr("stroke-linejoin", "round");
  }

  /** Filled rectangles without an outline. */
  void boxes(List<Rectangle2D> boxes) {
    StringBuilder path = new StringBuilder();
    for (Rectangle2D box : boxes) {
      path.append('M').append(at(box.getMinX(), box.getMinY()));
      path.append('H').append(number(box.getMaxX())).append('V').append(number(box.getMaxY()));
      path.append('H').append(number(box.getMinX())).append('z');
    }
    group.appendElement("path").attr("d", path.toString()).attr("fill", paint);
  }

  /** An interval with a cap at each end. */
  void whisker(double x1, double y1, double x2, double y2, boolean isVertical, IntervalKind kind) {
    String cap = isVertical ? "m-5 0h10m-5 0" : "m0-4v8m0-4";
    Element line = stroke("M" + at(x1, y1) + cap + "L" + at(x2, y2) + cap, 1.5).addClass("ci");
    if (kind == IntervalKind.RANGE) {
      line.attr("stroke-dasharray", "3 2");
    }
  }

  void bar(double x, double y, double length, boolean isHollow) {
    stroke("M" + at(x, y - 6) + "h" + number(length) + "v12H" + number(x) + "z", 1)
        .attr("fill", paint)
        .attr("fill-opacity", isHollow ? "0" : "0.45");
  }

  void point(double x, double y, boolean isHollow) {
    stroke("M" + at(x, y) + SYMBOLS.get(symbol), 1.5).attr("fill", isHollow ? paper : paint);
  }

  /** Writes text centred on {@code y}; {@code anchor} is start, middle or end. */
  void text(Font font, double x, double y, String anchor, String text) {
    group
        .appendText(" ")
        .appendElement("text")
        .attr("x", number(x))
        .attr("y", number(y + font.size * 0.35))
        .attr("fill", paint)
        .attr("font-size", Integer.toString(font.size))
        .attr("font-weight", font.isBold ? "bold" : "normal")
        .attr("text-anchor", anchor)
        .text(Renderer.printable(text));
  }

  void lines(Font font, double x, double top, String anchor, List<String> lines) {
    for (int i = 0; i < lines.size(); i++) {
      text(font, x, top + (i + 0.5) * font.height(), anchor, lines.get(i));
    }
  }

  private Element stroke(String commands, double width) {
    return group
        .appendElement("path")
        .attr("d", commands)
        .attr("fill", "none")
        .attr("stroke", paint)
        .attr("stroke-width", number(width));
  }
}
