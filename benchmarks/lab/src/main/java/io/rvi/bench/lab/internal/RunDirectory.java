package io.rvi.bench.lab.internal;

import io.rvi.bench.lab.LabException;
import io.rvi.bench.lab.internal.host.DataFiles;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;

/**
 * The directory of one run of the lab, deleted with all it holds when the run ends.
 *
 * <p>Its name and its file {@code owner} say which process made it, so that a later run can tell
 * the leftovers of a dead one from the belongings of a live one.
 */
public final class RunDirectory implements AutoCloseable {
  public static final String PREFIX = "run-";
  public static final String OWNER = "owner";

  private final Path path;
  private final boolean madeBase;

  private RunDirectory(Path path, boolean madeBase) {
    this.path = path;
    this.madeBase = madeBase;
  }

  /**
   * Creates one for this process.
   *
   * @param base where run directories lie; created when absent, and then deleted with the last
   */
  public static RunDirectory create(Path base) throws StartException {
    ProcessHandle self = ProcessHandle.current();
    boolean isNew = !Files.exists(base);
    try {
      Files.createDirectories(base);
      Path path = Files.createTempDirectory(base.toRealPath(), PREFIX + self.pid() + "-");
      Files.writeString(path.resolve(OWNER), ProcessRecord.of(self).toText());
      return new RunDirectory(path, isNew);
    } catch (IOException e) {
      throw new StartException(
          StartException.Kind.MACHINE,
          "cannot create a run directory in "
              + base
              + " ("
              + e
              + "); choose a directory that can be written and has room",
          e);
    }
  }

  /** Where it is; absolute, without symbolic links. */
  public Path path() {
    return path;
  }

  /** Deletes it and all it holds. */
  @Override
  public void close() {
    try {
      DataFiles.deleteTree(path);
      if (madeBase) {
        Files.deleteIfExists(path.getParent());
      }
    } catch (DirectoryNotEmptyException e) {
      // Another run is at work there: its directory.
    } catch (IOException e) {
      throw new LabException("cannot delete the run directory " + path + ": " + e, e);
    }
  }

  /**
   * A process as it is told from others that had or will have its number.
   *
   * @param start when it started
   */
  public record ProcessRecord(long pid, Instant start) {
    /** The kernel counts in ticks from boot; a step of the clock moves what it reports a little. */
    private static final long TOLERANCE_MS = 2_000;

    public static ProcessRecord of(ProcessHandle process) {
      return new ProcessRecord(process.pid(), process.info().startInstant().orElse(Instant.EPOCH));
    }

    /** Reads a file that holds a process id and its start time. */
    public static ProcessRecord read(Path file) throws IOException {
      String[] parts = Files.readString(file, StandardCharsets.US_ASCII).strip().split(" ", -1);
      try {
        return new ProcessRecord(
            Long.parseLong(parts[0]), Instant.ofEpochMilli(Long.parseLong(parts[1])));
      } catch (NumberFormatException | ArrayIndexOutOfBoundsException e) {
        throw new IOException("not a process record: " + file, e);
      }
    }

    public String toText() {
      return pid + " " + start.toEpochMilli() + "\n";
    }

    /** Whether this very process still lives. */
    public boolean isAlive() {
      return ProcessHandle.of(pid)
          .filter(ProcessHandle::isAlive)
          .flatMap(process -> process.info().startInstant())
          .filter(now -> Math.abs(now.toEpochMilli() - start.toEpochMilli()) <= TOLERANCE_MS)
          .isPresent();
    }
  }
}
