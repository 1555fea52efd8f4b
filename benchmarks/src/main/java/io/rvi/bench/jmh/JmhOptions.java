package io.rvi.bench.jmh;

import io.rvi.bench.config.ConfigException;
import io.rvi.bench.config.ConfigSources;
import io.rvi.bench.config.JmhParameters;
import io.rvi.bench.internal.input.HostKeys;
import io.rvi.bench.internal.input.UserPaths;
import io.rvi.bench.internal.input.WorkloadKeys;
import io.rvi.bench.lab.Lab;
import io.rvi.spi.Setting;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.CommandLineOptions;
import org.openjdk.jmh.util.Optional;

/**
 * JMH's options plus the parameters from an rvi configuration. The configured parameters are not
 * passed through {@code -p}, because JMH would split a setting or a path at its commas.
 */
final class JmhOptions extends CommandLineOptions {
  private static final long serialVersionUID = 1;
  private static final String WARM_UP_MAX = "warmUpMaxSeconds";

  /**
   * The name of the workload file parameter. {@code -p} accepts this name although no benchmark
   * declares it; the file only supplies values for other parameters.
   */
  private static final String WORKLOAD = WorkloadKeys.FILE.key();

  private static final List<String> HOST_KEYS = HostKeys.ALL.stream().map(Setting::key).toList();

  private final TreeMap<String, List<String>> configured = new TreeMap<>();
  private final TreeSet<String> explicitNames = new TreeSet<>();
  private String home = "";

  JmhOptions(List<String> arguments) throws CommandLineOptionException {
    super(withDefaults(arguments));
    // JMH cannot list the parameter names that it parsed, so look up each argument as a name.
    for (String argument : arguments) {
      String name = argument.replaceFirst("^--?p=?", "").split("=", 2)[0];
      if (!explicit(name).isEmpty() && !name.equals(WORKLOAD) && !HOST_KEYS.contains(name)) {
        explicitNames.add(name);
      }
    }
  }

  private static String[] withDefaults(List<String> arguments) throws CommandLineOptionException {
    CommandLineOptions given = new CommandLineOptions(arguments.toArray(String[]::new));
    List<String> all = new ArrayList<>(List.of("-prof", TrialFigures.class.getName()));
    if (!given.shouldFailOnError().hasValue()) {
      all.addAll(List.of("-foe", "true"));
    }
    if (given.getIncludes().isEmpty()
        && given.getExcludes().isEmpty()
        && !given.shouldList()
        && !given.shouldListWithParams()) {
      all.add(0, OpenLoopLatency.class.getSimpleName());
    }
    all.addAll(arguments);
    return all.toArray(String[]::new);
  }

  /**
   * Removes {@code -c FILE} from the arguments, because JMH does not know that option. Returns the
   * file, or null if the option is absent.
   */
  static @Nullable Path removeFile(List<String> arguments) {
    Path file = null;
    for (Iterator<String> rest = arguments.iterator(); rest.hasNext(); ) {
      String[] option = rest.next().split("=", 2);
      if (option[0].equals("-c") || option[0].equals("--config")) {
        rest.remove();
        if (file != null || (option.length == 1 && !rest.hasNext())) {
          throw new ConfigException(option[0] + ": give exactly one file, as in -c run.yaml");
        }
        file = Path.of(option.length == 1 ? rest.next() : option[1]);
        if (option.length == 1) {
          rest.remove();
        }
      }
    }
    return file;
  }

  /** Applies a configuration, and returns a warning for each key that JMH cannot use. */
  List<String> configure(@Nullable Path file, Map<String, String> environment) {
    if (explicit(WORKLOAD).size() > 1) {
      throw new ConfigException("-p workload: give one file, without a comma in its path");
    }
    // JMH has split these values at their commas; join them again.
    List<String> keys =
        Stream.concat(Stream.of(WORKLOAD), HOST_KEYS.stream())
            .filter(key -> !explicit(key).isEmpty())
            .map(key -> key + "=" + String.join(",", explicit(key)))
            .toList();
    JmhParameters parameters =
        new JmhParameters(
            Lab.backends(), new ConfigSources(file, environment, keys), this::explicit);
    home = UserPaths.home(environment);
    configured.putAll(parameters.values());
    boolean ownWarmUp = getWarmupIterations().hasValue() || getWarmupTime().hasValue();
    if (ownWarmUp && explicit(WARM_UP_MAX).isEmpty()) {
      // An explicit -wi or -w replaces the automatic warm-up.
      configured.put(WARM_UP_MAX, List.of("0"));
    }
    return parameters.warnings();
  }

  /**
   * Normalizes the values given with {@code -p}. For {@code settings}, each value is appended to
   * the settings from the configuration, so that the command line takes precedence.
   */
  void rewrite(String name, UnaryOperator<String> normalize) {
    if (!explicit(name).isEmpty()) {
      List<String> before = configured.getOrDefault(name, List.of());
      String prefix = before.isEmpty() ? "" : before.get(0) + ClusterParams.SETTING_END;
      configured.put(name, explicit(name).stream().map(normalize).map(prefix::concat).toList());
    }
  }

  void replace(String name, String value) {
    configured.put(name, List.of(value));
  }

  String home() {
    return home;
  }

  /** The names given with {@code -p}. */
  Set<String> explicitNames() {
    return explicitNames;
  }

  /** The files named with {@code -o} and {@code -rff}. */
  List<Path> outputFiles() {
    return Stream.of(getOutput(), getResult())
        .filter(Optional::hasValue)
        .map(file -> Path.of(file.get()))
        .toList();
  }

  /** The values given with {@code -p}; empty if there are none. */
  Collection<String> explicit(String name) {
    return super.getParameter(name).orElse(List.of());
  }

  @Override
  public Optional<Collection<String>> getParameter(String name) {
    List<String> values = configured.get(name);
    return values == null ? super.getParameter(name) : Optional.of(values);
  }
}
