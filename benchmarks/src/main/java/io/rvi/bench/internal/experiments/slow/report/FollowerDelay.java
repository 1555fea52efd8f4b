package io.rvi.bench.internal.experiments.slow.report;

import io.rvi.bench.internal.document.Block;
import io.rvi.bench.internal.document.LinePlot;
import io.rvi.bench.internal.document.Panel;
import io.rvi.bench.internal.document.Plot;
import io.rvi.bench.internal.document.Scale;
import io.rvi.bench.internal.document.Sentence;
import io.rvi.bench.internal.report.CellName;
import io.rvi.bench.internal.report.Figures;
import io.rvi.bench.internal.report.Question;
import io.rvi.bench.internal.report.Question.Answer;
import io.rvi.bench.internal.report.ReportData;
import io.rvi.bench.result.CitedFigure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Latency against the delay of one follower's links, as a chart and in words. */
final class FollowerDelay {
  private static final String ID = "slow-follower";
  private static final String TITLE = "Latency with a follower that is slow";
  private static final String RATE_KEY = "outageRatePerSecond";
  private static final String CAPTION =
      "Response time of an append from its intended start while bytes between one follower and"
          + " all other nodes come so much later, each way: a round trip takes twice that more."
          + " Medians over clusters. Filled: median, once the log had settled. Hollow: 99th"
          + " percentile of all the time. none: before the longest delay.";

  private final ReportData data;
  private final List<Integer> delays;
  private final int longest;

  FollowerDelay(ReportData data) {
    this.data = data;
    this.delays = data.book().levels("slow", "delay-(\\d+)ms\\.p50\\.settled");
    this.longest = delays.isEmpty() ? 0 : delays.get(delays.size() - 1);
  }

  private Optional<CitedFigure> find(String cell, int delay, String statistic) {
    return data.book().positive("slow", cell, "delay-" + delay + "ms." + statistic);
  }

  Block chart() {
    LinePlot lines = new LinePlot(data.backends());
    List<CellName> cells = data.book().cells("slow");
    for (CellName cell : cells) {
      lines.curve(cell.conditions(), cell.backend(), false, points(cell, "p50", "settled"));
      lines.curve(cell.conditions(), cell.backend(), true, points(cell, "p99", "during"));
    }
    if (lines.isEmpty()) {
      return ReportData.leftOut(ID, TITLE, "Not measured in this run; experiment slow does.");
    }
    List<String> names = new ArrayList<>(List.of("none"));
    delays.forEach(delay -> names.add(delay + " ms"));
    Plot plot =
        lines.draw(
            Scale.names(names), "delay of one follower's links, each way", "response time (ms)");
    String first = cells.get(0).conditions();
    String change = change(cells.stream().filter(cell -> cell.conditions().equals(first))).text();
    String finding = "With one follower " + longest + " ms farther away the median append went: ";
    String title = change.isEmpty() || data.isPreview() ? TITLE : finding + change;
    return data.loadChart(ID, title, CAPTION, RATE_KEY, plot);
  }

  private List<Panel.Point> points(CellName cell, String percentile, String window) {
    List<Panel.Point> points = new ArrayList<>();
    String label = cell.option() + ", " + percentile;
    find(cell.cell(), longest, percentile + ".before")
        .ifPresent(figure -> points.add(new Panel.Point(0, figure, label + " before")));
    for (int delay : delays) {
      find(cell.cell(), delay, percentile + "." + window)
          .map(
              one ->
                  new Panel.Point(delays.indexOf(delay) + 1, one, label + " at " + delay + " ms"))
          .ifPresent(points::add);
    }
    return points;
  }

  /** What the longest delay does to each median, such as {@code isr from 1 ms to 51 ms}. */
  private Sentence change(Stream<CellName> cells) {
    Sentence words = new Sentence();
    List<CitedFigure> shown = new ArrayList<>();
    for (CellName cell : cells.toList()) {
      Optional<CitedFigure> before = find(cell.cell(), longest, "p50.before");
      Optional<CitedFigure> after = find(cell.cell(), longest, "p50.settled");
      if (before.isPresent() && after.isPresent()) {
        words.separate(", ").say(cell.backend() + " from ");
        words.show(before.get()).say(" to ").show(after.get());
        shown.add(after.get());
      }
    }
    return words.between("", " (" + Figures.sample(shown, "cluster") + ")");
  }

  Answer answer() {
    String links =
        data.conditions()
            .value(RATE_KEY)
            .map(rate -> "At " + rate + " appends/s, links")
            .orElse("Links");
    String delay = longest + " ms slower each way, " + 2 * longest + " ms a round trip";
    Sentence change = change(data.representatives().stream().map(CellName::of));
    return Question.FOLLOWER.answer(
        change.between(links + " of one follower " + delay + ": median ", ". "), "slow", ID);
  }
}
