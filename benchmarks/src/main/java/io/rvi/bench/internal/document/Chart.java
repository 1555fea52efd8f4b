package io.rvi.bench.internal.document;

import io.rvi.bench.result.FigureFiles;

/**
 * A plot and the text that goes with it.
 *
 * @param id the target of links to it, and the name of its files
 * @param title the finding, in a sentence
 * @param caption how to read it
 * @param stamp what restricts its use; may be empty
 * @param footer its sample size, conditions and ids
 */
public record Chart(String id, String title, String caption, String stamp, String footer, Plot plot)
    implements Block {
  /** Where its files lie beside a document, without their extension. */
  public String path() {
    return "figures/" + id;
  }

  /** The chart as a stand-alone SVG file. */
  public String svg() {
    return plot.file(title, stamp);
  }

  /** The plotted figures as CSV. */
  public String csv() {
    return FigureFiles.csv(plot.figures());
  }
}
