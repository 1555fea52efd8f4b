package io.rvi.bench.experiment;

import io.rvi.bench.internal.experiments.rate.analysis.RateClimb;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * What the rates offered to one cluster showed.
 *
 * @param cell the cell's name
 * @param fork which of its clusters, from 0
 * @param rungs in the order in which they were offered
 * @param failure why rungs are missing; null when the climb came to its end
 */
public record RateFinding(String cell, int fork, List<Rung> rungs, @Nullable String failure) {
  public RateFinding {
    rungs = List.copyOf(rungs);
  }

  /**
   * One rate.
   *
   * @param rate appends a second that were offered
   * @param step whether it is of no ladder but between two rates tried before
   * @param load what the cluster made of it; without a part at full speed
   */
  public record Rung(int rate, boolean step, LoadFinding load) {
    /** How the names of the raw files of a rate begin. */
    public static String raw(int rate) {
      return "rung-" + rate;
    }
  }

  /**
   * Whether no rate that the plan asks for was left out.
   *
   * @deprecated use {@code rvi verify}
   */
  @Deprecated
  @SuppressWarnings("InlineMeSuggester") // The target is not API.
  public boolean isClimbOf(RatePlan plan) {
    return RateClimb.isClimb(this, plan);
  }

  /** The directory of its raw files, with a slash at the end. */
  public String raw() {
    return String.format(Locale.ROOT, "raw/%s/f%02d/", Step.RateStep.name(cell), fork);
  }
}
