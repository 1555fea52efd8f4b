package io.rvi.bench.report;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Sample bundles that are written once per JVM. A test that modifies a bundle must work on a copy.
 */
public final class SharedRuns {
  /**
   * The ids of two committed bundles: the preset {@code standard} on cold JVMs, and a default run.
   */
  static final String STANDARD = "20261218T173512Z-b20d1058";

  public static final String DEFAULT = "20261225T044204Z-aeca36ea";

  /** The id of the latest bundle of the preset {@code standard}. */
  static final String HEADLINE = "20261229T021101Z-02299a9a";

  /**
   * The ids of three released bundles: the preset {@code standard} on warm JVMs, a run in three
   * zones, and a run with five backends.
   */
  static final String WARM = "20261226T083233Z-a03e4f2d";

  static final String ZONES = "20261226T024127Z-608e3a81";
  static final String REFERENCE = "20261226T031446Z-fec6476f";

  private static final Map<String, Map<String, String>> REPORTS = new HashMap<>();
  private static final Map<Integer, Bundle> BY_REPETITIONS = new HashMap<>();

  private SharedRuns() {}

  static synchronized Bundle of(int repetitions) throws IOException {
    Bundle bundle = BY_REPETITIONS.get(repetitions);
    if (bundle == null) {
      Path parent = Files.createTempDirectory("rvi-sample");
      bundle = SampleRun.write(parent, repetitions);
      BY_REPETITIONS.put(repetitions, bundle);
      try (Stream<Path> files = Files.walk(parent)) {
        files.forEach(file -> file.toFile().deleteOnExit());
      }
    }
    return bundle;
  }

  static List<String> committedIds() {
    return List.of(STANDARD, DEFAULT, "20261220T075151Z-7529669e", "20261220T125532Z-5922653b");
  }

  static Bundle committed(String id) throws IOException {
    return Bundle.open(Checkout.bundle(id));
  }

  /** A file of a committed bundle's report, as this version renders it. */
  static synchronized String rendered(String id, String file) throws IOException {
    Map<String, String> report = REPORTS.get(id);
    if (report == null) {
      report = ReportFiles.of(committed(id));
      REPORTS.put(id, report);
    }
    return Objects.requireNonNull(report.get(file), file);
  }

  /** Copies a bundle, so that a test may change it. */
  public static Bundle copy(Path source, Path parent) throws IOException {
    Path target = parent.resolve(source.getFileName());
    try (Stream<Path> files = Files.walk(source)) {
      for (Path file : files.toList()) {
        Files.copy(file, target.resolve(source.relativize(file)));
      }
    }
    return Bundle.open(target);
  }
}
