package io.rvi.bench.review;

import io.rvi.bench.analysis.Figures;
import io.rvi.bench.analysis.Groups;
import io.rvi.bench.plan.DurabilityEvent;
import io.rvi.bench.render.Sentence;
import io.rvi.bench.report.ConditionsText;
import io.rvi.bench.report.Subject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A loss of acknowledged records that a trial observed.
 *
 * @param outcome a phrase such as {@code lost 12 of 300 records}, which the HTML page colours
 * @param when a phrase that describes the failure
 * @param isExcused true if the design does not promise to keep records through that failure
 */
record Loss(MeasuredFigure reading, Sentence outcome, String when, boolean isExcused) {
  /**
   * The events in which only one machine loses power. They are listed first, because the mildest
   * failure that loses records says the most about a design.
   */
  private static final List<DurabilityEvent> OF_ONE_MACHINE =
      List.of(
          DurabilityEvent.FOLLOWER,
          DurabilityEvent.LEADER,
          DurabilityEvent.ACKER_LAST,
          DurabilityEvent.ACKER_WITH_LAGGARDS);

  private Loss(MeasuredFigure reading, String when) {
    this(reading, count(reading, Optional.empty()), when, false);
  }

  static List<Loss> of(Source source) {
    List<Loss> all = new ArrayList<>();
    Stream.of(
            source.read(Subject.FAILURE_COUNTS, "acked.lost"),
            source.read(Subject.FAILURE_COUNTS, "colocated.lost.measured"),
            source.readJmhCount("FailuresTolerated.lost"))
        .flatMap(List::stream)
        .forEach(one -> all.add(new Loss(one, "in crash trials")));
    source
        .read(Subject.FAILURE_COUNTS, "permanent-loss.lost")
        .forEach(one -> all.add(new Loss(one, "when all nodes crashed and some never returned")));
    source
        .read(Subject.FAILURE_COUNTS, "permanent-loss-full.lost")
        .forEach(one -> all.add(new Loss(one, "when all replicas but one lost their disks")));
    source
        .read(Subject.ZONES, "records.lost")
        .forEach(one -> all.add(new Loss(one, "in zone trials")));
    Set<DurabilityEvent> events = new LinkedHashSet<>(OF_ONE_MACHINE);
    Collections.addAll(events, DurabilityEvent.values());
    for (DurabilityEvent event : events) {
      for (MeasuredFigure one : source.read(Subject.POWER_LOSSES, event.label() + ".lost")) {
        all.add(
            new Loss(
                one,
                inPowerLoss(one, event),
                "when " + Words.event(event, source),
                !event.takesPower() || !Family.syncs(one.cell())));
      }
    }
    return all.stream().filter(one -> Figures.value(one.reading.figure()) > 0).toList();
  }

  /**
   * Names every design that lost records. For each design, a loss that broke its guarantee is shown
   * in preference to an expected one.
   */
  static Sentence summary(List<Loss> losses) {
    Comparator<Loss> gravest =
        Comparator.comparing(Loss::isExcused)
            .thenComparingInt(one -> Library.oddity(one.reading.cell()));
    List<Loss> shown =
        Groups.by(
                losses,
                one ->
                    List.of(Words.design(one.reading.cell()), one.reading.source().isPublished()))
            .stream()
            .map(same -> Collections.min(same, gravest))
            .toList();
    Sentence all = new Sentence();
    for (List<Loss> alike : Groups.by(shown, Loss::when)) {
      all.separate(" ")
          .append(Sentence.list(alike.stream().map(Loss::clause).toList()))
          .say(" " + alike.get(0).when + ".");
    }
    return all;
  }

  Sentence sentence() {
    return clause().say(" " + when + ".");
  }

  private Sentence clause() {
    String details =
        ConditionsText.join(
            Library.oddity(reading.cell()) == 0 ? "" : Words.size(reading.cell()),
            reading.source().isPublished() ? "" : "run " + reading.source().key());
    return Sentence.of(
            Words.design(reading.cell()) + (details.isEmpty() ? " " : " (" + details + ") "))
        .append(outcome);
  }

  /**
   * Describes how many records were lost across all trials of a power-loss event, and says so if a
   * log stayed offline afterwards.
   */
  static Sentence inPowerLoss(MeasuredFigure lost, DurabilityEvent event) {
    Function<String, Optional<Integer>> total =
        name -> lost.sibling(event.label() + name).map(MeasuredFigure::count);
    return count(lost, total.apply(".acked"))
        .say(total.apply(".unavailable").orElse(0) > 0 ? " and stayed offline" : "");
  }

  private static Sentence count(MeasuredFigure lost, Optional<Integer> acknowledged) {
    int count = (int) Math.ceil(Figures.value(lost.figure()));
    String words =
        acknowledged.map(all -> count + " of " + Words.records(all)).orElse(Words.records(count));
    return new Sentence().tag("lost", "fails").say(" ").append(lost.cite(words));
  }
}
