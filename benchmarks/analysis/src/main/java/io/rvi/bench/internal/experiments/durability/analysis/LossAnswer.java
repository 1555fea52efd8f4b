package io.rvi.bench.internal.experiments.durability.analysis;

import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.experiment.DurabilityEvent;
import io.rvi.bench.report.internal.ConditionsText;
import io.rvi.bench.report.internal.DecisionView;
import io.rvi.bench.report.internal.Figures;
import io.rvi.bench.report.internal.MetricByBackend;
import io.rvi.bench.report.internal.Outline;
import io.rvi.bench.report.internal.Outline.Cause;
import io.rvi.bench.report.internal.Outline.Topic;
import io.rvi.bench.report.internal.ReportData;
import io.rvi.bench.report.internal.document.BarPlot;
import io.rvi.bench.report.internal.document.Sentence;
import io.rvi.bench.result.CitedFigure;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Describes which events lost acknowledged records. It counts trials and seconds, because the
 * number of records lost follows from the rate.
 */
record LossAnswer(ReportData data, Outline outline) {
  private static final String DURABILITY = "durability";

  static final String OFFLINE_POLICY =
      "Staying offline is the backend's own policy; Kafka would serve the shortened log. To"
          + " recover isr, restart with unclean.leader.election.enable=true (docs/isr-protocol.md).";

  /** Whether the event can take acknowledged records from every in-sync replica. */
  static boolean hitsAllInSync(String flush, DurabilityEvent event) {
    return flush.equals("none")
        && List.of(DurabilityEvent.ACK_SET, DurabilityEvent.ALL, DurabilityEvent.LAST_STANDING)
            .contains(event);
  }

  static String name(DurabilityEvent event) {
    return switch (event) {
      case FOLLOWER -> "A follower loses power";
      case LEADER -> "The leader loses power";
      case ACK_SET -> "All that acknowledged lose power";
      case ALL -> "All replicas lose power";
      case ACKER_WITH_LAGGARDS -> "One of a bare majority loses power";
      case LAST_STANDING -> "The last in-sync replica loses power";
      case UNCLEAN_ELECTION -> "Unclean election (unsafe setting)";
      case TRUNCATION -> "Truncation to the high watermark (unsafe)";
    };
  }

  void add() {
    List<CitedFigure> losing = data.book().matching(DURABILITY, ".*\\.losing").toList();
    List<Row> rows = data.rows(losing);
    if (rows.isEmpty()) {
      outline.unmeasured("Data loss after a power failure", "-P experiment=durability");
      return;
    }
    int replicas = Collections.min(rows, ReportData.PREFERRED).replicas();
    BarPlot plot = new BarPlot(data.backends(), "Trials that lost records");
    for (DurabilityEvent event : DurabilityEvent.values()) {
      rows.stream()
          .filter(row -> row.replicas() == replicas)
          .forEach(row -> bar(plot, row, event, rows));
    }
    answer(losing, plot);
  }

  private void answer(List<CitedFigure> losing, BarPlot plot) {
    String trials = Figures.count(fewestTrials(), "trial", "trials");
    // The finding covers every replica count, so that a loss outside the chart is not hidden.
    String losses = losses(losing);
    String offline = offlineByPolicy(losing);
    Sentence finding =
        Sentence.of(
                losses.isEmpty()
                    ? "No durability trial lost an acknowledged record, but "
                        + trials
                        + " per case cannot rule it out"
                    : "Acknowledged records were lost "
                        + losses
                        + scope(losing)
                        + "; "
                        + trials
                        + " per case cannot show that any other case is safe")
            .append(seconds())
            .say(
                offline.isEmpty()
                    ? ""
                    : "; unlike Kafka, " + offline + " then stays offline by policy");

    List<CitedFigure> lost = losing.stream().filter(one -> Figures.value(one) > 0).toList();
    if (!lost.isEmpty()) {
      boolean lackedFsync =
          lost.stream().allMatch(LossAnswer::isPowerLoss)
              && data.rows(lost).stream().allMatch(row -> row.flush().equals("none"));
      outline.conclude(Topic.POWER_LOSS, lackedFsync ? Cause.FLUSH_CLASS : Cause.NONE, finding);
    }
    outline.answer(
        Topic.POWER_LOSS,
        "Can acknowledged records be lost?",
        new ConditionsText(data)
            .chart(
                "data-loss",
                finding,
                "Trials that lost acknowledged records",
                plot,
                "",
                "a fresh cluster per trial"));
  }

  /** The longest loss of each cell whose trials outlasted write-back; may be empty. */
  private Sentence seconds() {
    List<CitedFigure> figures =
        data.book()
            .matching(DURABILITY, ".*\\.lost-seconds\\.max")
            .filter(one -> !one.note().isEmpty())
            .toList();
    List<Row> rows = data.rows(figures);
    List<Sentence> parts = new ArrayList<>();
    for (Row row : rows) {
      CitedFigure most =
          figures.stream()
              .filter(one -> one.id().cell().equals(row.cell()))
              .max(Comparator.comparingDouble(Figures::value))
              .orElseThrow();
      String replicas = DecisionView.varies(rows, Row::replicas) ? " at n = " + row.replicas() : "";
      parts.add(new Sentence().show(most).say(" on " + data.name(row) + replicas));
    }
    return parts.isEmpty()
        ? new Sentence()
        : Sentence.list(parts)
            .between(
                "; without fsync, the most writes lost were ",
                ", with "
                    + figures.get(0).note()
                    + " (the worst moment can lose that whole period)");
  }

  /** The in-sync backends that a power loss left offline; may be empty. */
  private String offlineByPolicy(List<CitedFigure> losing) {
    List<DurabilityEvent> events = List.of(DurabilityEvent.values());
    return Sentence.names(
        data.rows(losing).stream()
            .filter(row -> data.usesInSyncSet(row.backend()))
            .filter(
                row ->
                    events.stream()
                        .anyMatch(
                            event -> hitsAllInSync(row.flush(), event) && isOffline(row, event)))
            .map(Row::backend));
  }

  private int fewestTrials() {
    return data.book()
        .matching(DURABILITY, ".*\\.trials")
        .mapToInt(one -> (int) Figures.value(one))
        .min()
        .orElse(1);
  }

  private boolean isOffline(Row row, DurabilityEvent event) {
    List<CitedFigure> counts =
        data.book().find(DURABILITY, row, event.label() + ".served", event.label() + ".trials");
    return counts.size() == 2 && Figures.value(counts.get(0)) < Figures.value(counts.get(1));
  }

  private static boolean isPowerLoss(CitedFigure figure) {
    return Stream.of(DurabilityEvent.values())
        .anyMatch(
            event -> event.takesPower() && figure.id().metric().startsWith(event.label() + "."));
  }

  /** Who lost records and to what; empty if nobody did. */
  private String losses(List<CitedFigure> losing) {
    List<CitedFigure> lost = losing.stream().filter(one -> Figures.value(one) > 0).toList();
    String power =
        Sentence.names(
            data.rows(lost.stream().filter(LossAnswer::isPowerLoss).toList()).stream()
                .map(row -> row.backend() + " with " + ConditionsText.flush(row)));
    String unsafe =
        Sentence.names(
            data.rows(lost.stream().filter(one -> !isPowerLoss(one)).toList()).stream()
                .map(Row::backend));
    return (power.isEmpty() ? "" : "to power failures on " + power)
        + (power.isEmpty() || unsafe.isEmpty() ? "" : " and ")
        + (unsafe.isEmpty() ? "" : "to deliberately unsafe settings on " + unsafe);
  }

  /** Some events exist only for an in-sync set. Losses in those alone are no comparison. */
  private String scope(List<CitedFigure> losing) {
    boolean isShared =
        losing.stream()
            .filter(one -> Figures.value(one) > 0)
            .map(one -> MetricByBackend.of(data, DURABILITY, one.id().metric()))
            .anyMatch(event -> event.all().size() == data.backends().size());
    return isShared ? "" : ", only in events that were not run on every backend";
  }

  private void bar(BarPlot plot, Row row, DurabilityEvent event, List<Row> rows) {
    String prefix = event.label();
    List<CitedFigure> figures =
        data.book()
            .find(DURABILITY, row, prefix + ".losing", prefix + ".trials", prefix + ".served");
    if (figures.size() == 3) {
      CitedFigure losing = figures.get(0);
      CitedFigure trials = figures.get(1);
      Optional<CitedFigure> seconds =
          data.book().positive(DURABILITY, row.cell(), prefix + ".lost-seconds.max");
      String text =
          ConditionsText.join(
              losing.bareText() + " of " + trials.bareText(),
              seconds.map(one -> "up to " + one.shortText()).orElse(""),
              isOffline(row, event) ? "offline" : "");
      List<CitedFigure> shown = Stream.concat(figures.stream(), seconds.stream()).toList();
      String name =
          ConditionsText.join(row.backend(), data.minIsr(row), ReportData.differences(row, rows));
      plot.add(
          new BarPlot.Bar(name(event), row.backend(), name, Figures.value(losing), text, shown));
    }
  }
}
