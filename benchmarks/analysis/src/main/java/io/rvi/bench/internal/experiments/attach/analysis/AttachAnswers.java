package io.rvi.bench.internal.experiments.attach.analysis;

import io.rvi.bench.report.internal.ConditionsText;
import io.rvi.bench.report.internal.Figures;
import io.rvi.bench.report.internal.Outline;
import io.rvi.bench.report.internal.Outline.Cause;
import io.rvi.bench.report.internal.Outline.Topic;
import io.rvi.bench.report.internal.ReportData;
import io.rvi.bench.report.internal.document.BarPlot;
import io.rvi.bench.report.internal.document.Chart;
import io.rvi.bench.report.internal.document.Sentence;
import io.rvi.bench.result.CitedFigure;
import java.util.List;
import java.util.regex.Pattern;

/** The conclusions and charts about existing clusters. None of them names a protocol as a cause. */
record AttachAnswers(ReportData data, Outline outline) {
  void add() {
    List<CitedFigure> lost = figures(AttachReporter.LOST);
    if (lost.isEmpty()) {
      return;
    }
    outline.omitUnmeasured();
    latency();
    stalls("fault", "Under its fault command", "How long did the fault stall writes?");
    stalls("watch", "During the watch", "How long did the maintenance stall writes?");
    List<CitedFigure> rates = figures(SweepTables.SUSTAINED);
    if (!rates.isEmpty()) {
      outline.conclude(
          Topic.OTHER, Cause.NONE, each(rates).between("The highest sustained rate was ", ""));
    }
    List<CitedFigure> losses = lost.stream().filter(one -> Figures.value(one) > 0).toList();
    if (losses.isEmpty()) {
      List<CitedFigure> unread =
          figures(AttachReporter.UNREAD).stream().filter(one -> Figures.value(one) > 0).toList();
      outline.conclude(
          Topic.OTHER,
          Cause.NONE,
          Sentence.of("No acknowledged record was found missing; rvi read back ")
              .append(each(figures(AttachReporter.INTACT)))
              .append(each(unread).between(", but could not read ", "")));
    } else {
      outline.warn(Sentence.of("Acknowledged records were lost: ").append(each(losses)));
    }
  }

  private List<CitedFigure> figures(String metric) {
    return data.book().matching(AttachAnalysis.NAME, Pattern.quote(metric)).toList();
  }

  private static List<CitedFigure> measured(List<CitedFigure> figures) {
    return figures.stream().filter(one -> one.value() != null).toList();
  }

  /** Such as {@code 1.2 ms for old and 3.4 ms for new}. */
  private static Sentence each(List<CitedFigure> figures) {
    return Sentence.list(
        figures.stream()
            .map(
                one ->
                    one.value() == null
                        ? Sentence.of("not known for " + one.id().cell() + " (" + one.note() + ")")
                        : new Sentence().show(one).say(" for " + one.id().cell()))
            .toList());
  }

  private void latency() {
    List<CitedFigure> medians = figures(LatencyTables.P50);
    if (medians.isEmpty()) {
      return;
    }
    outline.measuredSteadyLoad();
    Sentence finding = Sentence.of("Median append latency was ").append(each(medians));
    Sentence conclusion = new Sentence().append(finding);
    for (CitedFigure ratio : figures(LatencyTables.RATIO)) {
      conclusion
          .say(". In paired slices, " + ratio.id().cell() + " took ")
          .show(ratio, Figures.withInterval(ratio))
          .say(" as long as " + measured(medians).get(0).id().cell());
    }
    if (measured(medians).size() > 1) {
      conclusion.say(". A difference belongs to the deployments, not to their protocols");
    }
    outline.conclude(Topic.LATENCY, Cause.NONE, conclusion);
    BarPlot plot = plot(medians, "append latency (ms)");
    measured(medians).forEach(one -> bar(plot, "p50", one));
    measured(figures(LatencyTables.P99)).forEach(one -> bar(plot, "p99", one));
    answer(Topic.LATENCY, "How long does an append take?", "attach-latency", finding, plot);
  }

  private void stalls(String label, String occasion, String question) {
    List<CitedFigure> worst = figures(label + "." + StallTables.WORST);
    if (worst.isEmpty()) {
      return;
    }
    Sentence finding = Sentence.of(occasion + ", the longest stall was ").append(each(worst));
    outline.conclude(Topic.STALLS, Cause.NONE, finding);
    BarPlot plot = plot(worst, "stall (ms)");
    measured(worst).forEach(one -> bar(plot, "Longest stall", one));
    measured(figures(label + ".control")).forEach(one -> bar(plot, "Before", one));
    answer(Topic.STALLS, question, "attach-" + label, finding, plot);
  }

  private static BarPlot plot(List<CitedFigure> byTarget, String axis) {
    return new BarPlot(byTarget.stream().map(one -> one.id().cell()).toList(), axis);
  }

  private static void bar(BarPlot plot, String group, CitedFigure figure) {
    plot.add(group, figure.id().cell(), figure.id().cell(), figure);
  }

  private void answer(Topic topic, String question, String id, Sentence finding, BarPlot plot) {
    List<CitedFigure> drawn = plot.figures();
    if (!drawn.isEmpty()) {
      List<String> footer =
          List.of(
              "Existing clusters, from one client machine, at "
                  + new ConditionsText(data).latencyLoad()
                  + ("; " + Figures.whiskers(drawn) + "."),
              data.conditions().standing().citation() + "#" + drawn.get(0).id());
      outline.answer(topic, question, new Chart(id, finding, question, "", footer, plot));
    }
  }
}
