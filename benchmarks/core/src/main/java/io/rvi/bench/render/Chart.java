package io.rvi.bench.render;

import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.stats.Mark;
import java.util.List;
import java.util.StringJoiner;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.jsoup.parser.Parser;

/**
 * A plot with everything needed to read it on its own.
 *
 * @param id the anchor for links to the chart, and the name of its files
 * @param finding what the chart shows. An SVG file has it as its heading, whereas an HTML page
 *     prints it beside the chart
 * @param title what is plotted; empty if the labels already say that
 * @param warning a caveat that restricts the use of the chart; may be empty
 * @param footer paragraphs with the chart's sample size, conditions and id
 */
public record Chart(
    String id, Sentence finding, String title, String warning, List<String> footer, Plot plot)
    implements Block {
  static final int PAGE_WIDTH = 660;
  static final int PHONE_WIDTH = 360;
  private static final int FILE_WIDTH = 800;

  /** The path of the chart's files relative to the document, without their extension. */
  public String path() {
    return "figures/" + id;
  }

  /** The chart as a standalone SVG file, on white. */
  public String svg() {
    return file(standalone(FILE_WIDTH));
  }

  /**
   * Returns the chart as a standalone SVG file that adapts to a dark colour scheme, because a
   * Markdown viewer may use one.
   */
  public String adaptiveSvg() {
    return adaptiveSvg(FILE_WIDTH);
  }

  /** Like {@link #adaptiveSvg}, but laid out for a phone, which would shrink that file's text. */
  public String narrowSvg() {
    return adaptiveSvg(PHONE_WIDTH);
  }

  private String adaptiveSvg(int width) {
    Element svg = standalone(width);
    svg.prependElement("style").text(Assets.darkChartStyle());
    return file(svg);
  }

  private Element standalone(int width) {
    Canvas canvas = new Canvas(width, true, plot);
    canvas.paragraph("ink", Font.HEADLINE, finding.text());
    canvas.grow(4);
    canvas.paragraph("soft", Font.PLAIN, subtitle());
    return draw(canvas);
  }

  private String subtitle() {
    return title.equals(finding.text()) ? "" : title;
  }

  private static String file(Element svg) {
    return Jsoup.parse("<?xml version='1.0' encoding='UTF-8'?>\n", Parser.xmlParser())
            .appendChild(svg)
            .outerHtml()
        + "\n";
  }

  /** The plotted figures as CSV. */
  public String csv() {
    return plot.csv();
  }

  Element element(int width) {
    Canvas canvas = new Canvas(width, false, plot);
    canvas.paragraph("ink", Font.TITLE, title);
    return draw(canvas);
  }

  private Element draw(Canvas canvas) {
    plot.draw(canvas);

    StringJoiner hollow = new StringJoiner(", ", " Hollow: ", ".").setEmptyValue("");
    Mark.legend(plot.drawn().flatMap(one -> one.marks().stream())).ifPresent(hollow::add);
    if (plot.drawn().anyMatch(CitedFigure::atLeast)) {
      hollow.add("≥ lower bound");
    }
    canvas.paragraph("caution", Font.SMALL, warning + hollow);
    footer.forEach(text -> canvas.paragraph("soft", Font.SMALL, text));
    return canvas.finish(
        ((subtitle().isEmpty() ? "" : title + ". ") + finding.text() + " " + warning).strip());
  }
}
