package io.rvi.bench.figure;

import io.rvi.bench.stats.Mark;
import org.jspecify.annotations.Nullable;

/** The reasons why a figure must not be cited, most serious first. */
public enum Uncitable {
  INVALID_RUN("invalid run", "the run is invalid", null),
  REPLICA_DROPPED(
      "replica dropped",
      "a replica dropped out, so the figure is partly that of fewer replicas",
      Mark.REPLICA_DROPPED),
  CPU_STARVED("CPUs overloaded", "the CPUs were overloaded", Mark.CPU_STARVED),
  SUPERSEDED(
      "superseded by the run failures",
      "chance ordered these failures, so cite the run failures",
      null),
  PREVIEW("preview", "fewer than five measurements or two clusters", null),
  ONE_JVM("ONE JVM", "all nodes in one JVM", Mark.ONE_JVM),
  COLD_JVMS("cold JVMs", "measured on cold JVMs", null),
  UNVERIFIED_WARM_UP("unverified warm-up", "measured after an unverified warm-up", null);

  private final String label;
  private final String explanation;
  private final @Nullable Mark mark;

  Uncitable(String label, String explanation, @Nullable Mark mark) {
    this.label = label;
    this.explanation = explanation;
    this.mark = mark;
  }

  /** A short phrase for a citation, a chart, or a cell without a number. */
  public String label() {
    return label;
  }

  /** A phrase for a footnote. */
  public String explanation() {
    return explanation;
  }

  /** Whether this reason already says what a mark would say. */
  public boolean standsFor(@Nullable Mark other) {
    return other != null && other == mark;
  }

  /**
   * Whether the number is left out. The other reasons leave a rough figure of the design, whereas
   * these can rank the designs backwards.
   */
  public boolean withholds() {
    return this == REPLICA_DROPPED || this == CPU_STARVED;
  }
}
