package io.rvi.bench.fault;

import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.NoTarget;
import io.rvi.bench.os.LabException;
import io.rvi.spi.StartException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** Runs a schedule of faults against a cluster that is under load. */
public final class FaultRunner {
  private static final String WHOLE = "whole";
  private static final String NOT_LOOKED_AT = "not looked at: too close to another fault";

  /**
   * How long before a fault the health check starts. A check can take this long, because faulty
   * nodes may not answer.
   */
  private static final long LOOK_AHEAD_NS = 1_000_000_000;

  private final Cluster cluster;
  private final String topic;
  private final Duration patience;

  /** Whether the last fault was healed or the schedule was abandoned. It never reverts to false. */
  private volatile boolean over;

  private volatile boolean isVoidBeforeFaults;

  /**
   * Creates a runner.
   *
   * @param topic the topic under load; its partition 0 determines which nodes are the leader and
   *     the followers
   * @param patience how long to wait for a healthy cluster before and after the faults
   */
  public FaultRunner(Cluster cluster, String topic, Duration patience) {
    this.cluster = cluster;
    this.topic = topic;
    this.patience = patience;
  }

  /**
   * Returns the reason why this cluster cannot run the schedule, or empty if it can. Call this
   * before the load starts.
   */
  public Optional<String> unavailable(FaultSchedule schedule) {
    return schedule.unavailable(cluster.spec()).map(Throwable::getMessage);
  }

  /**
   * Runs a schedule and returns when every fault is healed and the cluster is healthy again. Faults
   * are healed even if the thread is interrupted.
   *
   * @param startNs the load's start, on the clock of {@link System#nanoTime}
   */
  public FaultOutcome run(FaultSchedule schedule, long startNs) {
    try {
      return runAll(schedule, startNs);
    } finally {
      over = true;
    }
  }

  /**
   * Whether the last fault has been healed or the schedule was abandoned. This becomes true while
   * {@link #run} is still waiting for the cluster to recover. A load that runs until this is true
   * covers every fault.
   */
  public boolean isOver() {
    return over;
  }

  /** Whether {@link #run} gave up before it had done anything to the cluster. */
  public boolean isVoidBeforeFaults() {
    return isVoidBeforeFaults;
  }

  private FaultOutcome runAll(FaultSchedule schedule, long startNs) {
    List<FaultOutcome.Event> events = new ArrayList<>();
    Health health = new Health(cluster, topic);
    Optional<String> sick = health.await(patience);
    if (sick.isPresent()) {
      isVoidBeforeFaults = true;
      return new FaultOutcome(events, sick.map(why -> "not whole before the faults: " + why));
    }
    FaultContext scene = new FaultContext(cluster, topic, 0, new SplittableRandom(schedule.seed()));
    List<FaultSchedule.Entry> entries = schedule.entries();
    for (int i = 0; i < entries.size(); i++) {
      Optional<Duration> next =
          i + 1 < entries.size() ? Optional.of(entries.get(i + 1).at()) : Optional.empty();
      Optional<String> failure = runOne(entries.get(i), next, scene, startNs, events);
      if (failure.isPresent()) {
        return new FaultOutcome(events, failure);
      }
    }
    return new FaultOutcome(
        events, health.await(patience).map(why -> "not whole after the faults: " + why));
  }

  private Optional<String> runOne(
      FaultSchedule.Entry entry,
      Optional<Duration> next,
      FaultContext scene,
      long startNs,
      List<FaultOutcome.Event> events) {
    String name = entry.toText();
    Health health = new Health(cluster, topic);
    try {
      String before = lookBefore(health, startNs + entry.at().toNanos());
      sleepUntil(startNs + entry.at().toNanos());
      long injectedNs = System.nanoTime();
      Injected injected = FaultKind.fault(entry.spec()).inject(scene);
      long effectiveNs = System.nanoTime();
      FaultEvidence proof;
      try {
        sleepUntil(effectiveNs + entry.lasting().toNanos());
        proof = injected.landed();
      } finally {
        injected.heal();
      }
      long healedNs = System.nanoTime();
      over = next.isEmpty();
      events.add(
          new FaultOutcome.Event(
              injected.what(),
              before,
              injectedNs - startNs,
              effectiveNs - startNs,
              healedNs - startNs,
              proof,
              watchAfter(health, healedNs, next.map(at -> startNs + at.toNanos()))));
      return proof.landed()
          ? Optional.empty()
          : Optional.of("fault did not land: " + name + ": " + proof.evidence());
    } catch (LabException e) {
      isVoidBeforeFaults = events.isEmpty() && NoTarget.explains(e);
      return Optional.of("fault could not be done: " + name + ": " + e.getMessage());
    } catch (StartException e) {
      return Optional.of("fault could not be healed: " + name + ": " + e.getMessage());
    }
  }

  /**
   * Returns the cluster's health before a fault, but skips the check if it could delay the fault.
   */
  private static String lookBefore(Health health, long dueNs) {
    if (dueNs - System.nanoTime() < LOOK_AHEAD_NS) {
      return NOT_LOOKED_AT;
    }
    sleepUntil(dueNs - LOOK_AHEAD_NS);
    return health.complaint().orElse(WHOLE);
  }

  private String watchAfter(Health health, long healedNs, Optional<Long> nextNs) {
    long leftNs =
        nextNs
            .map(next -> next - LOOK_AHEAD_NS - System.nanoTime())
            .map(left -> Math.min(left, patience.toNanos()))
            .orElse(patience.toNanos());
    if (leftNs < 0) {
      return NOT_LOOKED_AT;
    }
    return health
        .await(Duration.ofNanos(leftNs))
        .orElseGet(() -> WHOLE + " after " + (System.nanoTime() - healedNs) / 1_000_000 + " ms");
  }

  private static void sleepUntil(long deadlineNs) {
    PollDelay.millis((deadlineNs - System.nanoTime()) / 1_000_000);
  }
}
