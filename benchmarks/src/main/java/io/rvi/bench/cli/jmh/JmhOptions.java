package io.rvi.bench.cli.jmh;

import io.rvi.bench.config.Assignment;
import io.rvi.bench.config.CellKeys;
import io.rvi.bench.config.ConfigException;
import io.rvi.bench.config.ConfigSources;
import io.rvi.bench.config.Deviation;
import io.rvi.bench.config.HostKeys;
import io.rvi.bench.config.JmhIterations;
import io.rvi.bench.config.JmhIterations.Phase;
import io.rvi.bench.config.JmhRequest;
import io.rvi.bench.config.RunKeys;
import io.rvi.bench.config.UserPaths;
import io.rvi.bench.config.WorkloadKeys;
import io.rvi.bench.experiment.jmh.Combination;
import io.rvi.bench.host.FsyncDelay;
import io.rvi.bench.jmh.ClusterParams;
import io.rvi.bench.jmh.ForkCells;
import io.rvi.bench.jmh.ForkFiles;
import io.rvi.bench.jmh.ShortNamedProfiler;
import io.rvi.bench.jmh.TrialFigures;
import io.rvi.bench.lab.Lab;
import io.rvi.spi.Setting;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.CommandLineOptions;
import org.openjdk.jmh.runner.options.ProfilerConfig;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;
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

  /** The configuration key for the directory of the bundles. {@code -p} also accepts this key. */
  static final String OUTPUT = "output";

  /**
   * Maps each list parameter to the ordinary parameter that it corresponds to, such as {@code
   * backends} to {@code backend}. Paired benchmarks use list parameters to measure several values
   * in one fork.
   */
  static final Map<String, String> LISTS =
      Map.of(Combination.BACKENDS, "backend", Combination.REPLICA_COUNTS, "replicas");

  private static final List<String> HOST_KEYS = HostKeys.ALL.stream().map(Setting::key).toList();

  private final TreeMap<String, List<String>> configured = new TreeMap<>();
  private final TreeSet<String> explicitNames = new TreeSet<>();
  private final ArrayList<String> tableWarnings = new ArrayList<>();
  private final boolean isDefault;
  private String home = "";
  private String output = "";
  private ForkFiles.Places places = ForkFiles.Places.NONE;
  private JmhIterations iterations = JmhIterations.NONE;
  private boolean hasFile;
  private boolean failsOnFirstError;
  private boolean isLengthChosen;
  private boolean isRateLowered;

  /**
   * The configured settings that do not take effect as written. The field is transient because only
   * the bundle needs it, and forks do not write the bundle.
   */
  private transient List<Deviation> deviations = List.of();

  private transient List<Assignment> forkKeys = List.of();
  private transient UnaryOperator<String> advice = key -> "-lp lists the parameters";

  JmhOptions(List<String> arguments) throws CommandLineOptionException {
    super(withDefaults(arguments));
    isDefault = selectsNothing(new CommandLineOptions(arguments.toArray(String[]::new)));
    // JMH cannot list the parameter names that it parsed, so test each argument to see whether it
    // names a parameter.
    for (String argument : arguments) {
      String name = argument.replaceFirst("^--?p=?", "").split("=", 2)[0];
      if (!explicit(name).isEmpty() && runKeys().noneMatch(name::equals)) {
        explicitNames.add(name);
      }
    }
  }

  /** The configuration keys that {@code -p} accepts although they are not benchmark parameters. */
  static Stream<String> runKeys() {
    return Stream.of(
            Stream.of(WORKLOAD, OUTPUT),
            JmhParameters.FORK_KEYS.keySet().stream().map(Setting::key),
            HOST_KEYS.stream())
        .flatMap(keys -> keys);
  }

  private static String[] withDefaults(List<String> arguments) throws CommandLineOptionException {
    CommandLineOptions given = new CommandLineOptions(arguments.toArray(String[]::new));
    List<String> all = new ArrayList<>(List.of("-prof", TrialFigures.class.getName()));
    if (!given.shouldFailOnError().hasValue()) {
      all.addAll(List.of("-foe", "true"));
    }
    if (selectsNothing(given)) {
      // The latency comes first, so that an overloaded machine is announced early.
      all.addAll(0, List.of(DefaultBenchmarks.LATENCY, DefaultBenchmarks.COUNTS));
    }
    all.addAll(arguments);
    return all.toArray(String[]::new);
  }

  private static boolean selectsNothing(CommandLineOptions given) {
    return given.getIncludes().isEmpty()
        && given.getExcludes().isEmpty()
        && !given.shouldList()
        && !given.shouldListWithParams();
  }

  /** Whether the command names no benchmark, and so runs the {@link DefaultBenchmarks}. */
  boolean isDefault() {
    return isDefault;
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
  List<String> configure(@Nullable Path file, Map<String, String> environment, boolean writesBundle)
      throws IOException {
    if (explicit(WORKLOAD).size() > 1) {
      throw new ConfigException("-p workload: give one file, without a comma in its path");
    }
    // JMH has split these values at their commas; join them again.
    List<String> keys =
        runKeys()
            .filter(key -> !explicit(key).isEmpty())
            .map(key -> key + "=" + String.join(",", explicit(key)))
            .toList();
    JmhParameters parameters =
        new JmhParameters(
            Lab.backends(),
            new ConfigSources(file, environment, keys),
            this::explicit,
            new JmhRequest(
                new Selection(this).benchmarks(this),
                typedCounts(),
                isDefault || shouldListWithParams()));
    iterations = parameters.iterations();
    home = UserPaths.home(environment);
    hasFile = file != null;
    output = writesBundle ? parameters.output().toString() : "";
    setForkKeys(parameters.forkKeys());
    deviations = parameters.deviations();
    advice = parameters::advice;
    configured.putAll(parameters.values());
    // The hosts file has a random name, so it must not become a benchmark parameter.
    useHosts(configured.getOrDefault(ClusterParams.HOSTS_FILE, List.of("")).get(0));
    configured.remove(ClusterParams.HOSTS_FILE);
    if (hasTypedWarmUp() && explicit(WARM_UP_MAX).isEmpty()) {
      // An explicit -wi or -w replaces the automatic warm-up.
      configured.put(WARM_UP_MAX, List.of("0"));
    }
    return parameters.warnings();
  }

  /**
   * Returns the names of the fork and iteration options that appear on the command line. These
   * options set the number of forks, and the number or length of iterations.
   */
  private Set<String> typedCounts() {
    Map<String, Optional<?>> options =
        Map.of(
            "-f", super.getForkCount(),
            "-i", super.getMeasurementIterations(),
            "-r", super.getMeasurementTime(),
            "-wi", super.getWarmupIterations(),
            "-w", super.getWarmupTime());
    return options.entrySet().stream()
        .filter(option -> option.getValue().hasValue())
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  /**
   * Whether a benchmark's iterations last a fixed time. With {@code -bm ss}, each iteration is one
   * call.
   */
  boolean isTimed(BenchmarkListEntry entry) {
    return !Selection.isTrial(entry)
        && !Set.copyOf(getBenchModes()).equals(Set.of(Mode.SingleShotTime));
  }

  int measuredIterations(BenchmarkListEntry entry) {
    return getMeasurementIterations().orElse(entry.getMeasurementIterations().orElse(1));
  }

  /** Whether the command line has {@code -wi} or {@code -w}. */
  boolean hasTypedWarmUp() {
    return super.getWarmupIterations().hasValue() || super.getWarmupTime().hasValue();
  }

  @Override
  public Optional<Integer> getForkCount() {
    Integer forks = iterations.forks();
    return forks == null ? super.getForkCount() : Optional.of(forks);
  }

  @Override
  public Optional<Integer> getMeasurementIterations() {
    return count(iterations.measurement(), super.getMeasurementIterations());
  }

  @Override
  public Optional<TimeValue> getMeasurementTime() {
    return time(iterations.measurement(), super.getMeasurementTime());
  }

  @Override
  public Optional<Integer> getWarmupIterations() {
    return count(iterations.warmUp(), super.getWarmupIterations());
  }

  @Override
  public Optional<TimeValue> getWarmupTime() {
    return time(iterations.warmUp(), super.getWarmupTime());
  }

  private static Optional<Integer> count(@Nullable Phase configured, Optional<Integer> typed) {
    Integer count = configured == null ? null : configured.count();
    return count == null ? typed : Optional.of(count);
  }

  private static Optional<TimeValue> time(@Nullable Phase configured, Optional<TimeValue> typed) {
    return configured == null
        ? typed
        : Optional.of(TimeValue.milliseconds(configured.each().toMillis()));
  }

  /**
   * Normalizes the values given with {@code -p}. For {@code settings}, each value is appended to
   * the settings from the configuration, so that the command line takes precedence.
   */
  void rewrite(String name, UnaryOperator<String> normalize) {
    if (!explicit(name).isEmpty()) {
      List<String> typed = explicit(name).stream().map(normalize).distinct().toList();
      List<String> before = configured.getOrDefault(name, List.of());
      configured.put(name, before.isEmpty() ? typed : SettingsParameter.cross(before, typed));
    }
  }

  /** Returns the first value of {@code settings} from the configuration, or an empty text. */
  String configuredSettings() {
    return configured.getOrDefault(SettingsParameter.NAME, List.of("")).get(0);
  }

  /** Replaces a parameter's values by some of them. */
  void narrow(String name, List<String> values) {
    configured.put(name, values);
  }

  /** Whether the user has said how long each load is measured. */
  boolean hasOwnLength() {
    return !isLengthChosen && getParameter(ShortestLoads.SECONDS).hasValue();
  }

  void chooseLength(int seconds) {
    narrow(ShortestLoads.SECONDS, List.of(Integer.toString(seconds)));
    isLengthChosen = true;
  }

  /** Replaces the rate, and drops the p99 limit with the time for deciding it. */
  void lowerRate(int ratePerSecond) {
    narrow(DefaultBenchmarks.RATE, List.of(Integer.toString(ratePerSecond)));
    if (getParameter(ShortestLoads.EXTRA).hasValue()) {
      narrow(ShortestLoads.EXTRA, List.of("0"));
    }
    setForkKeys(
        forkKeys.stream().filter(one -> !one.key().equals(RunKeys.P99_LIMIT.key())).toList());
    isRateLowered = true;
  }

  boolean isRateLowered() {
    return isRateLowered;
  }

  /** Says whether the first fork checks that the CPUs carry its rate. */
  void checkRate(boolean isOn) {
    places = places.withRateCheck(isOn);
  }

  private void setForkKeys(List<Assignment> keys) {
    forkKeys = keys;
    places =
        places.withKeys(keys.stream().collect(Collectors.toMap(Assignment::key, Assignment::text)));
  }

  /** Records that the command measures less than was asked for, or with unequal settings. */
  void warnInTable(String warning) {
    tableWarnings.add(warning);
  }

  List<String> tableWarnings() {
    return tableWarnings;
  }

  /** Returns the configured settings that do not take effect as written. */
  List<Deviation> deviations() {
    return deviations;
  }

  /** See {@link JmhParameters#advice}. */
  String advice(String key) {
    return advice.apply(key);
  }

  String home() {
    return home;
  }

  Path output() {
    return Path.of(output);
  }

  String fsyncDelay() {
    return places.value(FsyncDelay.KEY);
  }

  /** The one-way delay of the links between nodes; empty for none. */
  java.util.Optional<String> linkDelay() {
    return CellKeys.linkDelay(places.value(CellKeys.ROUND_TRIP));
  }

  boolean writesBundle() {
    return !output.isEmpty();
  }

  /** See {@link JmhParameters#forkKeys}. */
  List<Assignment> forkKeys() {
    return forkKeys;
  }

  boolean hasFile() {
    return hasFile;
  }

  /** The simulated round trip between the nodes; empty for none. */
  java.util.Optional<String> roundTrip() {
    return java.util.Optional.of(places.value(CellKeys.ROUND_TRIP))
        .filter(trip -> CellKeys.linkDelay(trip).isPresent());
  }

  java.util.Optional<Duration> p99Limit() {
    return forkKeys.stream()
        .filter(one -> one.key().equals(RunKeys.P99_LIMIT.key()))
        .findFirst()
        .map(one -> RunKeys.P99_LIMIT.parse(one.text()))
        .filter(limit -> !limit.isZero());
  }

  /** Returns the files that list SSH hosts. The result is empty unless the topology uses hosts. */
  Collection<String> hostsFiles() {
    return places.hosts().isEmpty() ? explicit(ClusterParams.HOSTS_FILE) : List.of(places.hosts());
  }

  /**
   * Makes forks use the SSH hosts listed in a file. The file's name does not become a parameter.
   */
  void useHosts(String file) {
    places = places.withHosts(file);
  }

  /** Makes forks start their servers with the given class data sharing archive. */
  void shareClasses(Path archive) {
    places = places.withClasses(archive);
  }

  /** Makes forks copy their raw files to a directory of a bundle. */
  void keepRawFilesIn(Path directory) {
    places = places.withRaw(directory);
  }

  /** Makes forks report any loss of acknowledged records by appending to the given file. */
  void noteLossesIn(Path file) {
    places = places.withLosses(file);
  }

  /** Makes forks append their news to the given file. */
  void tellNewsIn(Path file) {
    places = places.withNews(file);
  }

  /** The class data sharing archive of the forks' servers, if there is one. */
  java.util.Optional<String> classArchive() {
    return java.util.Optional.of(places.classes()).filter(path -> !path.isEmpty());
  }

  /** Makes the forks' links subtract the proxies' own delay in each direction. */
  void passOn(Duration ownDelay) {
    places = places.withOwnDelay(ownDelay);
  }

  /** Makes JMH stop at the first error, even if the user gave {@code -foe false}. */
  void failOnFirstError() {
    failsOnFirstError = true;
  }

  @Override
  public Optional<Boolean> shouldFailOnError() {
    return failsOnFirstError ? Optional.of(true) : super.shouldFailOnError();
  }

  boolean isSilent() {
    return verbosity().orElse(VerboseMode.NORMAL) == VerboseMode.SILENT;
  }

  /**
   * Whether JMH's own output must be shown. This is the case if the user set a verbosity or a
   * profiler, or if there are no forks whose progress could be shown instead.
   */
  boolean needsOwnOutput() {
    return verbosity().hasValue() || !givenProfilers().isEmpty() || !forks();
  }

  /** Whether the benchmarks run in forked JVMs. With {@code -f 0} they run in the current JVM. */
  boolean forks() {
    return getForkCount().orElse(1) > 0;
  }

  /** Whether the user gave JVM options for the forks, but also disabled forking. */
  boolean ignoresJvmOptions() {
    return !forks()
        && Stream.of(
                super.getJvm(),
                super.getJvmArgs(),
                super.getJvmArgsPrepend(),
                super.getJvmArgsAppend())
            .anyMatch(Optional::hasValue);
  }

  /** The profilers named with {@code -prof}. */
  List<ProfilerConfig> givenProfilers() {
    return super.getProfilers().stream()
        .filter(profiler -> !profiler.getKlass().equals(TrialFigures.class.getName()))
        .toList();
  }

  /** Returns the names of the benchmark parameters that were given with {@code -p}. */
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

  /**
   * Returns the values given with {@code -p} for a parameter, including those given through the
   * corresponding list parameter. The result is empty if there are none.
   */
  Collection<String> explicit(String name) {
    List<String> values = new ArrayList<>(super.getParameter(name).orElse(List.of()));
    LISTS.keySet().stream()
        .filter(list -> name.equals(LISTS.get(list)))
        .flatMap(list -> super.getParameter(list).orElse(List.of()).stream())
        .forEach(joined -> values.addAll(ForkCells.split(joined)));
    return values;
  }

  @Override
  public Optional<Collection<String>> getParameter(String name) {
    String joined = LISTS.get(name);
    if (joined != null && getParameter(joined).hasValue()) {
      return Optional.of(List.of(String.join(ForkCells.AND, getParameter(joined).get())));
    }
    List<String> values = configured.get(name);
    return values == null ? super.getParameter(name) : Optional.of(values);
  }

  /**
   * Returns the JVM given with {@code -jvm}, or none if forking is disabled. Without forks that JVM
   * never starts, so JMH's results must not name it.
   */
  @Override
  public Optional<String> getJvm() {
    return forks() ? expand(super.getJvm()) : Optional.none();
  }

  @Override
  public Optional<Collection<String>> getJvmArgs() {
    return forks() ? super.getJvmArgs() : Optional.none();
  }

  @Override
  public Optional<Collection<String>> getJvmArgsPrepend() {
    return forks() ? super.getJvmArgsPrepend() : Optional.none();
  }

  @Override
  public Optional<Collection<String>> getJvmArgsAppend() {
    return forks() ? super.getJvmArgsAppend() : Optional.none();
  }

  @Override
  public Optional<String> getOutput() {
    return expand(super.getOutput());
  }

  @Override
  public Optional<String> getResult() {
    return expand(super.getResult());
  }

  private Optional<String> expand(Optional<String> path) {
    return path.hasValue() ? Optional.of(UserPaths.expand(path.get(), home)) : path;
  }

  @Override
  public List<ProfilerConfig> getProfilers() {
    List<ProfilerConfig> profilers = new ArrayList<>();
    super.getProfilers().forEach(given -> profilers.add(ShortNamedProfiler.inPlaceOf(given)));
    profilers.add(new ProfilerConfig(ForkFiles.class.getName(), places.text()));
    return profilers;
  }
}
