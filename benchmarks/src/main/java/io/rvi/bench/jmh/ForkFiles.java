package io.rvi.bench.jmh;

import io.rvi.bench.internal.experiments.jmh.Combination;
import io.rvi.bench.internal.experiments.jmh.Losses;
import io.rvi.bench.internal.figures.RunData;
import io.rvi.bench.internal.trial.LostRecordsException;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.internal.Testbed;
import io.rvi.bench.lab.internal.disk.FsyncDelay;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.profile.InternalProfiler;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;

/**
 * Tells a fork the paths of the list of SSH hosts, the bundle, the class archive and the list of
 * losses. These paths differ between runs of the same command, so they cannot be JMH parameters,
 * which tools use to identify a series of results. They are passed as a profiler's options instead,
 * because JMH sends those to forks but keeps them out of its results.
 */
public final class ForkFiles implements InternalProfiler {
  private static final String SEPARATOR = "\n";

  /**
   * The paths for the running iteration. The field is static for the same reason as in {@link
   * TrialFigures}.
   */
  private static volatile Places current = Places.NONE;

  /** The {@link Combination#directory} of the running iteration. */
  private static volatile String running = "";

  private final Places places;

  /**
   * The paths that a fork needs. A path is empty if there is no such file. This record is
   * serializable because JMH serializes the options that contain it.
   *
   * @param raw the bundle's directory for raw files
   * @param losses see {@link #noteLoss}
   * @param fsyncDelay the delay of the disk that the fork simulates
   */
  record Places(String hosts, String raw, String classes, String losses, String fsyncDelay)
      implements Serializable {
    static final Places NONE = new Places("", "", "", "", FsyncDelay.KEY.defaultText());

    Places withHosts(String file) {
      return new Places(file, raw, classes, losses, fsyncDelay);
    }

    Places withRaw(Path directory) {
      return new Places(hosts, directory.toString(), classes, losses, fsyncDelay);
    }

    Places withClasses(Path archive) {
      return new Places(hosts, raw, archive.toString(), losses, fsyncDelay);
    }

    Places withLosses(Path file) {
      return new Places(hosts, raw, classes, file.toString(), fsyncDelay);
    }

    Places withFsyncDelay(String delay) {
      return new Places(hosts, raw, classes, losses, delay);
    }

    /** The profiler's options. */
    String text() {
      return String.join(SEPARATOR, hosts, raw, classes, losses, fsyncDelay);
    }
  }

  /** Called reflectively by JMH, with {@link Places#text}. */
  public ForkFiles(String options) {
    String[] paths = options.split(SEPARATOR, 5);
    places = new Places(paths[0], paths[1], paths[2], paths[3], paths[4]);
  }

  static String fsyncDelay() {
    return current.fsyncDelay();
  }

  static String hostsFile() {
    return current.hosts();
  }

  /** Opens a lab whose servers use the command's class archive, if it has one. */
  static Lab openLab(Path base, Testbed testbed) throws StartException {
    Lab lab = Lab.open(base, testbed);
    if (!current.classes().isEmpty()) {
      lab.shareClasses(Path.of(current.classes()));
    }
    return lab;
  }

  /**
   * Copies a trial's raw files to the next free {@code f<NN>/<name>} of the bundle. Does nothing if
   * there is no bundle.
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
   * Tells the command that a cell lost acknowledged records. JMH drops the results of warm-ups, and
   * with {@code -foe false} it drops a fork's exception too.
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

  /** The losses that forks have noted in a file. */
  static Losses losses(Path file) throws IOException {
    return new Losses(Losses.VERSION, Files.readAllLines(file).stream().distinct().toList());
  }

  @Override
  public String getDescription() {
    return "Locations of the files that forks share";
  }

  /** JMH calls this before the first iteration's setup methods, including those of the trial. */
  @Override
  public void beforeIteration(BenchmarkParams benchmark, IterationParams iteration) {
    Map<String, String> params =
        benchmark.getParamsKeys().stream()
            .collect(Collectors.toMap(key -> key, benchmark::getParam));
    String own = Combination.directory(benchmark.getBenchmark(), params);
    publish(places.raw().isEmpty() ? places : places.withRaw(Path.of(places.raw(), own)), own);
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
