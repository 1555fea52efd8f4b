package io.rvi.bench.config;

import io.rvi.api.Flush;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;

/**
 * The experiments that a run includes, and their settings.
 *
 * @param kinds the selected experiments, without duplicates
 * @param minInSync the values of {@code min.insync.replicas} at which failure tolerance is
 *     measured, as written in the configuration; empty for only the backend's own setting
 * @param lossRecords the records in each topic of a disk-loss trial; 0 for no such trials
 * @param outageTrials the number of trials of each outage event at the counts in {@code
 *     outageReplicas}
 * @param outageTrialsElsewhere the number of trials of each event at the other replica counts; 0
 *     for none
 * @param outageReplicas the replica counts that get {@code outageTrials} trials
 * @param outageRatePerSecond appends per second during outage trials
 * @param outageEvents the names of the events to inject, or only {@link #EVERY_EVENT}
 * @param outageEventsElsewhere the subset to inject at the other replica counts, in the same form
 * @param durability the settings of the durability experiment, if it is selected
 * @param slow the settings of the slow-follower experiment, if it is selected
 * @param rate the settings of the rate experiment, if it is selected
 * @param latency which cells are put under load, and how often
 */
public record ExperimentChoice(
    List<ExperimentKind> kinds,
    List<String> minInSync,
    int lossRecords,
    int outageTrials,
    int outageTrialsElsewhere,
    List<Integer> outageReplicas,
    int outageRatePerSecond,
    List<String> outageEvents,
    List<String> outageEventsElsewhere,
    Durability durability,
    Slow slow,
    Rate rate,
    Latency latency) {
  /** The value that selects every event. */
  public static final String EVERY_EVENT = "every";

  /** The value that means more than half of the replicas. */
  public static final String MAJORITY = "majority";

  /**
   * The settings of the durability experiment.
   *
   * @param trials the number of trials of each event in each cell
   * @param replicas the replica counts
   * @param flushes the flush classes
   * @param events the names of the events to inject, or only {@link #EVERY_EVENT}
   */
  public record Durability(
      int trials, List<Integer> replicas, List<Flush> flushes, List<String> events) {
    public Durability {
      replicas = List.copyOf(replicas);
      flushes = List.copyOf(flushes);
      events = events.stream().map(String::strip).toList();
    }
  }

  /**
   * The settings of the slow-follower experiment.
   *
   * @param delays the one-way link delays to inject
   * @param followers the numbers of followers that are slow at once
   * @param pause how long a follower's process is paused in every second; zero for no pauses
   * @param time how long each degree of slowness is applied
   * @param replicas the replica counts
   * @param linkCut how long a link is cut; zero for no cut
   */
  public record Slow(
      List<Duration> delays,
      List<Integer> followers,
      Duration pause,
      Duration time,
      List<Integer> replicas,
      Duration linkCut) {
    public Slow {
      delays = List.copyOf(delays);
      followers = List.copyOf(followers);
      replicas = List.copyOf(replicas);
    }
  }

  /**
   * The settings of the rate experiment.
   *
   * @param rates the rates to offer, in appends per second, ascending
   * @param time how long each rate is offered
   * @param latencyMax the highest p99 at which a rate counts as sustained
   * @param steps the number of bisection steps that follow the given rates
   * @param replicas the replica counts
   */
  public record Rate(
      List<Integer> rates, Duration time, Duration latencyMax, int steps, List<Integer> replicas) {
    public Rate {
      rates = List.copyOf(rates);
      replicas = List.copyOf(replicas);
    }
  }

  /**
   * The settings of the latency experiment.
   *
   * @param replicas the replica counts; empty for all
   * @param repetitions the number of fresh clusters per cell; 0 for the run's number of repetitions
   */
  public record Latency(List<Integer> replicas, int repetitions) {
    public Latency {
      replicas = List.copyOf(replicas);
    }

    /** Whether every cell is put under load in every repetition. */
    public boolean isOfAll() {
      return replicas.isEmpty() && repetitions == 0;
    }

    /** Whether cells with this replica count are put under load. */
    public boolean has(int count) {
      return replicas.isEmpty() || replicas.contains(count);
    }
  }

  public ExperimentChoice {
    kinds = List.copyOf(kinds);
    minInSync = List.copyOf(minInSync);
    outageReplicas = List.copyOf(outageReplicas);
    outageEvents = outageEvents.stream().map(String::strip).toList();
    outageEventsElsewhere = outageEventsElsewhere.stream().map(String::strip).toList();
  }

  /** Whether an experiment is selected. */
  public boolean has(ExperimentKind kind) {
    return kinds.contains(kind);
  }

  /**
   * The distinct values of {@code min.insync.replicas} for a replica count, ascending. Values above
   * the count are left out.
   */
  public List<Integer> minInSyncAt(int replicas) {
    TreeSet<Integer> values = new TreeSet<>();
    for (String text : minInSync) {
      int value = text.equals(MAJORITY) ? replicas / 2 + 1 : Integer.parseInt(text);
      if (value <= replicas) {
        values.add(value);
      }
    }
    return List.copyOf(values);
  }
}
