package io.rvi.bench.upgrade;

import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.DecisionTable;
import io.rvi.bench.figure.Qualifiers;
import io.rvi.bench.finding.Warning;
import io.rvi.bench.stats.Mark;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the warnings and notes of bundles that store no {@link Qualifiers}. A warning on a whole
 * decision table is called a stamp, and a warning on a row or figure is called a mark.
 */
final class LegacyQualifiers {
  private static final Pattern POOLED = Pattern.compile("pooled over (\\d+) operations");

  private LegacyQualifiers() {}

  /** Infers the qualifiers from the text of a decision table and its figures. */
  static Qualifiers of(DecisionTable table, List<CitedFigure> figures, boolean coldJvms) {
    Map<String, List<Mark>> marks = new HashMap<>();
    table.rows().stream()
        .filter(row -> !row.marks().isEmpty())
        .forEach(row -> marks.put(row.cell(), Warning.marks(row.marks())));
    Map<String, Long> pooled = new HashMap<>();
    for (CitedFigure figure : figures) {
      Matcher note = POOLED.matcher(figure.note());
      if (note.lookingAt()) {
        pooled.put(figure.id().toString(), Long.valueOf(note.group(1)));
      }
    }
    return new Qualifiers(
        Qualifiers.VERSION,
        table.stamp().startsWith(DecisionTable.PREVIEW),
        coldJvms,
        0,
        marks,
        pooled);
  }
}
