package io.rvi.bench.internal.experiments.latency.report;

import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.experiment.Tables;
import io.rvi.bench.internal.document.Sentence;
import io.rvi.bench.internal.report.Figures;
import io.rvi.bench.internal.report.ParityRow;
import io.rvi.bench.internal.report.ReportData;
import io.rvi.bench.result.CitedFigure;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Says how long an append takes, what restricts those times, and where they come from. */
record LatencyAnswers(ReportData data) {
  Sentence append() {
    Sentence words = new Sentence();
    Sentence median = data.each("latency", LatencyReporter.P50);
    if (median.isEmpty()) {
      return words;
    }
    Row first = data.representatives().get(0);
    words.say("At " + Figures.plain(first.load().ratePerSecond()) + " appends/s of ");
    words.say(first.recordBytes() + " B, n = " + first.replicas() + ", flush " + first.flush());
    words.say(": median ").append(median);
    Sentence p99 = data.each("latency", LatencyReporter.P99);
    if (!p99.isEmpty()) {
      Sentence further = data.each("latency", PercentileFigures.metric(0.999));
      words.say("; p99 ").append(p99).say("; p99.9 ").append(further);
      words.say(further.isEmpty() ? "not known, for which there were too few appends" : "");
    }
    words.say(". ");
    data.representatives().forEach(row -> words.append(ratios(row, first.backend())));
    return words.say(restrictions());
  }

  /** A cell's median against another backend's, under each flush class. */
  private Sentence ratios(Row cell, String against) {
    Sentence words =
        ratio(cell, against)
            .between("The median of " + cell.backend() + " is ", " that of " + against);
    for (Row other : data.table().rows()) {
      if (!words.isEmpty()
          && other.backend().equals(cell.backend())
          && other.replicas() == cell.replicas()
          && !other.flush().equals(cell.flush())) {
        words.append(ratio(other, against).between(", and with flush " + other.flush() + " ", ""));
      }
    }
    return words.between("", ". ");
  }

  private Sentence ratio(Row cell, String against) {
    Sentence words = new Sentence();
    LatencyVerdicts.judgedMedian(data.book(), cell.cell(), against)
        .ifPresent(ratio -> words.show(ratio, Figures.withInterval(ratio)));
    return words;
  }

  /** What holds for every latency of the representative cells, and is not to be read past. */
  private String restrictions() {
    List<CitedFigure> medians = data.figures("latency", LatencyReporter.P50);
    String marks =
        data.representatives().stream()
            .filter(cell -> !cell.marks().isEmpty())
            .map(cell -> cell.backend() + " " + Figures.markNames(cell.marks()))
            .collect(Collectors.joining("; "));
    boolean isFew = medians.stream().anyMatch(one -> one.forks() < Tables.FORKS_FOR_INTERVAL);
    String few = Figures.sample(medians, "repetition") + ": too few to cite a difference. ";
    boolean isPlain = data.conditions().value("optimizingCompiler").equals(Optional.of("false"));
    return (isFew ? few : "")
        + (marks.isEmpty() ? "" : "Marked: " + marks + ". ")
        + (isPlain
            ? "Java's optimizing compiler was off for all, as in a process's first minutes: what runs"
                + " for hours is faster, and this run does not say by how much. "
            : "");
  }

  /**
   * Theory knows the protocols and this machine's links and disks, and no implementation; the floor
   * waits for as many followers as a protocol does, and does nothing else of it.
   */
  Sentence cause() {
    Sentence floor = data.each("floor", "floor.response.p50");
    Sentence ratio = data.each("floor", "append.response.p50.ratio");
    Sentence words = new Sentence();
    if (!floor.isEmpty() && !ratio.isEmpty()) {
      words.say(expected());
      words.say("Bare sockets and files that wait for as many followers take ").append(floor);
      words.say("; the median append takes ").append(ratio);
      words.say(" of that. What comes on top is of protocol and code together, and this run does");
      words.say(" not separate them. ");
      words.say(restrictions());
    }
    if (!data.parity().isEmpty()) {
      long equal = data.parity().stream().filter(ParityRow::isEqual).count();
      long inherent =
          data.parity().stream().filter(row -> !row.isEqual() && row.isInherent()).count();
      long other = data.parity().size() - equal - inherent;
      words.say("Settings: " + equal + " equal, " + inherent + " that no setting makes equal, ");
      words.say(other + " different otherwise.");
    }
    return words;
  }

  /** Such as {@code Theory expects medians of isr 0.06 ms, raft 0.06 ms for the protocols. }. */
  private String expected() {
    String medians =
        data.representatives().stream()
            .flatMap(
                row ->
                    data.predictions().stream()
                        .filter(one -> one.cell().equals(row.cell()) && one.metric().equals("p50"))
                        .map(one -> row.backend() + " " + one.value() + " " + one.unit()))
            .collect(Collectors.joining(", "));
    return medians.isEmpty()
        ? ""
        : "Over healthy links theory expects next to no difference between the protocols (medians of "
            + medians
            + " on this machine): they differ where a replica is slow or dead (Q3, Q4). ";
  }
}
