package io.rvi.bench.figure;

import io.rvi.bench.plan.DurabilityPlan.WriteBack;
import io.rvi.bench.plan.Scenarios;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a citation must say beside a figure's value: what it is out of or relative to, and what was
 * done to the cluster.
 *
 * @param against the cell that a ratio or a difference is relative to; none for other figures, and
 *     several if an older bundle does not say which of them it was
 * @param total the metric of the same cell that a count is out of; empty if there is none
 * @param served the metric of the same cell that counts the trials after which the log served
 *     again; empty unless the trials put records at risk
 * @param level the delay or slowdown in words; empty unless the experiment has several
 * @param powerLoss null unless the trials simulated one
 */
public record FigureContext(
    Role role,
    List<String> against,
    String total,
    String served,
    String level,
    @Nullable PowerLoss powerLoss) {

  /** Which part the baseline has in a figure. */
  public enum Role {
    /** The figure describes a cluster, or compares two clusters. */
    CLUSTER,
    /** The figure describes a baseline. */
    BASELINE,
    /** The figure compares a cluster with its baseline. */
    AGAINST_BASELINE
  }

  /**
   * How a power loss was simulated.
   *
   * @param writeBack null if nothing reached the disk without a flush
   */
  public record PowerLoss(@Nullable WriteBack writeBack) {
    /** Describes the simulation as conditions of a citation. */
    public List<String> phrases() {
      return Stream.concat(
              Stream.of("the power loss was simulated"),
              Stream.ofNullable(writeBack).map(Scenarios::describe))
          .toList();
    }
  }

  /** Returns the context without its words, which a later release may change. */
  public FigureContext withoutWords() {
    return new FigureContext(role, against, total, served, "", powerLoss);
  }
}
