package io.rvi.bench.cli.jmh;

import io.rvi.bench.bundle.Deviations.Kind;
import io.rvi.bench.config.CellKeys;
import io.rvi.bench.config.ConfigLayers;
import io.rvi.bench.config.Deviation;
import io.rvi.bench.config.JmhIterations;
import io.rvi.bench.config.JmhIterations.Phase;
import io.rvi.bench.config.JmhRequest;
import io.rvi.bench.config.JmhRequest.Benchmark;
import io.rvi.bench.config.RunKeys;
import io.rvi.bench.experiment.latency.LatencyExperiment;
import io.rvi.bench.experiment.outage.OutageExperiment;
import io.rvi.bench.run.Experiment;
import io.rvi.spi.Setting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Translates a run's rate, durations and repetitions into JMH options. If a benchmark's iterations
 * are whole trials, the durations become parameters. If JMH times the benchmark, they become
 * iteration lengths. The command line overrides the configuration.
 */
final class JmhLoad {
  private static final String SECONDS = "seconds";
  private static final String WARM_UP = "warmUpSeconds";
  private static final String WARM_UP_MAX = "warmUpMaxSeconds";

  private final ConfigLayers layers;
  private final JmhRequest request;
  private final Function<String, Collection<String>> explicit;
  private final Map<String, List<String>> values = new TreeMap<>();
  private final Set<String> keys = new HashSet<>();
  private final List<Deviation> deviations = new ArrayList<>();
  private final JmhIterations iterations;

  /**
   * Translates the configuration. {@code explicit} maps a parameter's name to the values given for
   * it on the command line.
   */
  JmhLoad(ConfigLayers layers, JmhRequest request, Function<String, Collection<String>> explicit) {
    this.layers = layers;
    this.request = request;
    this.explicit = explicit;
    boolean hasOutageRate =
        layers.isUsers(CellKeys.OUTAGE_RATE) && selectsOnly(new OutageExperiment());
    map("ratePerSecond", choose(hasOutageRate, CellKeys.OUTAGE_RATE, RunKeys.RATE_PER_SECOND));
    map("arrivals", CellKeys.ARRIVALS);
    map("lossRecords", CellKeys.LOSS_RECORDS);
    map("resumeMaxMs", RunKeys.RESUME_MAX, Duration::toMillis);
    iterations = new JmhIterations(forks(), warmUp(), measurement());
  }

  /** Returns the configured values of each JMH parameter. */
  Map<String, List<String>> values() {
    return values;
  }

  JmhIterations iterations() {
    return iterations;
  }

  /**
   * Returns the keys that this class handles. Each one either takes effect or is reported in {@link
   * #deviations}.
   */
  Set<String> keys() {
    return keys;
  }

  List<Deviation> deviations() {
    return deviations;
  }

  /**
   * Whether all selected benchmarks belong to the given experiment. An experiment-specific key can
   * apply only in that case, because JMH passes the same value to every benchmark.
   */
  private boolean selectsOnly(Experiment experiment) {
    return !request.benchmarks().isEmpty()
        && request.benchmarks().stream()
            .allMatch(one -> one.experiment().equals(experiment.name()));
  }

  private Setting<Integer> choose(boolean isOwn, Setting<Integer> own, Setting<Integer> shared) {
    if (isOwn && takes(shared) && !layers.value(own).equals(layers.value(shared))) {
      note(shared, Kind.OVERRIDDEN, "overridden by " + own.key());
    }
    return isOwn ? own : shared;
  }

  private @Nullable Integer forks() {
    if (request.benchmarks().isEmpty()) {
      return null;
    }
    Setting<Integer> own = CellKeys.LATENCY_REPETITIONS;
    boolean isOwn = layers.isUsers(own) && layers.value(own) > 0;
    Setting<Integer> key =
        choose(
            isOwn && (request.sharesKeys() || selectsOnly(new LatencyExperiment())),
            own,
            RunKeys.REPETITIONS);
    return takes(key) && !isOverridden(key, "-f") ? layers.value(key) : null;
  }

  private @Nullable Phase measurement() {
    Setting<Duration> key = RunKeys.DURATION;
    if (!takes(key)) {
      return null;
    }
    noteUnused(key, one -> one.isTimed() || one.parameters().contains(SECONDS));
    setSeconds(SECONDS, key, layers.value(key));
    return !hasTimed() || isOverridden(key, "-i", "-r")
        ? null
        : divide(key, layers.value(key), Benchmark::iterations);
  }

  /**
   * Translates the warm-up settings. As in {@code rvi run}, {@code warmup} gives the warm-up a
   * fixed length unless the user sets {@code warmupMax} above zero.
   */
  private @Nullable Phase warmUp() {
    boolean hasLength = takes(RunKeys.WARMUP);
    boolean hasLimit = takes(RunKeys.WARMUP_MAX);
    Duration limit = layers.value(RunKeys.WARMUP_MAX);
    if (hasLimit && !limit.isZero()) {
      if (hasLength) {
        note(
            RunKeys.WARMUP, Kind.UNUSED, "not used, because warmupMax makes the warm-up automatic");
      }
      Predicate<Benchmark> takesLimit = one -> one.parameters().contains(WARM_UP_MAX);
      noteUnused(RunKeys.WARMUP_MAX, takesLimit);
      if (request.benchmarks().stream().anyMatch(takesLimit)
          && !isOverridden(RunKeys.WARMUP_MAX, "-wi", "-w")) {
        setSeconds(WARM_UP_MAX, RunKeys.WARMUP_MAX, limit);
      }
      return null;
    }
    return hasLength || hasLimit
        ? fixedWarmUp(hasLength ? RunKeys.WARMUP : RunKeys.WARMUP_MAX)
        : null;
  }

  /** Configures a warm-up of fixed length. {@code key} is the setting that requested it. */
  private @Nullable Phase fixedWarmUp(Setting<Duration> key) {
    Duration length = layers.value(RunKeys.WARMUP);
    noteUnused(key, one -> one.isTimed() || one.parameters().contains(WARM_UP));
    setSeconds(WARM_UP, key, length);
    if (!hasTimed() || isOverridden(key, "-wi", "-w") || isOverriddenBy(WARM_UP_MAX, key)) {
      return null;
    }
    Phase phase = divide(key, length, Benchmark::warmUpIterations);
    if (phase != null) {
      values.put(WARM_UP_MAX, List.of("0"));
    }
    return phase;
  }

  private boolean hasTimed() {
    return request.benchmarks().stream().anyMatch(Benchmark::isTimed);
  }

  /** Divides a total duration among the iterations of the benchmarks that are timed by JMH. */
  private @Nullable Phase divide(Setting<?> key, Duration total, ToIntFunction<Benchmark> count) {
    List<Benchmark> timed = request.benchmarks().stream().filter(Benchmark::isTimed).toList();
    int most = Math.max(1, timed.stream().mapToInt(count).max().orElseThrow());
    Duration each = Duration.ofMillis(Math.max(1, (total.toMillis() + most - 1) / most));
    if (timed.stream().allMatch(one -> count.applyAsInt(one) == most)) {
      return new Phase(null, each);
    }
    // JMH's iteration count applies to all benchmarks, so setting it would also multiply the trials
    // of the benchmarks that JMH does not time.
    if (timed.size() < request.benchmarks().size()) {
      String reason = "not used by " + names(timed) + "; run them in a command of their own";
      note(key, Kind.UNSUPPORTED, reason);
      return null;
    }
    return new Phase(most, each);
  }

  private void map(String parameter, Setting<?> key) {
    map(parameter, key, value -> value);
  }

  private <T> void map(String parameter, Setting<T> key, Function<T, ?> convert) {
    if (takes(key)) {
      noteUnused(key, one -> one.parameters().contains(parameter));
      set(parameter, key, convert.apply(layers.value(key)));
    }
  }

  private void setSeconds(String parameter, Setting<?> key, Duration time) {
    long seconds = time.plusSeconds(1).minusNanos(1).toSeconds();
    if (set(parameter, key, seconds) && !time.equals(Duration.ofSeconds(seconds))) {
      note(
          key, Kind.UNSUPPORTED, "rounded up to " + seconds + "s, because JMH takes whole seconds");
    }
  }

  /**
   * Sets a parameter, unless no benchmark declares it or the command line already determines its
   * value. Returns whether it was set.
   */
  private boolean set(String parameter, Setting<?> key, Object value) {
    List<String> texts = List.of(value.toString());
    boolean isDeclared =
        request.benchmarks().isEmpty()
            || request.benchmarks().stream().anyMatch(one -> one.parameters().contains(parameter));
    if (!isDeclared
        || List.copyOf(explicit.apply(parameter)).equals(texts)
        || isOverriddenBy(parameter, key)) {
      return false;
    }
    values.put(parameter, texts);
    return true;
  }

  /**
   * Marks a key as handled, and returns whether the user set it. If so, this class must apply the
   * key or report why it does not take effect as written.
   */
  private boolean takes(Setting<?> key) {
    keys.add(key.key());
    return layers.isUsers(key);
  }

  private boolean isOverriddenBy(String parameter, Setting<?> key) {
    boolean isGiven = !explicit.apply(parameter).isEmpty();
    if (isGiven) {
      note(key, Kind.OVERRIDDEN, "overridden by -p " + parameter);
    }
    return isGiven;
  }

  private boolean isOverridden(Setting<?> key, String... options) {
    Optional<String> given = Stream.of(options).filter(request.options()::contains).findFirst();
    given.ifPresent(option -> note(key, Kind.OVERRIDDEN, "overridden by " + option));
    return given.isPresent();
  }

  private void noteUnused(Setting<?> key, Predicate<Benchmark> usesIt) {
    List<Benchmark> others = request.benchmarks().stream().filter(usesIt.negate()).toList();
    boolean isUsed = others.size() < request.benchmarks().size();
    if (!others.isEmpty() && !(request.sharesKeys() && isUsed)) {
      note(key, Kind.UNUSED, "not used by " + names(others));
    }
  }

  private static String names(List<Benchmark> benchmarks) {
    return benchmarks.stream()
        .map(Benchmark::name)
        .distinct()
        .sorted()
        .collect(Collectors.joining(", "));
  }

  private void note(Setting<?> key, Kind kind, String reason) {
    deviations.add(new Deviation(key.key(), layers.origin(key.key()), kind, reason));
  }
}
