package io.rvi.bench.trial;

import java.time.Duration;
import java.util.function.Consumer;

/** Receives the name of each new phase of a long trial, for progress lines. */
@FunctionalInterface
public interface TrialProgress extends Consumer<String> {
  /** Receives the time that the trial still expects to take, which it knows after its warm-up. */
  default void endsIn(Duration left) {}
}
