package io.rvi.bench.doctor;

import io.rvi.bench.doctor.PreflightChecks.Grade;
import io.rvi.bench.doctor.PreflightChecks.Result;
import io.rvi.bench.host.LocalHost;
import io.rvi.bench.host.PortPool;
import io.rvi.bench.os.Linux;
import io.rvi.bench.os.NativeLibraries;
import io.rvi.bench.os.TemporaryDirectory;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Tries the first steps of a run on this machine, using the same code as a real run. */
final class StartChecks {
  static final String EPHEMERAL =
      "ip_local_port_range leaves no port from 10000 up, so an outgoing connection may take the"
          + " port of a stopped node; narrow that range";

  static final String NO_EPOLL = "epoll does not load, so the slower NIO is used";

  private static final String LIBRARIES = "native libraries";

  private StartChecks() {}

  static Result loopback() {
    try (LocalHost host = new LocalHost()) {
      String text = "ports can be bound, such as " + host.takePort().port();
      return PortPool.mustUseEphemeralPorts()
          ? new Result("loopback", Grade.POOR, text + "; " + EPHEMERAL)
          : new Result("loopback", Grade.FINE, text);
    } catch (StartException | IOException e) {
      return new Result("loopback", Grade.UNFIT, String.valueOf(e.getMessage()));
    }
  }

  static Result temporary(Path directory) {
    return TemporaryDirectory.failure(directory)
        .map(why -> new Result("temporary files", Grade.UNFIT, why))
        .orElseGet(() -> new Result("temporary files", Grade.FINE, directory + " is writable"));
  }

  /**
   * Checks that the native libraries load. {@code unpacked} is an existing directory, below which
   * nodes unpack their native libraries.
   */
  static Result nativeLibraries(Path unpacked) {
    String remedy = "; " + TemporaryDirectory.REMEDY;
    Optional<String> failure = NativeLibraries.failure();
    if (failure.isPresent()) {
      return new Result(
          LIBRARIES,
          Grade.UNFIT,
          "JNA does not load ("
              + failure.get().replaceAll("\\s+", " ")
              + ")"
              + remedy
              + " to a directory that is writable and not mounted noexec");
    }
    // An unwritable work directory is not reported here, because the disk check reports it.
    if (!Linux.isAvailable() || !Files.isDirectory(unpacked) || !Files.isWritable(unpacked)) {
      return new Result(LIBRARIES, Grade.FINE, "JNA loads");
    }
    return NativeLibraries.hasEpoll(unpacked)
        ? new Result(LIBRARIES, Grade.FINE, "JNA and epoll load")
        : new Result(
            LIBRARIES,
            Grade.POOR,
            NO_EPOLL + remedy + " and work to directories that are not mounted noexec");
  }
}
