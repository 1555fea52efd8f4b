package io.rvi.bench.internal.experiments.durability.analysis;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.experiment.DurabilityEvent;
import io.rvi.bench.report.internal.ConditionsText;
import io.rvi.bench.report.internal.DecisionView;
import io.rvi.bench.report.internal.Figures;
import io.rvi.bench.report.internal.MetricByBackend;
import io.rvi.bench.report.internal.Outline;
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
          + " recover isr, restart with unclean.leader.election.enable=true"
          + " (docs/internals/isr-protocol.md).";

  /** Whether the event can take acknowledged records from every in-sync replica. */
  static boolean hitsAllInSync(String flush, DurabilityEvent event) {
    return flush.equals("none")
        && List.of(DurabilityEvent.ACK_SET, DurabilityEvent.ALL, DurabilityEvent.LAST_STANDING)
            .contains(event);
  }

  void add() {
    List<EventOutcome> all = EventOutcome.of(data);
    if (all.isEmpty()) {
      outline.unmeasured("Data loss after a power failure", "-P experiment=durability");
      return;
    }
    List<Row> rows = rows(all.stream());
    int replicas = Collections.min(rows, ReportData.PREFERRED).replicas();
    BarPlot plot = new BarPlot(data.backends(), "Trials that lost records");
    all.stream()
        .filter(one -> one.row().replicas() == replicas)
        .forEach(one -> bar(plot, one, rows));

    // One node's power loss has conclusions of its own.
    List<EventOutcome> others =
        all.stream().filter(one -> one.event() != DurabilityEvent.ACKER_WITH_LAGGARDS).toList();
    if (others.stream().anyMatch(EventOutcome::hasLost)) {
      outline.conclude(Topic.POWER_LOSS, EventOutcome.flushCause(others), finding(others));
    }
    outline.answer(
        Topic.POWER_LOSS,
        "Can acknowledged records be lost?",
        new ConditionsText(data)
            .chart(
                "data-loss",
                finding(all),
                "Trials that lost acknowledged records",
                plot,
                "",
                "a fresh cluster per trial"));
  }

  /** It covers every replica count, so that a loss outside the chart is not hidden. */
  private Sentence finding(List<EventOutcome> all) {
    int fewest = all.stream().mapToInt(one -> one.count("trials")).min().orElseThrow();
    String trials = Figures.count(fewest, "trial", "trials");
    List<EventOutcome> lost = all.stream().filter(EventOutcome::hasLost).toList();
    String offline = offlineByPolicy(all);
    return Sentence.of(
            lost.isEmpty()
                ? "No durability trial lost an acknowledged record, but "
                    + trials
                    + " per case cannot rule it out"
                : "Acknowledged records were lost "
                    + losses(lost)
                    + scope(lost)
                    + "; "
                    + trials
                    + " per case cannot show that any other case is safe")
        .append(seconds(all))
        .say(
            offline.isEmpty()
                ? ""
                : "; unlike Kafka, " + offline + " then stays offline by policy");
  }

  /** The cells of some outcomes, in the order of the table. */
  private List<Row> rows(Stream<EventOutcome> outcomes) {
    return data.table().rows().stream()
        .filter(outcomes.map(EventOutcome::row).toList()::contains)
        .toList();
  }

  /** The longest loss of each cell whose trials outlasted write-back; may be empty. */
  private Sentence seconds(List<EventOutcome> all) {
    List<CitedFigure> figures =
        all.stream()
            .flatMap(one -> one.figure("lost-seconds.max").stream())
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
  private String offlineByPolicy(List<EventOutcome> all) {
    return Sentence.names(
        rows(
                all.stream()
                    .filter(
                        one -> hitsAllInSync(one.row().flush(), one.event()) && one.isOffline()))
            .stream()
            .map(Row::backend)
            .filter(data::usesInSyncSet)
            .filter(backend -> !data.has(backend, Cell.Trait.ELECTS_LAST_LEADER)));
  }

  /** Who lost records and to what. */
  private String losses(List<EventOutcome> lost) {
    String power =
        Sentence.names(
            rows(lost.stream().filter(one -> one.event().takesPower())).stream()
                .map(row -> row.backend() + " " + ConditionsText.withFlush(row)));
    String unsafe =
        Sentence.names(
            rows(lost.stream().filter(one -> !one.event().takesPower())).stream()
                .map(Row::backend));
    return (power.isEmpty() ? "" : "to power failures on " + power)
        + (power.isEmpty() || unsafe.isEmpty() ? "" : " and ")
        + (unsafe.isEmpty() ? "" : "to deliberately unsafe settings on " + unsafe);
  }

  /** Some events exist only for an in-sync set. Losses in those alone are no comparison. */
  private String scope(List<EventOutcome> lost) {
    boolean isShared =
        lost.stream()
            .map(one -> MetricByBackend.of(data, DURABILITY, one.event().label() + ".losing"))
            .anyMatch(event -> event.all().size() == data.backends().size());
    return isShared ? "" : ", only in events that were not run on every backend";
  }

  private void bar(BarPlot plot, EventOutcome one, List<Row> rows) {
    Optional<CitedFigure> seconds =
        one.figure("lost-seconds.max").filter(figure -> Figures.value(figure) > 0);
    String text =
        ConditionsText.join(
            one.count("losing") + " of " + one.count("trials"),
            seconds.map(figure -> "up to " + figure.shortText()).orElse(""),
            one.isOffline() ? "offline" : "");
    List<CitedFigure> shown =
        Stream.concat(
                Stream.of("losing", "trials", "served").flatMap(name -> one.figure(name).stream()),
                seconds.stream())
            .toList();
    Row row = one.row();
    String name =
        ConditionsText.join(row.backend(), data.minIsr(row), ReportData.differences(row, rows));
    String group = Character.toUpperCase(one.scenario().charAt(0)) + one.scenario().substring(1);
    plot.add(new BarPlot.Bar(group, row.backend(), name, one.count("losing"), text, shown));
  }
}
