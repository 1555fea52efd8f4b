package io.rvi.bench.analysis;

import io.rvi.bench.figure.DecisionTable.Row;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The parts of a cell's name. */
public record CellName(String cell, String backend, int replicas, int minInSync, String flush) {
  private static final Pattern FORM = Pattern.compile("(.+?)-n(\\d+)(?:-m(\\d+))?-([a-z]+)-\\d+");

  /**
   * Parses a cell's name. Returns empty for a name of another form, such as that of a theoretical
   * configuration.
   */
  public static Optional<CellName> of(String cell) {
    Matcher name = FORM.matcher(cell);
    if (!name.matches()) {
      return Optional.empty();
    }
    int replicas = Integer.parseInt(name.group(2));
    int minInSync = name.group(3) == null ? 1 : Integer.parseInt(name.group(3));
    return Optional.of(new CellName(cell, name.group(1), replicas, minInSync, name.group(4)));
  }

  /** Returns the parts of the cell name in a table row. */
  public static CellName of(Row row) {
    int minInSync = of(row.cell()).map(CellName::minInSync).orElse(1);
    return new CellName(row.cell(), row.backend(), row.replicas(), minInSync, row.flush());
  }
}
