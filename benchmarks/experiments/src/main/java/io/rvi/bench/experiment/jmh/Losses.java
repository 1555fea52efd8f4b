package io.rvi.bench.experiment.jmh;

import java.util.List;

/**
 * Lists the cells in which forks lost acknowledged records. JMH's results cannot always show a
 * loss, because they omit warm-ups and the iteration that failed.
 *
 * @param cells the affected cells, named by {@link #name}
 */
public record Losses(int version, List<String> cells) {

  public static final int VERSION = 1;

  /** The name of this record's file in {@code raw/}, which exists only if records were lost. */
  public static final String FILE = "jmh-losses.json";

  static final Losses NONE = new Losses(VERSION, List.of());

  /** Copies the list, and rejects a format version that this release does not know. */
  public Losses {
    if (version != VERSION) {
      throw new IllegalArgumentException(
          FILE + " has version " + version + "; use the rvi release that wrote it");
    }
    cells = List.copyOf(cells);
  }

  /**
   * Returns the name of a cell in this record. The cell's combination is identified by its {@link
   * Combination#directory}.
   */
  public static String name(String directory, String cell) {
    return directory + "/" + cell;
  }
}
