package io.rvi.bench.render;

import java.util.List;
import java.util.Locale;

/**
 * A heading and its content. Nesting sets the heading's level.
 *
 * @param id the anchor for links to the section
 * @param firstScreen the blocks of this section that the first screen (the summary that opens a
 *     report) shows in addition to its table of metrics
 */
public record Section(String id, String title, List<Block> blocks, List<Block> firstScreen)
    implements Block {
  /** A section that appears only in the full report, not on the first screen. */
  public Section(String id, String title, List<Block> blocks) {
    this(id, title, blocks, List.of());
  }

  /** A section of the given blocks. */
  public Section(String id, String title, Block... blocks) {
    this(id, title, List.of(blocks));
  }

  /** A section whose id follows from its title, such as {@code power-loss}. */
  public static Section of(String title, Block... blocks) {
    return new Section(title.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-"), title, blocks);
  }

  /** Returns a copy of this section whose blocks all appear on the first screen. */
  public Section onFirstScreen() {
    return new Section(id, title, blocks, blocks);
  }
}
