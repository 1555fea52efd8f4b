package io.rvi.bench.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** Unpacks the results of 1.0.0 from git history, once for all modules and their JVMs. */
final class ReleasedResults {
  private static final String COMMIT = "b09f8915";

  private ReleasedResults() {}

  static synchronized Path directory() {
    // The quick tests must pass in a shallow clone and in a source archive.
    if (System.getProperty("tests.excluded", "").contains("slow")) {
      throw new IllegalStateException("this test needs git history; tag it slow");
    }
    Path place = Checkout.ROOT.resolve("target/released-" + COMMIT);
    Path complete = place.resolve("complete");
    try {
      Files.createDirectories(place);
      try (FileChannel lock =
          FileChannel.open(
              place.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
        lock.lock();
        if (!Files.exists(complete)) {
          unpack(place);
          Files.createFile(complete);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return place.resolve("results");
  }

  private static void unpack(Path place) throws IOException {
    List<Process> pipeline =
        ProcessBuilder.startPipeline(
            List.of(
                new ProcessBuilder("git", "archive", COMMIT, "results")
                    .directory(Checkout.ROOT.toFile())
                    .redirectError(Redirect.INHERIT),
                new ProcessBuilder("tar", "-xf", "-")
                    .directory(place.toFile())
                    .redirectError(Redirect.INHERIT)));
    if (pipeline.stream().mapToInt(one -> one.onExit().join().exitValue()).sum() != 0) {
      throw new IOException(
          ("cannot unpack the results of commit " + COMMIT + " into " + place)
              + "; the slow tests need a full clone, so run \"git fetch --unshallow\"");
    }
  }
}
