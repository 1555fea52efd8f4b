package io.rvi.bench.internal.stored.plan;

import io.rvi.bench.experiment.CellFinding;
import io.rvi.bench.experiment.Findings;
import io.rvi.bench.experiment.LoadFinding;
import io.rvi.bench.experiment.LoadScope;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.experiment.Shape;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rates at which the latency experiment loads its clusters, in execution order. */
public enum LoadLevel {
  /** The plan's own rate. */
  BASE,
  /**
   * A higher rate, measured for the same duration and in the same number of rounds as the base
   * rate.
   */
  HIGH;

  /** Returns the load levels that a plan measures. */
  public static List<LoadLevel> of(Plan plan) {
    return highRate(plan) == null ? List.of(BASE) : List.of(BASE, HIGH);
  }

  private static @Nullable Integer highRate(Plan plan) {
    LoadScope scope = plan.load();
    return scope == null ? null : scope.highRatePerSecond();
  }

  /** Returns the shape of this level's load. The plan must have this level. */
  public Shape shape(Plan plan) {
    return this == BASE
        ? plan.shape()
        : Loads.withRate(plan.shape(), Objects.requireNonNull(highRate(plan)));
  }

  /** Whether this level's load stores histograms instead of single times. */
  public boolean isLong(Plan plan) {
    return Rules.of(plan).takesLongLoads() && Loads.isLong(shape(plan));
  }

  /** Returns this level's load in one repetition, or null if the repetition has none. */
  public @Nullable LoadFinding load(CellFinding found) {
    return this == BASE ? found.load() : found.highRateLoad();
  }

  /** Returns this level's loads for a cell, one for each repetition that has one. */
  public List<LoadFinding> loads(Findings findings, String cell) {
    return findings.cells().stream()
        .filter(found -> found.cell().equals(cell))
        .flatMap(found -> Stream.ofNullable(load(found)))
        .toList();
  }

  /**
   * Returns the prefix that distinguishes this level's metrics and files from those of the base
   * rate.
   */
  public String prefix() {
    return this == BASE ? "" : "high-rate.";
  }
}
