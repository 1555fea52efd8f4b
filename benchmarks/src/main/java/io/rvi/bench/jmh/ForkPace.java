package io.rvi.bench.jmh;

import io.rvi.bench.internal.engine.TimeRange;
import io.rvi.bench.internal.experiments.jmh.Combination;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Corrects a command's estimate from the forks that have finished. A combination's further forks
 * take as long as its finished ones, and other forks deviate from their plan as all finished ones
 * did. The caller passes in the time since the command began.
 */
final class ForkPace {
  private final Map<Combination, TimeRange> planned;
  private final ToIntFunction<Combination> forks;
  private final List<Finished> finished = new ArrayList<>();
  private @Nullable Combination running;
  private Duration since = Duration.ZERO;

  private record Finished(Combination combination, double seconds) {}

  /** Takes the planned time of one fork of each combination, and their numbers of forks. */
  ForkPace(Map<Combination, TimeRange> planned, ToIntFunction<Combination> forks) {
    this.planned = Map.copyOf(planned);
    this.forks = forks;
  }

  /** Records the start of a fork, which ends the one before it. */
  void began(Combination combination, Duration elapsed) {
    if (running != null) {
      finished.add(new Finished(running, elapsed.minus(since).toMillis() / 1e3));
    }
    running = combination;
    since = elapsed;
  }

  /** Returns the duration of the whole command, or empty until a fork has finished. */
  Optional<Duration> total() {
    if (finished.isEmpty()) {
      return Optional.empty();
    }
    double pace =
        finished.stream().mapToDouble(Finished::seconds).sum()
            / finished.stream().mapToDouble(one -> plannedS(one.combination())).sum();
    double leftS = planned.keySet().stream().mapToDouble(one -> leftS(one, pace)).sum();
    return Optional.of(since.plusSeconds(Math.round(leftS)));
  }

  private double leftS(Combination combination, double pace) {
    List<Finished> own =
        finished.stream().filter(one -> one.combination().equals(combination)).toList();
    double each =
        own.stream().mapToDouble(Finished::seconds).average().orElse(pace * plannedS(combination));
    return each * Math.max(0, forks.applyAsInt(combination) - own.size());
  }

  private double plannedS(Combination combination) {
    return planned.getOrDefault(combination, TimeRange.ZERO).middle().toSeconds();
  }
}
