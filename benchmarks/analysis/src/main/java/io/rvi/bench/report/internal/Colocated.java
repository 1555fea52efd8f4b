package io.rvi.bench.report.internal;

import io.rvi.bench.result.CitedFigure;
import java.util.Optional;

/**
 * The crashes that a cell tolerates when ZooKeeper runs on its replicas' machines.
 *
 * @param measured absent without trials; without a value if they decided nothing
 */
public record Colocated(Optional<CitedFigure> measured, Optional<CitedFigure> theory) {
  /** Whether trials were run and gave no count. */
  public boolean isUndecided() {
    return measured.filter(figure -> figure.value() == null).isPresent();
  }

  /** Whether {@link #figure} was measured. */
  public boolean isMeasured() {
    return measured.isPresent();
  }

  /** The count as measured, or else in theory; empty if undecided. */
  public Optional<CitedFigure> figure() {
    return measured.or(() -> theory).filter(unused -> !isUndecided());
  }

  /** The value that theory predicts, if the measurement differs from it. */
  public Optional<CitedFigure> contradicted() {
    return theory.filter(
        expected ->
            expected.value() != null
                && figure()
                    .filter(seen -> Figures.value(seen) != Figures.value(expected))
                    .isPresent());
  }
}
