package io.rvi.bench.os;

import com.sun.jna.NativeLibrary;
import com.sun.jna.Platform;
import io.netty.channel.epoll.Epoll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Manages the native libraries of JNA and Netty's epoll transport. Each is unpacked into a
 * directory and loaded from there.
 */
public final class NativeLibraries {
  private static final String JNA_DIRECTORY = "jna.tmpdir";

  private static boolean isPrepared;

  private NativeLibraries() {}

  /**
   * Chooses the directory in which JNA unpacks its library. Call this before JNA loads. JNA's
   * default directory is only a fallback, because it is below {@code user.home}, which is {@code ?}
   * for a user id without a passwd entry.
   */
  static synchronized void prepare() {
    if (!isPrepared) {
      try {
        Path temporary = TemporaryDirectory.probe();
        if (canLoadFrom(temporary)) {
          unpackIn(temporary);
        }
      } catch (IOException e) {
        // JNA falls back to its default directory. If that is unusable too, failure() reports it.
      }
    }
    isPrepared = true;
  }

  /**
   * Makes JNA unpack its library in the given directory, unless a directory has already been
   * chosen.
   */
  public static void unpackIn(Path directory) {
    System.getProperties().putIfAbsent(JNA_DIRECTORY, directory.toString());
  }

  /** Loads JNA, which is needed to pause processes. Returns the reason if loading fails. */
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
   * Like {@link #failure}, but for a process that exits by halting. If JNA cannot load its library,
   * it deletes the unpacked file only on a normal exit. This method therefore unpacks the library
   * in a temporary subdirectory, and removes that subdirectory afterwards.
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

  /**
   * Whether epoll works both in this process and in nodes that unpack its native library below
   * {@code work}.
   */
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
