package io.rvi.bench.lab.internal.host;

import com.sun.jna.NativeLibrary;
import com.sun.jna.Platform;
import io.netty.channel.epoll.Epoll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** JNA and Netty's epoll, which unpack a library into a directory and load it from there. */
public final class NativeLibraries {
  private static final String JNA_DIRECTORY = "jna.tmpdir";

  private static boolean isPrepared;

  private NativeLibraries() {}

  /**
   * Chooses JNA's directory; call it before JNA loads. JNA's own choice is below {@code user.home},
   * which is {@code ?} for a user id without a passwd entry, so it is only the fallback.
   */
  static synchronized void prepare() {
    if (!isPrepared) {
      try {
        Path temporary = TemporaryDirectory.probe();
        if (canLoadFrom(temporary)) {
          unpackIn(temporary);
        }
      } catch (IOException e) {
        // JNA makes its own choice, and failure() reports it if that is unusable too.
      }
    }
    isPrepared = true;
  }

  /** Makes JNA unpack its library in a directory, unless one has already been chosen. */
  public static void unpackIn(Path directory) {
    System.getProperties().putIfAbsent(JNA_DIRECTORY, directory.toString());
  }

  /** Loads JNA, which pauses need, and returns the reason if that fails. */
  public static Optional<String> failure() {
    prepare();
    try {
      var unused = NativeLibrary.getInstance(Platform.C_LIBRARY_NAME);
      return Optional.empty();
    } catch (LinkageError e) {
      return Optional.of(String.valueOf(Objects.requireNonNullElse(e.getCause(), e).getMessage()));
    }
  }

  /**
   * Like {@link #failure}, but for a process that exits by halting. JNA deletes a library that it
   * could not load only on a normal exit, so this method unpacks it in a temporary subdirectory and
   * then removes that.
   */
  public static Optional<String> failureBelow(Path directory) throws IOException {
    Path own = Files.createTempDirectory(directory, "jna");
    System.setProperty(JNA_DIRECTORY, own.toString());
    try {
      return failure();
    } finally {
      System.setProperty(JNA_DIRECTORY, directory.toString());
      try (Stream<Path> files = Files.list(own)) {
        // Ignore failed deletions: on NFS, a loaded library leaves a file until the process ends.
        files.forEach(file -> file.toFile().delete());
      }
      var unused = own.toFile().delete();
    }
  }

  /** Whether epoll works in this process, and in nodes that unpack it below a directory. */
  public static boolean hasEpoll(Path work) {
    return Linux.isAvailable() && Epoll.isAvailable() && canLoadFrom(work);
  }

  /**
   * Whether a native library can be loaded from a directory. It cannot if the directory is
   * read-only or mounted {@code noexec}.
   */
  private static boolean canLoadFrom(Path directory) {
    try {
      Path probe = Files.createTempFile(directory, "rvi-probe", null);
      try {
        return probe.toFile().setExecutable(true) && Files.isExecutable(probe);
      } finally {
        Files.delete(probe);
      }
    } catch (IOException e) {
      return false;
    }
  }
}
