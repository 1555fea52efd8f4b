package io.rvi.bench.lab;

import io.rvi.bench.host.DataFiles;
import io.rvi.bench.os.LabException;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;

/**
 * The directory of one lab run, which is deleted with its contents when the run ends.
 *
 * <p>The directory's name and its {@code owner} file identify the process that created it, so that
 * a later run can distinguish the leftovers of a dead run from the files of a live one.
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
   * Creates a run directory for this process.
   *
   * @param base the parent of all run directories; if this call creates it, {@link #close} deletes
   *     it again unless another run is using it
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

  /** Returns the absolute path, with symbolic links resolved. */
  public Path path() {
    return path;
  }

  /** Deletes the directory and its contents. */
  @Override
  public void close() {
    try {
      DataFiles.deleteTree(path);
      if (madeBase) {
        Files.deleteIfExists(path.getParent());
      }
    } catch (DirectoryNotEmptyException e) {
      // Another run is still using the base directory.
    } catch (IOException e) {
      throw new LabException("cannot delete the run directory " + path + ": " + e, e);
    }
  }

  /** Identifies a process by its pid and start time, because pids are reused. */
  public record ProcessRecord(long pid, Instant start) {
    /**
     * The tolerance for comparing start times. The kernel stores them as ticks since boot, so
     * adjusting the system clock shifts them a little.
     */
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

    /** Whether this process, rather than a later one with the same pid, is still alive. */
    public boolean isAlive() {
      return ProcessHandle.of(pid)
          .filter(ProcessHandle::isAlive)
          .flatMap(process -> process.info().startInstant())
          .filter(now -> Math.abs(now.toEpochMilli() - start.toEpochMilli()) <= TOLERANCE_MS)
          .isPresent();
    }
  }
}
