package io.rvi.bench.experiment.outage;

import static io.rvi.bench.analysis.Figures.ms;

import io.rvi.bench.analysis.LoadFigures;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.OutageFinding;
import io.rvi.bench.plan.OutageEvent;
import io.rvi.bench.plan.Plan;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * How long writes stopped after one type of event in one cell. Times are in milliseconds. The
 * intervals are computed by resampling first the clusters and then their trials.
 *
 * @param detectionMs the backend's configured failure detection time
 * @param trials the number of valid trials
 * @param voids the number of invalid trials, which the figures leave out
 * @param resumed the number of trials in which writes resumed before the event was undone
 * @param outage the median outage. A trial's outage is its longest gap between acknowledgements,
 *     starting from the last acknowledgement before the event. The median is a lower bound if
 *     writes did not resume in half or more of the trials.
 * @param longest the longest outage
 * @param detections the median outage as a multiple of the failure detection time
 * @param longOnes the number of outages longer than three times the failure detection time,
 *     including those that did not end
 * @param back the median time from the event until response times had recovered
 * @param toEpoch the median time from the event until a replica reported a later epoch. This covers
 *     detection and, in a majority protocol, the decision to stand for election.
 * @param toLeader the median time from the report of a later epoch until a leader of a later epoch
 *     was seen
 * @param toAck the median time from seeing that leader until the first acknowledgement. This covers
 *     the client's discovery of the leader and the first commit. It is 0 if the acknowledgement was
 *     seen first.
 */
public record OutageRow(
    String cell,
    OutageEvent event,
    long detectionMs,
    int trials,
    int voids,
    int resumed,
    Figure outage,
    Figure longest,
    Figure detections,
    int longOnes,
    Figure back,
    Figure toEpoch,
    Figure toLeader,
    Figure toAck) {
  private static final double NS_PER_MS = 1e6;

  /** An outage counts as long if it exceeds this multiple of the failure detection time. */
  private static final int LONG_DETECTIONS = 3;

  /** Returns the rows of a run, by cell and then by event type. The run may be incomplete. */
  public static List<OutageRow> of(Plan plan, Findings findings) {
    List<OutageRow> rows = new ArrayList<>();
    for (List<OutageFinding> clusters :
        findings.outages().stream()
            .collect(Collectors.groupingBy(OutageFinding::cell, TreeMap::new, Collectors.toList()))
            .values()) {
      Map<OutageEvent, List<Made>> trials =
          clusters.stream()
              .flatMap(one -> one.trials().stream().map(trial -> new Made(one.fork(), trial)))
              .collect(
                  Collectors.groupingBy(
                      one -> one.trial().event(), TreeMap::new, Collectors.toList()));
      Figure control = timeBack(trials.getOrDefault(OutageEvent.NONE, List.of()), plan.seed());
      trials.forEach(
          (event, made) -> rows.add(row(clusters.get(0), event, made, control, plan.seed())));
    }
    return List.copyOf(rows);
  }

  private static Figure timeBack(List<Made> made, long seed) {
    return split(made, seed, trial -> trial.gap() == null ? null : ms(trial.gap().backNs()));
  }

  /**
   * Returns the time that latency took to recover. Returns a missing figure if that time does not
   * exceed the time in the control trials, which have no fault. Such a time is noise, because a
   * single slow append is enough to exceed the limit of normal latency.
   */
  private static Figure withoutNoise(Figure back, Figure control) {
    return back.value() != null && control.value() != null && control.value() >= back.value()
        ? Figure.missing("ms", "no longer than without an event")
        : back;
  }

  /** A trial and the cluster that it ran on. */
  private record Made(int fork, OutageFinding.Trial trial) {}

  private static OutageRow row(
      OutageFinding cluster, OutageEvent event, List<Made> made, Figure control, long seed) {
    long detectionMs = cluster.detectionMs();
    List<Made> good = made.stream().filter(one -> one.trial().gap() != null).toList();
    List<OutageFinding.Gap> gaps =
        good.stream().map(one -> one.trial().gap()).filter(Objects::nonNull).toList();
    int resumed = (int) gaps.stream().filter(OutageFinding.Gap::ended).count();
    Figure outage = split(good, seed, trial -> ms(Objects.requireNonNull(trial.gap()).lengthNs()));
    if (resumed * 2 <= gaps.size() && outage.value() != null) {
      outage = Figure.atLeast(outage.value(), "ms", gaps.size());
    }
    long longNs = LONG_DETECTIONS * detectionMs * (long) NS_PER_MS;
    return new OutageRow(
        cluster.cell(),
        event,
        detectionMs,
        gaps.size(),
        made.size() - gaps.size(),
        resumed,
        outage.withRemark(
            resumed < gaps.size() ? "writes resumed in " + resumed + " of " + gaps.size() : ""),
        longestOf(gaps),
        scaled(outage, detectionMs),
        (int) gaps.stream().filter(gap -> !gap.ended() || gap.lengthNs() > longNs).count(),
        withoutNoise(timeBack(good, seed), control),
        split(good, seed, OutageRow::toEpochMs),
        split(good, seed, OutageRow::toLeaderMs),
        split(good, seed, OutageRow::toAckMs));
  }

  private static Figure longestOf(List<OutageFinding.Gap> gaps) {
    if (gaps.isEmpty()) {
      return Figure.missing("ms", "no trial counts");
    }
    OutageFinding.Gap worst =
        gaps.stream().max(Comparator.comparingLong(OutageFinding.Gap::lengthNs)).orElseThrow();
    double valueMs = worst.lengthNs() / NS_PER_MS;
    return worst.ended()
        ? Figure.of(valueMs, "ms", gaps.size())
        : Figure.atLeast(valueMs, "ms", gaps.size());
  }

  private static Figure scaled(Figure outage, long detectionMs) {
    Double value = outage.value();
    if (value == null) {
      return Figure.missing("x", outage.remark());
    }
    Double low = outage.low();
    Double high = outage.high();
    return new Figure(
            value / detectionMs,
            "x",
            low == null ? null : low / detectionMs,
            high == null ? null : high / detectionMs,
            outage.atLeast(),
            outage.forks(),
            "")
        .withIntervalKind(outage.intervalKind());
  }

  private static Figure split(
      List<Made> trials, long seed, Function<OutageFinding.Trial, @Nullable Double> part) {
    Map<Integer, List<Double>> byCluster = new TreeMap<>();
    for (Made made : trials) {
      Double value = part.apply(made.trial());
      if (value != null) {
        byCluster.computeIfAbsent(made.fork(), absent -> new ArrayList<>()).add(value);
      }
    }
    return LoadFigures.medianOfTrials(
        byCluster.values().stream()
            .map(values -> values.stream().mapToDouble(Double::doubleValue).toArray())
            .toArray(double[][]::new),
        seed,
        "ms");
  }

  private static @Nullable Double toEpochMs(OutageFinding.Trial trial) {
    Long seenNs = trial.times().epochSeenNs();
    return seenNs == null ? null : ms(seenNs - trial.times().injectedNs());
  }

  private static @Nullable Double toLeaderMs(OutageFinding.Trial trial) {
    Long epochNs = trial.times().epochSeenNs();
    Long leaderNs = trial.times().leaderSeenNs();
    return epochNs == null || leaderNs == null ? null : ms(leaderNs - epochNs);
  }

  private static @Nullable Double toAckMs(OutageFinding.Trial trial) {
    Long leaderNs = trial.times().leaderSeenNs();
    OutageFinding.Gap gap = trial.gap();
    return leaderNs == null || gap == null || !gap.ended()
        ? null
        : ms(Math.max(0, gap.toNs() - leaderNs));
  }
}
