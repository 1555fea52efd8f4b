package io.rvi.bench.jmh;

import io.rvi.bench.analysis.RunData;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.config.CellKeys;
import io.rvi.bench.experiment.jmh.Combination;
import io.rvi.bench.experiment.jmh.Losses;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.link.OwnDelay;
import io.rvi.bench.trial.LostRecordsException;
import io.rvi.spi.Setting;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.profile.InternalProfiler;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.runner.options.ProfilerConfig;
import tools.jackson.databind.node.ObjectNode;

/**
 * Passes five paths to a fork: the list of SSH hosts, the bundle, the class data sharing archive,
 * and the files for lost records and for news. The paths cannot be JMH parameters, because they
 * differ between runs of the same command, and tools use the parameters to identify a series of
 * results. The paths, and the keys that no benchmark declares, such as {@code fsyncDelay}, are
 * passed as the options of this profiler instead. JMH sends profiler options to forks but leaves
 * them out of its results. The {@link StandIns} follow them there, because a bundle finds a
 * combination's files by its stored parameters.
 */
public final class ForkFiles implements InternalProfiler {
  private static final String SEPARATOR = "\n";

  /**
   * The paths for the running iteration. As in {@link TrialFigures}, the field is static because
   * JMH gives the benchmark no reference to the profiler.
   */
  private static volatile Places current = Places.NONE;

  /** The {@link Combination#directory} of the running iteration. */
  private static volatile String running = "";

  /** Whether this fork watches its parent. */
  private static final AtomicBoolean IS_WATCHING = new AtomicBoolean();

  private final Places places;
  private final StandIns standIns;

  /**
   * The paths that a fork needs. A path is empty if there is no such file. This record is
   * serializable because JMH serializes the options that contain it.
   *
   * @param raw the bundle's directory for raw files
   * @param losses the file in which {@link #noteLoss} reports lost records
   * @param news the file to which {@link #tell} appends
   * @param keys the values of a run's keys that apply to every fork
   * @param ownDelay the command's {@link OwnDelay}
   * @param checksRate whether the command can start again at a lower rate
   */
  public record Places(
      String hosts,
      String raw,
      String classes,
      String losses,
      String news,
      Map<String, String> keys,
      Duration ownDelay,
      boolean checksRate)
      implements Serializable {
    public static final Places NONE =
        new Places("", "", "", "", "", Map.of(), Duration.ZERO, false);

    public Places withHosts(String file) {
      return new Places(file, raw, classes, losses, news, keys, ownDelay, checksRate);
    }

    public Places withRaw(Path directory) {
      return new Places(
          hosts, directory.toString(), classes, losses, news, keys, ownDelay, checksRate);
    }

    public Places withClasses(Path archive) {
      return new Places(hosts, raw, archive.toString(), losses, news, keys, ownDelay, checksRate);
    }

    public Places withLosses(Path file) {
      return new Places(hosts, raw, classes, file.toString(), news, keys, ownDelay, checksRate);
    }

    public Places withNews(Path file) {
      return new Places(hosts, raw, classes, losses, file.toString(), keys, ownDelay, checksRate);
    }

    public Places withKeys(Map<String, String> values) {
      return new Places(hosts, raw, classes, losses, news, values, ownDelay, checksRate);
    }

    public Places withOwnDelay(Duration eachWay) {
      return new Places(hosts, raw, classes, losses, news, keys, eachWay, checksRate);
    }

    public Places withRateCheck(boolean isOn) {
      return new Places(hosts, raw, classes, losses, news, keys, ownDelay, isOn);
    }

    public String value(Setting<?> key) {
      return keys.getOrDefault(key.key(), key.defaultText());
    }

    /** Encodes this record as the profiler's option string. */
    public String text() {
      ObjectNode values = Json.object();
      keys.forEach(values::put);
      return String.join(
          SEPARATOR,
          hosts,
          raw,
          classes,
          losses,
          news,
          values.toString(),
          ownDelay.toString(),
          Boolean.toString(checksRate));
    }

    /** Decodes an option string that begins with a {@link #text}. */
    public static Places parse(String text) {
      String[] parts = text.split(SEPARATOR, -1);
      Map<String, String> keys = new TreeMap<>();
      Json.parse(parts[5])
          .properties()
          .forEach(one -> keys.put(one.getKey(), one.getValue().asString()));
      return new Places(
          parts[0],
          parts[1],
          parts[2],
          parts[3],
          parts[4],
          keys,
          Duration.parse(parts[6]),
          Boolean.parseBoolean(parts[7]));
    }
  }

  /**
   * Creates the profiler. JMH calls this constructor reflectively, with the option string from
   * {@link Places#text}.
   */
  public ForkFiles(String options) {
    String[] paths = options.split(SEPARATOR, 9);
    places = Places.parse(options);
    standIns = paths.length > 8 ? RunFiles.read(paths[8], StandIns.class) : new StandIns(Map.of());
  }

  /** Adds the stored parameters to this profiler's options, and returns any other unchanged. */
  public static ProfilerConfig with(StandIns standIns, ProfilerConfig profiler) {
    return profiler.getKlass().equals(ForkFiles.class.getName())
        ? new ProfilerConfig(
            profiler.getKlass(), profiler.getOpts() + SEPARATOR + RunFiles.write(standIns))
        : profiler;
  }

  /** Returns the command's value of a key that no benchmark declares, or the key's default. */
  static <T> T value(Setting<T> key) {
    return key.parse(current.value(key));
  }

  /**
   * Whether this fork checks that the CPUs carry its rate. Only the first does, which no fork has
   * told anything before, because a new start would lose the results of the others.
   */
  static boolean checksRate() throws IOException {
    return current.checksRate() && Files.size(Path.of(current.news())) == 0;
  }

  /** The one-way delay of the links between nodes; empty for none. */
  static Optional<String> linkDelay() {
    return CellKeys.linkDelay(value(CellKeys.ROUND_TRIP));
  }

  static String hostsFile() {
    return current.hosts();
  }

  /** Opens a lab. If the command has built a class archive, the lab's servers use it. */
  static Lab openLab(LabParams params) throws StartException {
    Lab lab = params.openLab();
    if (!current.classes().isEmpty()) {
      lab.shareClasses(Path.of(current.classes()));
    }
    return lab;
  }

  /**
   * Copies a trial's raw files to the bundle's directory {@code f<NN>/<name>}, where NN is the next
   * unused number. Does nothing if there is no bundle.
   */
  static void keep(Path trial, String name) throws IOException {
    if (current.raw().isEmpty()) {
      return;
    }
    Path parent = Path.of(current.raw());
    int number = 0;
    while (Files.exists(parent.resolve(RunData.place(".", number)))) {
      number++;
    }
    Path target = parent.resolve(RunData.place(".", number)).resolve(name).normalize();
    try (Stream<Path> files = Files.walk(trial)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path copy = target.resolve(trial.relativize(file));
        Files.createDirectories(copy.getParent());
        Files.copy(file, copy);
      }
    }
  }

  /**
   * Tells the parent command, through a file, that a cell lost acknowledged records. A file is
   * needed because JMH discards the results of warm-ups, and with {@code -foe false} it also
   * discards a fork's exception.
   */
  static void noteLoss(String cell) {
    if (current.losses().isEmpty()) {
      return;
    }
    try {
      Files.writeString(
          Path.of(current.losses()), Losses.name(running, cell) + "\n", StandardOpenOption.APPEND);
    } catch (IOException e) {
      LostRecordsException lost = new LostRecordsException(cell + " lost acknowledged records");
      lost.addSuppressed(e);
      throw lost;
    }
  }

  /** Tells the parent command how much longer this fork expects to run. */
  static void tell(Duration left) {
    String file = current.news();
    if (file.isEmpty()) {
      return;
    }
    try {
      Files.writeString(Path.of(file), left + "\n", StandardOpenOption.APPEND);
    } catch (IOException e) {
      // News changes no result, so the measurement goes on.
      System.out.printf("%n# could not reach the command: %s%n", e.getMessage());
    }
  }

  /** Reads the file in which forks have reported lost records. */
  public static Losses losses(Path file) throws IOException {
    return new Losses(Losses.VERSION, Files.readAllLines(file).stream().distinct().toList());
  }

  @Override
  public String getDescription() {
    return "Locations of the files that forks share";
  }

  /**
   * Makes the paths available to the benchmark. JMH calls this before any setup method runs,
   * including the trial-level ones.
   */
  @Override
  public void beforeIteration(BenchmarkParams benchmark, IterationParams iteration) {
    Map<String, String> params =
        benchmark.getParamsKeys().stream()
            .collect(
                Collectors.toMap(key -> key, key -> standIns.value(key, benchmark.getParam(key))));
    String own = Combination.directory(benchmark.getBenchmark(), params);
    publish(places.raw().isEmpty() ? places : places.withRaw(Path.of(places.raw(), own)), own);
    OwnDelay.set(places.ownDelay());
    if (benchmark.getForks() > 0 && IS_WATCHING.compareAndSet(false, true)) {
      // A killed command cannot end its fork. The exit runs the hooks that stop the nodes.
      ProcessHandle.current()
          .parent()
          .map(ProcessHandle::onExit)
          .ifPresent(
              gone -> {
                var unused =
                    gone.thenRunAsync(
                        () -> System.exit(1), task -> new Thread(task, "orphaned-fork").start());
              });
    }
  }

  private static void publish(Places places, String combination) {
    current = places;
    running = combination;
  }

  @Override
  public Collection<? extends Result<?>> afterIteration(
      BenchmarkParams benchmark, IterationParams iteration, IterationResult result) {
    // Clear the paths, because with -f 0 this JVM keeps running after the bundle is closed.
    publish(Places.NONE, "");
    return List.of();
  }
}
