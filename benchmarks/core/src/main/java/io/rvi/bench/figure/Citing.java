package io.rvi.bench.figure;

import io.rvi.bench.stats.Mark;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What the {@link CitingRule} says of one figure.
 *
 * @param reasons why the figure must not be cited, most serious first
 * @param marks the figure's marks, other than those that a reason stands for
 * @param caveats the labels of its further limitations
 */
public record Citing(Set<Uncitable> reasons, List<Mark> marks, List<String> caveats) {
  /** Whether the figure may be cited, provided that its marks and caveats go with it. */
  public boolean isAllowed() {
    return reasons.isEmpty();
  }

  /** Whether the figure may stand in prose, where a warning beside a number is soon lost. */
  public boolean isAllowedAlone() {
    return isAllowed() && marks.isEmpty() && caveats.isEmpty();
  }

  /** Returns the reason why tables and charts show no number, or empty if they show it. */
  public Optional<Uncitable> withholding() {
    return reasons.stream().filter(Uncitable::withholds).findFirst();
  }

  /**
   * Returns the labels of the reasons to doubt that the measurement saw what it was meant to see. A
   * small sample is not among them, because one long stall is enough to miss a limit.
   */
  public List<String> doubts() {
    return Stream.of(
            reasons.stream().filter(one -> one != Uncitable.PREVIEW).map(Uncitable::label),
            marks.stream().map(Mark::label),
            caveats.stream())
        .flatMap(labels -> labels)
        .toList();
  }
}
