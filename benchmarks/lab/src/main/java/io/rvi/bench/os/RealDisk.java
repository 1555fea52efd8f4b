package io.rvi.bench.os;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What decides how many flushes a sync costs on a real disk. Each part is null if Linux does not
 * tell it, as for an overlay or a network file system.
 *
 * @param hasJournal whether the file system has a journal
 * @param hasWriteCache whether the device reports a volatile cache, so that Linux flushes it
 */
public record RealDisk(@Nullable Boolean hasJournal, @Nullable Boolean hasWriteCache) {
  private static final RealDisk UNKNOWN = new RealDisk(null, null);

  /** Describes the disk that holds an existing directory. */
  public static RealDisk of(Path directory) throws IOException {
    Optional<Path> sys = Linux.file("/sys");
    return sys.isEmpty()
        ? UNKNOWN
        : read(
            sys.get(),
            (Long) Files.getAttribute(directory, "unix:dev"),
            Files.getFileStore(directory).type());
  }

  /** Reads a device's files in sysfs. Its number is encoded as by {@code makedev(3)}. */
  static RealDisk read(Path sys, long number, String fileSystem) throws IOException {
    long major = ((number >>> 8) & 0xfff) | ((number >>> 32) & 0xfffff000L);
    long minor = (number & 0xff) | ((number >>> 12) & 0xffffff00L);
    Path link = sys.resolve("dev/block/" + major + ":" + minor);
    if (!Files.exists(link)) {
      return UNKNOWN;
    }
    Path device = link.toRealPath();
    Optional<Boolean> journal =
        fileSystem.equals("xfs")
            ? Optional.of(true)
            : text(sys.resolve("fs/ext4/" + device.getFileName() + "/journal_task"))
                .map(task -> !task.equals("<none>"));
    // A partition has no queue of its own.
    Optional<Boolean> cache =
        text(device.resolve("queue/write_cache"))
            .or(() -> text(device.resolveSibling("queue/write_cache")))
            .map("write back"::equals);
    return new RealDisk(journal.orElse(null), cache.orElse(null));
  }

  private static Optional<String> text(Path file) {
    try {
      return Optional.of(Files.readString(file).strip());
    } catch (IOException absentOrHidden) {
      return Optional.empty();
    }
  }
}
