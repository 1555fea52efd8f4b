package io.rvi.bench.review;

import io.rvi.bench.review.Nearest.Latency;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Chooses the main chart of a review, from the runs that the review's text may quote. The chart
 * shows latency if the reader gave a latency limit. Otherwise it shows stalls, in which the
 * protocols differ most.
 *
 * <p>Latencies are charted only if they were measured side by side. If no run that resembles the
 * reader's system compares two designs, there is no chart.
 */
record AnswerChart(Library library, Requirements wanted, List<Nearest> designs) {
  Optional<Bars> bars() {
    return (wanted.p99Ms() > 0
            ? Stream.of(latencies(), stalls())
            : Stream.of(stalls(), latencies()))
        .flatMap(Optional::stream)
        .filter(one -> one.readings().map(MeasuredFigure::cell).distinct().count() > 1)
        .findFirst();
  }

  private Optional<Bars> latencies() {
    CandidateTable listed = new CandidateTable(library, wanted);
    List<Latency> all =
        listed.isNeeded()
            ? listed.latencies()
            : comparable(
                designs.stream().flatMap(one -> one.latency().stream()).toList(), Latency::time);
    Map<String, List<MeasuredFigure>> groups = new LinkedHashMap<>();
    groups.put("Median", all.stream().flatMap(one -> one.median().stream()).toList());
    groups.put("p99", all.stream().flatMap(one -> one.p99().stream()).toList());
    String title =
        "Append latency"
            + (wanted.p99Ms() > 0 ? " against a p99 limit of " + Words.ms(wanted.p99Ms()) : "");
    return all.stream()
        .findFirst()
        .map(first -> new Bars(title, "cluster", groups, first.network().words()));
  }

  private Optional<Bars> stalls() {
    List<MeasuredFigure> all =
        comparable(designs.stream().flatMap(one -> one.stall().stream()).toList(), one -> one);
    Function<String, List<MeasuredFigure>> read =
        metric -> all.stream().flatMap(one -> one.sibling(metric).stream()).toList();
    Map<String, List<MeasuredFigure>> groups = new LinkedHashMap<>();
    if (wanted.survival().losesZone()) {
      groups.put("Follower's zone is lost", read.apply("zone-loss.followed"));
      groups.put("Leader's zone is lost", read.apply("zone-loss.led"));
    } else {
      groups.put("Follower crashes", read.apply("follower-kill.p50"));
      groups.put("Leader crashes", read.apply("leader-kill.p50"));
    }
    String timers = FigureTable.detection(all);
    // The review's table gives Kafka's default failure detection time, so the title must state the
    // time that this run used, which may differ.
    String title =
        "Median write stall " + (timers.isEmpty() ? "after a failure" : "with " + timers);
    boolean hasKafka = all.stream().anyMatch(one -> Family.ISR.isProduct(one.cell()));
    return all.stream()
        .findFirst()
        .map(first -> new Bars(title, "trial", groups, hasKafka ? Words.CONTROLLERS_UP : ""));
  }

  /** Returns the first measurement and all others that were measured side by side with it. */
  private <T> List<T> comparable(List<T> times, Function<T, MeasuredFigure> reading) {
    return times.stream()
        .filter(
            one -> {
              MeasuredFigure first = reading.apply(times.get(0));
              MeasuredFigure other = reading.apply(one);
              return other.figure().id().metric().equals(first.figure().id().metric())
                  && other.source().equals(first.source());
            })
        .toList();
  }
}
