package io.rvi.bench.jmh;

import io.rvi.bench.analysis.internal.RunData;
import io.rvi.bench.internal.experiments.jmh.analysis.Combination;
import io.rvi.bench.lab.Lab;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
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
 * Tells a fork where the list of SSH hosts, the bundle and the class archive are. These paths
 * differ between equal commands, so they cannot be parameters, by which tools name a series. JMH
 * passes a profiler's options to forks and keeps them out of its results.
 */
public final class ForkFiles implements InternalProfiler {
  private static final String SEPARATOR = "\n";

  /** Those of the running iteration; static for the same reason as in {@link TrialFigures}. */
  private static volatile Places current = Places.NONE;

  private final Places places;

  /**
   * Each path is empty if there is no such file. JMH serializes the options that hold this.
   *
   * @param raw the bundle's directory for raw files
   */
  record Places(String hosts, String raw, String classes) implements Serializable {
    static final Places NONE = new Places("", "", "");

    Places withHosts(String file) {
      return new Places(file, raw, classes);
    }

    Places withRaw(Path directory) {
      return new Places(hosts, directory.toString(), classes);
    }

    Places withClasses(Path archive) {
      return new Places(hosts, raw, archive.toString());
    }

    /** The profiler's options. */
    String text() {
      return String.join(SEPARATOR, hosts, raw, classes);
    }
  }

  /** Called reflectively by JMH, with {@link Places#text}. */
  public ForkFiles(String options) {
    String[] paths = options.split(SEPARATOR, -1);
    places = new Places(paths[0], paths[1], paths[2]);
  }

  static String hostsFile() {
    return current.hosts();
  }

  /** Opens a lab whose servers use the command's class archive, if it has one. */
  static Lab openLab(Path base) throws StartException {
    Lab lab = Lab.open(base);
    if (!current.classes().isEmpty()) {
      lab.shareClasses(Path.of(current.classes()));
    }
    return lab;
  }

  /** Copies a trial's raw files to the next free {@code f<NN>/<name>} of the bundle, if any. */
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
    publish(places.raw().isEmpty() ? places : places.withRaw(Path.of(places.raw(), own)));
  }

  private static void publish(Places places) {
    current = places;
  }

  @Override
  public Collection<? extends Result<?>> afterIteration(
      BenchmarkParams benchmark, IterationParams iteration, IterationResult result) {
    // With -f 0, this JVM outlives the bundle.
    publish(Places.NONE);
    return List.of();
  }
}
