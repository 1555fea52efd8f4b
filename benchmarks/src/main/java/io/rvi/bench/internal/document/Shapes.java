package io.rvi.bench.internal.document;

import java.math.BigDecimal;
import java.util.List;
import org.jsoup.nodes.Element;

/**
 * An SVG group to draw into. Looks are classes of {@code chart.css}. Coordinates are pixels with
 * one decimal, so that the same data gives the same bytes everywhere.
 */
public final class Shapes {
  /** One outline per series, which tells them apart without colour. */
  private static final List<String> SYMBOLS =
      List.of(
          "m-5 0a5 5 0 1 0 10 0a5 5 0 1 0-10 0z",
          "m-4.5-4.5h9v9h-9z",
          "m0-6l6 11h-12z",
          "m0-6l6 6-6 6-6-6z",
          "m0 6l6-11h-12z",
          "m-2-6h4v4h4v4h-4v4h-4v-4h-4v-4h4z");

  private final Element group;
  private final int series;

  Shapes(Element group, int series) {
    this.group = group;
    this.series = series;
  }

  /** A number with at most one decimal. */
  public static String number(double value) {
    return BigDecimal.valueOf(Math.round(value * 10), 1).stripTrailingZeros().toPlainString();
  }

  static String at(double x, double y) {
    return number(x) + " " + number(y);
  }

  /** Draws a straight line. */
  public void line(String look, double x1, double y1, double x2, double y2) {
    path(look, "M" + at(x1, y1) + "L" + at(x2, y2));
  }

  /** Fills a rectangle in the colour of the series. */
  public void rect(double x, double y, double width, double height) {
    path(
        "fill",
        "M" + at(x, y) + "h" + number(width) + "v" + number(height) + "H" + number(x) + "z");
  }

  /** Writes text; {@code anchor} is start, middle or end. */
  public void text(String look, double x, double y, String anchor, String text) {
    label(look, anchor, text).attr("x", number(x)).attr("y", number(y));
  }

  void textUpwards(double x, double y, String text) {
    label("soft", "middle", text).attr("transform", "translate(" + at(x, y) + ") rotate(-90)");
  }

  void symbol(boolean isHollow, double x, double y) {
    String outline = SYMBOLS.get(Math.floorMod(series, SYMBOLS.size()));
    path(isHollow ? "hollow edge" : "fill edge", "M" + at(x, y) + outline);
  }

  void path(String look, String commands) {
    group.appendElement("path").attr("class", look).attr("d", commands);
  }

  private Element label(String look, String anchor, String text) {
    return group
        .appendElement("text")
        .attr("class", look)
        .attr("text-anchor", anchor)
        .text(Renderer.printable(text));
  }
}
