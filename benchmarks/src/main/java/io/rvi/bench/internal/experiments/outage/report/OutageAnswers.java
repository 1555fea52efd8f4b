package io.rvi.bench.internal.experiments.outage.report;

import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.experiment.OutageEvent;
import io.rvi.bench.internal.document.Sentence;
import io.rvi.bench.internal.report.Figures;
import io.rvi.bench.internal.report.Question;
import io.rvi.bench.internal.report.Question.Answer;
import io.rvi.bench.internal.report.ReportData;
import io.rvi.bench.result.CitedFigure;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Says how long writes stop. An open loop has gaps between acknowledgements without any event too,
 * so only a longer gap counts as an outage.
 */
record OutageAnswers(ReportData data) {
  private static final List<Map.Entry<OutageEvent, String>> EVENTS =
      List.of(
          Map.entry(OutageEvent.LEADER_KILL, "leader killed"),
          Map.entry(OutageEvent.FOLLOWER_KILL, "follower killed"),
          Map.entry(OutageEvent.CONTROLLER_KILL, "controller killed"),
          Map.entry(OutageEvent.LEADER_ISOLATED, "leader isolated from all"),
          Map.entry(OutageEvent.LEADER_CUT_OFF, "leader cut off from servers, not from clients"),
          Map.entry(OutageEvent.LEADER_PAUSED, "leader frozen"),
          Map.entry(OutageEvent.LEADER_STOP, "leader stopped in order"),
          // One gap for each node; their sum is in no figure.
          Map.entry(
              OutageEvent.ROLLING_RESTART, "every node restarted in turn (longest single gap)"));

  List<Answer> all() {
    Sentence follower =
        medians(OutageEvent.FOLLOWER_KILL)
            .between("One follower killed, median gap in writes: ", ". ");
    return List.of(
        Question.FOLLOWER.answer(follower, "outage", "timeline"),
        Question.STOP.answer(outages(), "outage", OutageChart.ID),
        Question.DEPENDENCY.answer(dependency(), "outage", OutageChart.ID));
  }

  private Optional<CitedFigure> find(Row row, String metric) {
    return data.book().measured("outage", row.cell(), metric);
  }

  private Sentence outages() {
    Sentence words = new Sentence();
    for (Map.Entry<OutageEvent, String> event : EVENTS) {
      Sentence medians = medians(event.getKey());
      if (!medians.isEmpty()) {
        words.separate("; ").say(event.getValue() + " ").append(medians);
      }
    }
    if (words.isEmpty()) {
      return data.each("outage", "leader-kill").between("Leader killed: ", ".");
    }
    String detection =
        data.conditions()
            .value("failureDetection")
            .map(time -> ", with a failure detection of " + time + ", on which they depend")
            .orElse("");
    int replicas = data.representatives().get(0).replicas();
    return words.between(
        "Medians, and the longest, at n = " + replicas + detection + ": ",
        ". Where intervals overlap no difference is shown.");
  }

  /** Each backend's median. It exceeds the control only if its whole interval does. */
  private Sentence medians(OutageEvent event) {
    Sentence words = new Sentence();
    for (Row row : data.representatives()) {
      CitedFigure outage = find(row, event.label() + ".p50").orElse(null);
      if (outage == null) {
        continue;
      }
      words.separate(", ").say(row.backend() + " ");
      Optional<CitedFigure> control = find(row, "none.p50");
      if (control.isEmpty() || Figures.low(outage) > Figures.high(control.get())) {
        words.show(outage).append(spread(outage, find(row, event.label() + ".max")));
      } else {
        words.say("no longer than without an event (").show(outage);
        words.say(" against ").show(control.get()).say(")");
      }
    }
    return words;
  }

  /** The interval and the longest gap, with the reason if that gap never ended. */
  private static Sentence spread(CitedFigure outage, Optional<CitedFigure> longest) {
    Sentence words = new Sentence().say(Figures.hasInterval(outage) ? outage.shortInterval() : "");
    if (longest.isPresent()) {
      words.separate("; ").say("longest ").show(longest.get());
      words.say(longest.get().atLeast() && !outage.note().isEmpty() ? ", as " + outage.note() : "");
    }
    return words.between(" (", ")");
  }

  private Sentence dependency() {
    Sentence words =
        new Sentence()
            .say("A majority: nothing beside its voters. An in-sync set: ZooKeeper, to elect a")
            .say(" leader and to change the set.");
    for (Row row : data.representatives()) {
      Optional<CitedFigure> gap = find(row, "zookeeper-quorum-lost.p50");
      if (gap.isPresent()) {
        words.say(
            " With ZooKeeper's quorum lost and every replica alive writes went on: median of");
        words.say(" the longest gaps ").show(gap.get());
        find(row, "none.p50").ifPresent(usual -> words.say(", without any event ").show(usual));
        words.say(
            ". If a replica dies meanwhile, leader or follower, nobody can store who leads or");
        words.say(" who left, so writes stop until the quorum is back (theory)");
        find(row, "quorum-and-follower-lost.p50")
            .ifPresent(stall -> words.say("; seen with a follower killed: ").show(stall));
        words.say(".");
      }
    }
    return words;
  }
}
