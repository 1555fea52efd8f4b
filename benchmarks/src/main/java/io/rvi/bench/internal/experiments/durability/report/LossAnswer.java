package io.rvi.bench.internal.experiments.durability.report;

import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.internal.document.Sentence;
import io.rvi.bench.internal.report.CellName;
import io.rvi.bench.internal.report.Figures;
import io.rvi.bench.internal.report.ReportData;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.stats.ZeroEvents;
import io.rvi.spi.ParityItem;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says which acknowledged records crashes and power losses took, and which were not served again.
 */
final class LossAnswer {
  private static final List<Map.Entry<String, String>> POWER_LOSSES =
      List.of(
          Map.entry("follower", "of one follower"),
          Map.entry("leader", "of the leader"),
          Map.entry("ack-set", "of the majority that acked while the others were down"),
          Map.entry("all", "of all replicas at once"));

  private final ReportData data;
  private final List<CellName> cells;

  LossAnswer(ReportData data) {
    int replicas = ReportData.preferredReplicas(data.mainRows());
    this.data = data;
    this.cells =
        data.book().cells("durability").stream().filter(one -> one.replicas() == replicas).toList();
  }

  /** Empty for a run without such trials. */
  Sentence words() {
    Sentence crashed = new Sentence();
    for (Row row : data.representatives()) {
      addLost(crashed, "tolerance", CellName.of(row), "acked.lost", "acked.checked");
    }
    Sentence words = crashed.between("Acked records lost when every process was killed: ", ". ");
    for (Map.Entry<String, String> event : POWER_LOSSES) {
      words.append(
          powerLoss(event.getKey()).between("Power loss " + event.getValue() + ": ", ". "));
    }
    return words.between("", bound() + unawaited());
  }

  /** What trials without a loss leave open. */
  private String bound() {
    OptionalInt least =
        Stream.concat(
                data.figures("tolerance", "trials").stream(),
                cells.stream().flatMap(cell -> ofEachEvent(cell, ".trials")))
            .mapToInt(trials -> (int) Figures.value(trials))
            .filter(trials -> trials > 0)
            .min();
    return least.isEmpty()
        ? ""
        : String.format(
            Locale.ROOT,
            "Where none was lost in %d trials, up to %.0f %% of such events may still lose some"
                + " (95 %% confidence). ",
            least.getAsInt(),
            100 * ZeroEvents.upperBound95(least.getAsInt()));
  }

  /** Such as {@code flush none isr 7 of 300, raft 0 of 300; flush group isr 0 of 300}. */
  private Sentence powerLoss(String event) {
    Map<String, Sentence> byFlush = new TreeMap<>(Comparator.reverseOrder());
    for (CellName cell : cells) {
      Sentence lost = byFlush.computeIfAbsent(cell.flush(), key -> new Sentence());
      addLost(lost, "durability", cell, event + ".lost", event + ".acked");
      lost.append(notServed(cell.cell(), event));
    }
    Sentence words = new Sentence();
    byFlush.values().removeIf(Sentence::isEmpty);
    byFlush.forEach((flush, lost) -> words.separate("; ").say("flush " + flush + " ").append(lost));
    return words;
  }

  /**
   * Under flush class none, losses depend on when a backend happens to fsync. Without this remark
   * they would pass for a property of the protocol.
   */
  private String unawaited() {
    boolean hasLost =
        cells.stream()
            .filter(cell -> cell.flush().equals("none"))
            .flatMap(cell -> ofEachEvent(cell, ".lost"))
            .anyMatch(figure -> Figures.value(figure) > 0);
    String when =
        data.parity().stream()
            .filter(row -> row.key().equals(ParityItem.UNAWAITED_FSYNC.key()))
            .map(row -> ": " + row.values())
            .collect(Collectors.joining("", "", "."));
    return hasLost
        ? "Under flush none no ack waits for an fsync. How much is lost then depends on when one is"
            + " made anyway, which the implementations decide and not the protocols"
            + when
        : "";
  }

  private Stream<CitedFigure> ofEachEvent(CellName cell, String suffix) {
    return POWER_LOSSES.stream()
        .flatMap(one -> measured(cell.cell(), one.getKey() + suffix).stream());
  }

  private Optional<CitedFigure> measured(String cell, String metric) {
    return data.book().measured("durability", cell, metric);
  }

  private void addLost(Sentence words, String experiment, CellName cell, String lost, String of) {
    String name = (words.isEmpty() ? "" : ", ") + cell.variant() + " ";
    words.append(share(experiment, cell.cell(), lost, of).between(name, ""));
  }

  private Sentence share(String experiment, String cell, String part, String whole) {
    Sentence of = data.book().count(experiment, cell, whole).between(" of ", "");
    return data.book().count(experiment, cell, part).append(of);
  }

  /** Empty if every record that was not lost was served in the end. */
  private Sentence notServed(String cell, String event) {
    ToDoubleFunction<String> value =
        metric -> measured(cell, event + metric).map(Figures::value).orElse(0.0);
    Sentence words = new Sentence();
    if (value.applyAsDouble(".unavailable") > 0) {
      words
          .append(data.book().count("durability", cell, event + ".unavailable"))
          .say(" unavailable");
    }
    if (value.applyAsDouble(".served") < value.applyAsDouble(".trials")) {
      words.separate("; ").say("the log was served again in ");
      words.append(share("durability", cell, event + ".served", event + ".trials")).say(" trials");
    }
    return words.between(" (", ")");
  }
}
