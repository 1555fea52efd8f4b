package io.rvi.bench.internal.documents.render;

import java.util.List;
import java.util.Locale;

/**
 * A heading and its content. Nesting sets the heading's level.
 *
 * @param id the target of links to it
 * @param firstScreen what a run's first screen shows of it, besides the table of metrics
 */
public record Section(String id, String title, List<Block> blocks, List<Block> firstScreen)
    implements Block {
  /** A section that only the whole report shows. */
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

  /** The same section, which the first screen shows whole. */
  public Section onFirstScreen() {
    return new Section(id, title, blocks, blocks);
  }
}
