package io.rvi.bench.cli.jmh;

import io.rvi.bench.os.Secrets;
import io.rvi.bench.os.Shareable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.Threads;
import org.openjdk.jmh.runner.options.ProfilerConfig;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.util.Optional;

/**
 * The JMH options that a bundle records. The only options left out are those that select
 * benchmarks, set parameters or redirect output. {@link JmhSettings} records the selected
 * benchmarks and the parameters.
 */
final class GivenOptions {

  /** Where rvi reports an option. Each constant also implies the constants before it. */
  private enum Reach {
    /** The option changes no figure, but belongs in the command that repeats the run. */
    REPEATED,
    /**
     * The option sets how much is measured, so {@code compare} reports it if it differs between two
     * bundles.
     */
    COMPARED,
    /** The option changes what is measured, so citations name it. */
    CITED
  }

  /**
   * One JMH option. Its name omits the leading hyphen.
   *
   * @param typed the option's value as written on the command line
   * @param shown the option's value as displayed to a reader
   */
  private record Option(String name, String typed, String shown, Reach reach) {}

  private final List<Option> given = new ArrayList<>();

  /** Collects the options. {@code jvm} is null if the forks use this JVM. */
  GivenOptions(JmhOptions options, @Nullable ForkJvm jvm) {
    if (jvm != null) {
      given.add(new Option("jvm", Secrets.HIDDEN, jvm.inWords(), Reach.CITED));
    }
    addLoad(options);
    addSurroundings(options);
    int forks = options.getForkCount().orElse(1);
    add("f", options.getForkCount(), forks == 0 ? Reach.CITED : Reach.COMPARED);
    add("wf", options.getWarmupForkCount(), Reach.COMPARED);
    add("i", options.getMeasurementIterations(), Reach.COMPARED);
    add("wi", options.getWarmupIterations(), Reach.COMPARED);
    add("r", options.getMeasurementTime(), GivenOptions::time, Reach.COMPARED);
    add("w", options.getWarmupTime(), GivenOptions::time, Reach.COMPARED);
    add("wbs", options.getWarmupBatchSize(), Reach.COMPARED);
    add("to", options.getTimeout(), GivenOptions::time, Reach.REPEATED);
    add("tu", options.getTimeUnit(), GivenOptions::unit, Reach.REPEATED);
    if (!options.shouldFailOnError().get()) {
      add("foe", "false", Reach.REPEATED);
    }
  }

  private void addLoad(JmhOptions options) {
    add("bm", commas(options.getBenchModes().stream().map(Mode::shortLabel).sorted()), Reach.CITED);
    add("t", options.getThreads(), n -> n == Threads.MAX ? "max" : n.toString(), Reach.CITED);
    add("tg", options.getThreadGroups(), all -> commas(Arrays.stream(all).boxed()), Reach.CITED);
    add("si", options.shouldSyncIterations(), Reach.CITED);
    add("bs", options.getMeasurementBatchSize(), Reach.CITED);
    add("opi", options.getOperationsPerInvocation(), Reach.CITED);
  }

  private void addSurroundings(JmhOptions options) {
    for (ProfilerConfig profiler : options.givenProfilers()) {
      String settings =
          profiler.getOpts().isEmpty() ? "" : ":" + Shareable.profilerOptions(profiler.getOpts());
      add("prof", profiler.getKlass() + settings, Reach.CITED);
    }
    add("jvmArgsPrepend", options.getJvmArgsPrepend(), GivenOptions::flags, Reach.CITED);
    add("jvmArgs", options.getJvmArgs(), GivenOptions::flags, Reach.CITED);
    add("jvmArgsAppend", options.getJvmArgsAppend(), GivenOptions::flags, Reach.CITED);
    add("gc", options.shouldDoGC(), Reach.CITED);
    add("wm", options.getWarmupMode(), Reach.CITED);
    add("wmb", commas(options.getWarmupIncludes().stream()), Reach.CITED);
  }

  private void add(String name, Optional<?> value, Reach reach) {
    add(name, value, String::valueOf, reach);
  }

  private <T> void add(String name, Optional<T> value, Function<T, String> text, Reach reach) {
    if (value.hasValue()) {
      String typed = text.apply(value.get());
      // Record an option even if its value is empty: an empty -jvmArgs stops the forks from
      // inheriting this JVM's flags.
      given.add(new Option(name, typed, typed.isEmpty() ? "''" : typed, reach));
    }
  }

  private void add(String name, String typed, Reach reach) {
    if (!typed.isEmpty()) {
      given.add(new Option(name, typed, typed, reach));
    }
  }

  private static String commas(Stream<?> values) {
    return values.map(String::valueOf).collect(Collectors.joining(","));
  }

  private static String time(TimeValue time) {
    return time.toString().replace(" ", "");
  }

  /** Formats a unit for {@code -tu}. JMH prints "min" and "hr", but {@code -tu} accepts neither. */
  private static String unit(TimeUnit unit) {
    return switch (unit) {
      case MINUTES -> "m";
      case HOURS -> "h";
      default -> TimeValue.tuToString(unit);
    };
  }

  /** Joins JVM flags into one option value, which JMH splits at spaces outside double quotes. */
  private static String flags(Collection<String> flags) {
    return flags.stream()
        .map(Shareable::jvmFlag)
        .map(flag -> flag.contains(" ") ? '"' + flag + '"' : flag)
        .collect(Collectors.joining(" "));
  }

  /** Returns the options and their values as command-line arguments. */
  List<String> arguments() {
    return given.stream().flatMap(one -> Stream.of("-" + one.name(), one.typed())).toList();
  }

  /** Returns the option values that {@code compare} checks, keyed by option name. */
  Map<String, String> compared() {
    Map<String, String> values = new TreeMap<>();
    given.stream()
        .filter(one -> one.reach() != Reach.REPEATED)
        .forEach(one -> values.merge(one.name(), one.shown(), (a, b) -> a + ", " + b));
    return values;
  }

  /** Returns the options that a citation must state, with the most important first. */
  List<String> cited() {
    return given.stream()
        .filter(one -> one.reach() == Reach.CITED)
        .map(one -> "-" + one.name() + " " + one.shown())
        .toList();
  }
}
