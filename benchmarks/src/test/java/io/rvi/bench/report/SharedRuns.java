package io.rvi.bench.report;

import io.rvi.bench.result.Bundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** Sample bundles that are written once per JVM. A test that changes one works on a copy. */
final class SharedRuns {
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

  static Bundle copy(Path source, Path parent) throws IOException {
    Path target = parent.resolve(source.getFileName());
    try (Stream<Path> files = Files.walk(source)) {
      for (Path file : files.toList()) {
        Files.copy(file, target.resolve(source.relativize(file)));
      }
    }
    return Bundle.open(target);
  }
}
