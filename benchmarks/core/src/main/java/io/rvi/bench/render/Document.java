package io.rvi.bench.render;

import io.rvi.bench.figure.FigureId;
import java.util.List;
import java.util.Set;

/**
 * A whole document.
 *
 * @param header what precedes the first section
 * @param series the names that a reader can hide in tables and charts, in the order of their
 *     colours
 * @param figures the figure ids that can be cited. Table cells do not show any other id
 */
public record Document(
    String title,
    List<Block> header,
    List<Block> sections,
    List<String> series,
    Set<FigureId> figures) {
  List<FigureId> citable(Table.Cell cell) {
    return cell.ids().stream().filter(figures::contains).toList();
  }
}
