package io.rvi.bench.internal.experiments.outage.analysis;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.experiment.OutageEvent;
import io.rvi.bench.report.internal.ConditionsText;
import io.rvi.bench.report.internal.Contrast;
import io.rvi.bench.report.internal.Figures;
import io.rvi.bench.report.internal.MetricByBackend;
import io.rvi.bench.report.internal.MetricByBackend.Reading;
import io.rvi.bench.report.internal.Outline;
import io.rvi.bench.report.internal.Outline.Cause;
import io.rvi.bench.report.internal.Outline.Topic;
import io.rvi.bench.report.internal.ReportData;
import io.rvi.bench.report.internal.document.BarPlot;
import io.rvi.bench.report.internal.document.Chart;
import io.rvi.bench.report.internal.document.Plot;
import io.rvi.bench.report.internal.document.Sentence;
import io.rvi.bench.result.CitedFigure;
import io.rvi.spi.ReplicationProtocol;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Describes how long writes stop. An open loop has gaps between acknowledgements without any event
 * too, so events are shown beside that control.
 */
record OutageAnswers(ReportData data, Outline outline) {
  private static final String OUTAGE = "outage";
  private static final String FOLLOWER_TIMER = OutageEvent.FOLLOWER_KILL.label() + ".timer";
  private static final String TRIAL = "trial";
  private static final String AXIS = "Gap in writes (ms)";
  private static final String RUN = "-P experiment=outage -P replicas=3";
  private static final String QUESTION = "How long do writes stop?";

  /** A follower crash costs one backend clearly more than another from this factor on. */
  private static final double STALL = 4;

  /** The first that a run has makes the finding. */
  private static final List<OutageEvent> OF_REPLICAS =
      List.of(
          OutageEvent.LEADER_KILL,
          OutageEvent.FOLLOWER_KILL,
          OutageEvent.CONTROLLER_KILL,
          OutageEvent.LEADER_ISOLATED,
          OutageEvent.LEADER_CUT_OFF,
          OutageEvent.LEADER_PAUSED,
          OutageEvent.LEADER_STOP,
          OutageEvent.ROLLING_RESTART);

  private static final List<OutageEvent> OF_ZOOKEEPER =
      List.of(
          OutageEvent.QUORUM_AND_FOLLOWER_LOST,
          OutageEvent.ZOOKEEPER_QUORUM_LOST,
          OutageEvent.ZOOKEEPER_SERVER_LOST);

  private static String name(OutageEvent event) {
    return switch (event) {
      case NONE -> "No failure";
      case LEADER_KILL -> "Leader crash";
      case FOLLOWER_KILL -> "Follower crash";
      case CONTROLLER_KILL -> "Controller crash";
      case LEADER_ISOLATED -> "Full leader partition";
      case LEADER_CUT_OFF -> "Leader partition from other servers";
      case LEADER_PAUSED -> "Leader freeze";
      case LEADER_STOP -> "Graceful leader stop";
      case ROLLING_RESTART -> "Rolling restart (longest single gap)";
      case ZOOKEEPER_SERVER_LOST -> "Loss of one ZooKeeper server";
      case ZOOKEEPER_QUORUM_LOST -> "Loss of ZooKeeper's quorum";
      case QUORUM_AND_FOLLOWER_LOST -> "Loss of ZooKeeper's quorum and a follower";
    };
  }

  /** An event's name within a sentence. */
  static String words(OutageEvent event) {
    return Character.toLowerCase(name(event).charAt(0)) + name(event).substring(1);
  }

  void add() {
    Optional<OutageEvent> main = first(OF_REPLICAS);
    main.ifPresentOrElse(this::replicas, this::crashTrials);
    main.ifPresent(this::overheads);
    if (medians(OutageEvent.FOLLOWER_KILL).isEmpty()) {
      outline.unmeasured(
          main.isEmpty() ? "Outages by kind of failure" : "Outage after a follower crash", RUN);
    }
    concludeFollower();
    Optional<OutageEvent> dependency = first(OF_ZOOKEEPER);
    dependency.ifPresent(this::zooKeeper);
    if (dependency.isEmpty() && data.backends().stream().anyMatch(data::needsZooKeeper)) {
      outline.unmeasured(
          "Writes while ZooKeeper is down",
          RUN + " -P outageEvents=zookeeper-quorum-lost,quorum-and-follower-lost");
    }
  }

  /** A follower crash is where the protocols differ by design. */
  private void concludeFollower() {
    MetricByBackend medians = medians(OutageEvent.FOLLOWER_KILL);
    MetricByBackend gaps =
        medians.isEmpty() ? comparable(OutageEvent.FOLLOWER_KILL.label()) : medians;
    if (gaps.isEmpty()) {
      return;
    }

    Optional<Contrast> split = Contrast.of(gaps, STALL);
    String gap = gaps.replicas() + ", the stall was";
    if (split.isEmpty()) {
      outline.conclude(
          Topic.STALLS, Cause.NONE, gaps.statement("After a follower crash with " + gap, TRIAL));
      return;
    }
    Contrast contrast = split.get();
    boolean sparesOthers =
        contrast.low().all().stream().allMatch(one -> one.figure().likeControl());
    Sentence claim =
        Sentence.of(
            "A follower crash stalls "
                + contrast.high().backends()
                + (sparesOthers ? " but not " : " far longer than ")
                + contrast.low().backends());
    Sentence evidence = gaps.values().between(": with " + gap + " ", gaps.limits(TRIAL));
    Cause cause = contrast.cause(ReplicationProtocol.IN_SYNC_SET);
    if (cause == Cause.PROTOCOL && contrast.high().all().stream().anyMatch(this::exceedsTimer)) {
      cause = Cause.UNKNOWN;
    }
    MetricByBackend timers = contrast.high().with(OUTAGE, FOLLOWER_TIMER);
    if (cause == Cause.PROTOCOL) {
      evidence.append(timers.values().between("; the configured wait for a follower is ", ""));
    }
    outline.conclude(Topic.STALLS, cause, claim, evidence);
  }

  /** The protocol explains only the wait for the timer, which must therefore be most of a stall. */
  private boolean exceedsTimer(Reading stall) {
    return stall.figure().atLeast()
        || data.book()
            .measured(OUTAGE, stall.row().cell(), FOLLOWER_TIMER)
            .filter(timer -> stall.value() > 2 * Figures.value(timer))
            .isPresent();
  }

  private Optional<OutageEvent> first(List<OutageEvent> events) {
    return events.stream().filter(event -> !medians(event).isEmpty()).findFirst();
  }

  private MetricByBackend medians(OutageEvent event) {
    return comparable(event.label() + ".p50");
  }

  private MetricByBackend comparable(String metric) {
    return MetricByBackend.of(data, OUTAGE, metric, row -> isComparable(row.backend()));
  }

  /** A backend with a fixed detection time appears only in tables, unless it ran alone. */
  private boolean isComparable(String backend) {
    return data.backends().size() == 1 || !data.has(backend, Cell.Trait.FIXED_DETECTION);
  }

  private Sentence finding(OutageEvent event) {
    MetricByBackend medians = medians(event);
    Sentence finding = medians.statement(after(event, medians) + ", the median stall was", TRIAL);
    MetricByBackend usual = medians.where(one -> one.figure().likeControl());
    finding.say(
        usual.isEmpty() ? "" : "; " + usual.backends() + " had similar gaps without a failure");
    // The note counts the trials that resumed, if some did not. A median hides a minority of them.
    for (Reading one : medians.where(gap -> !gap.figure().note().isEmpty()).all()) {
      finding.say("; on " + one.row().backend() + ", " + one.figure().note());
    }
    return finding;
  }

  private static String after(OutageEvent event, MetricByBackend readings) {
    return "After a " + words(event) + " with " + readings.replicas();
  }

  private void replicas(OutageEvent main) {
    outline.answer(
        Topic.STALLS, QUESTION, chart(OUTAGE, "Write outage by event", main, OF_REPLICAS));
  }

  /** Bundles under earlier rules have no timers, and so no such answer. */
  private void overheads(OutageEvent main) {
    MetricByBackend overheads = medians(main).with(OUTAGE, main.label() + ".overhead");
    if (overheads.isEmpty()) {
      return;
    }
    BarPlot plot = new BarPlot(data.backends(), AXIS);
    for (OutageEvent event :
        Stream.concat(OF_REPLICAS.stream(), Stream.of(OutageEvent.NONE)).toList()) {
      for (Reading one : medians(main).with(OUTAGE, event.label() + ".overhead").all()) {
        plot.add(splitBar(event, one));
      }
    }
    Sentence finding =
        overheads.statement(
            after(main, overheads) + ", the mean outage exceeded the detection timer by", TRIAL);
    ConditionsText setup = new ConditionsText(data);
    String title = "Mean write outage: detection timer (left) + overhead (right)";
    outline.answer(
        Topic.OTHER,
        "How much of an outage is the timer?",
        setup.chart("outage-overhead", finding, title, plot, TRIAL, conditions(setup)));
  }

  private BarPlot.Bar splitBar(OutageEvent event, Reading overhead) {
    Row row = overhead.row();
    List<CitedFigure> figures =
        data.book()
            .find(
                OUTAGE,
                row,
                event.label() + ".mean",
                event.label() + ".timer",
                event.label() + ".overhead");
    String rest = Plot.label(overhead.figure());
    String text =
        Plot.label(figures.get(1))
            + (rest.startsWith("-") ? " - " + rest.substring(1) : " + " + rest);
    return new BarPlot.Bar(
        name(event),
        row.backend(),
        ConditionsText.join(row.backend(), data.minIsr(row)),
        Figures.value(figures.get(0)),
        text,
        figures,
        Figures.value(figures.get(1)));
  }

  private static String conditions(ConditionsText setup) {
    return ConditionsText.join(setup.rate("outageRatePerSecond"), setup.detection(), "cold JVMs");
  }

  private void zooKeeper(OutageEvent main) {
    outline.answer(
        Topic.STALLS,
        "What if ZooKeeper is down?",
        chart("dependency", "Write outage when ZooKeeper fails", main, OF_ZOOKEEPER));
  }

  private Chart chart(String id, String title, OutageEvent main, List<OutageEvent> events) {
    BarPlot plot = new BarPlot(data.backends(), AXIS);
    for (OutageEvent event : Stream.concat(events.stream(), Stream.of(OutageEvent.NONE)).toList()) {
      for (Reading one : medians(main).with(OUTAGE, event.label() + ".p50").all()) {
        Optional<CitedFigure> worst =
            data.book()
                .measured(OUTAGE, one.row().cell(), event.label() + ".max")
                .filter(max -> !one.figure().atLeast());
        String text =
            (one.figure().likeControl() ? "none: " : "")
                + Plot.label(one.figure())
                + worst.map(max -> " (max " + Plot.label(max) + ")").orElse("");
        List<CitedFigure> figures = Stream.concat(Stream.of(one.figure()), worst.stream()).toList();
        plot.add(
            new BarPlot.Bar(
                name(event),
                one.row().backend(),
                ConditionsText.join(one.row().backend(), data.minIsr(one.row())),
                one.value(),
                text,
                figures));
      }
    }
    ConditionsText setup = new ConditionsText(data);
    String bound =
        plot.figures().stream().anyMatch(CitedFigure::atLeast) ? "; ≥ means not resumed" : "";
    return setup.chart(
        id, finding(main), title + " (median" + bound + ")", plot, TRIAL, conditions(setup));
  }

  /** Without outage trials, the leader kills of the crash trials give a first impression. */
  private void crashTrials() {
    MetricByBackend gaps = comparable("leader-kill");
    if (gaps.isEmpty()) {
      return;
    }
    BarPlot plot = new BarPlot(data.backends(), AXIS);
    for (Row row : data.table().rows()) {
      String group =
          ConditionsText.join(
              row.replicas() + " replicas", ReportData.differences(row, data.table().rows()));
      data.book()
          .measured(OUTAGE, row.cell(), "leader-kill")
          .filter(gap -> isComparable(row.backend()))
          .ifPresent(
              gap ->
                  plot.add(
                      group,
                      row.backend(),
                      ConditionsText.join(row.backend(), data.minIsr(row)),
                      gap));
    }
    Sentence finding =
        gaps.statement(
            "After a leader crash with " + gaps.replicas() + ", the gap in writes was", TRIAL);
    ConditionsText setup = new ConditionsText(data);
    outline.answer(
        Topic.STALLS,
        QUESTION,
        setup.chart(
            OUTAGE,
            finding,
            "Write outage after a leader crash",
            plot,
            TRIAL,
            ConditionsText.join(setup.detection(), "cold JVMs")));
  }
}
