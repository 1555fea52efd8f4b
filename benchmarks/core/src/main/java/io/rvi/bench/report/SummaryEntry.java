package io.rvi.bench.report;

import io.rvi.bench.analysis.Groups;
import io.rvi.bench.figure.CitedFigure;
import java.util.List;

/**
 * One cell of a run's {@linkplain Summary main table}, named so that it can stand alone.
 *
 * @param measure the name of its row
 * @param design the design, such as {@code isr (3 replicas, min ISR 2, no fsync)}
 * @param value the value as the table shows it, without signs or interval
 */
public record SummaryEntry(String measure, String design, String value, CitedFigure figure) {
  /** Returns the cells of a table, row by row. */
  public static List<SummaryEntry> of(Summary table) {
    return Groups.by(table.readings(), Reading::name).stream()
        .flatMap(List::stream)
        .map(
            one ->
                new SummaryEntry(
                    one.name(),
                    one.design().fullName(one.run().designs()),
                    one.text().text(),
                    one.figure()))
        .toList();
  }
}
