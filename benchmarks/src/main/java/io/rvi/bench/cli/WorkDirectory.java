package io.rvi.bench.cli;

import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.bundle.Places;
import io.rvi.bench.terminal.CliException;
import io.rvi.bench.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The directory for the nodes' data. It is removed after the run if the run created it. */
final class WorkDirectory {
  /**
   * How long the shutdown hook waits for the directory to become empty. {@code Lab}, which starts
   * and cleans up the clusters, empties the directory in a separate shutdown hook.
   */
  private static final int EMPTY_WAIT_MS = 5_000;

  private static final int POLL_MS = 20;

  private final Path directory;

  /** Whether this run created the directory. */
  private volatile boolean made;

  WorkDirectory(Path directory) {
    this.directory = directory;
  }

  void open() throws BundleException {
    Places.requireOutsideClosedBundles(directory);
    made = !Files.exists(directory);
    try {
      Files.createDirectories(directory);
    } catch (IOException e) {
      made = false;
      throw new CliException(
          ExitCode.MACHINE,
          "work: cannot create directory "
              + directory
              + " ("
              + e.getClass().getSimpleName()
              + "); set -P work=DIR to a writable directory");
    }
  }

  /** Removes the directory if this run created it and it is empty. */
  void close() throws IOException {
    if (made) {
      isGone();
    }
  }

  /**
   * Like {@link #close}, but first waits for the directory to be emptied. Shutdown hooks use this
   * method.
   */
  void closeOnceEmpty() {
    try {
      for (int waitedMs = 0; made && waitedMs < EMPTY_WAIT_MS && !isGone(); waitedMs += POLL_MS) {
        Thread.sleep(POLL_MS);
      }
    } catch (IOException e) {
      made = false; // Leave the directory. The lab reports leftover files on exit.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean isGone() throws IOException {
    try {
      Files.deleteIfExists(directory);
      return true;
    } catch (DirectoryNotEmptyException e) {
      return false;
    }
  }
}
