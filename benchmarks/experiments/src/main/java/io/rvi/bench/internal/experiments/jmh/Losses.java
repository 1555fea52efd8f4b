package io.rvi.bench.internal.experiments.jmh;

import java.util.List;

/**
 * Where forks lost acknowledged records. JMH's results cannot always show it, because they omit
 * warm-ups and the iteration that failed.
 *
 * @param cells see {@link #name}
 */
public record Losses(int version, List<String> cells) {

  public static final int VERSION = 1;

  /** The name of this record's file in {@code raw/}, which exists only if records were lost. */
  public static final String FILE = "jmh-losses.json";

  static final Losses NONE = new Losses(VERSION, List.of());

  /** Copies the list, and refuses the format of a later release. */
  public Losses {
    if (version != VERSION) {
      throw new IllegalArgumentException(
          FILE + " has version " + version + "; use the rvi release that wrote it");
    }
    cells = List.copyOf(cells);
  }

  /** Names a cell of the combination that has the given {@link Combination#directory}. */
  public static String name(String directory, String cell) {
    return directory + "/" + cell;
  }
}
