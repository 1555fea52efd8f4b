package io.rvi.reference.etcd;

import io.rvi.spi.StartException;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds and checks the etcd server. */
final class EtcdExecutable {
  private static final String REMEDY =
      "; install it with \"sudo apt-get install etcd-server\" or \"brew install etcd\","
          + " or set etcd.executable to its path";

  private static final Pattern VERSION =
      Pattern.compile("etcd Version: ((\\d{1,4})\\.(\\d{1,4})\\.(\\d{1,4})\\S*)");

  /** Older versions lack unsafe-no-fsync, or with it do not even write their log. */
  private static final int[] OLDEST = {3, 4, 16};

  private static final long VERSION_SECONDS = 30;

  /** Read by etcd or the Go runtime whatever the configuration file says. */
  private static final List<String> TUNING_VARIABLES =
      List.of("ETCD_VERIFY", "GOGC", "GOMAXPROCS", "GOMEMLIMIT");

  private EtcdExecutable() {}

  /** Resolves a name without a slash in {@code searchPath}, as a shell does. */
  static Path find(String name, String searchPath) throws StartException {
    boolean isPath = name.contains("/");
    try {
      for (String directory :
          isPath ? new String[] {""} : searchPath.split(File.pathSeparator, -1)) {
        Path file = Path.of(directory, name).toAbsolutePath();
        if (Files.isRegularFile(file) && Files.isExecutable(file)) {
          return file;
        }
      }
    } catch (InvalidPathException e) {
      throw unusable("cannot look for " + name + ": " + e.getReason());
    }
    throw unusable("no executable " + name + (isPath ? "" : " in PATH"));
  }

  static String version(Path executable) throws StartException {
    Matcher version = VERSION.matcher(versionOutput(executable));
    if (!version.find()) {
      throw unusable(executable + " --version names no etcd version");
    }
    int[] parts = new int[OLDEST.length];
    Arrays.setAll(parts, i -> Integer.parseInt(version.group(i + 2)));
    if (Arrays.compare(parts, OLDEST) < 0) {
      throw unusable(executable + " is etcd " + version.group(1) + ", not 3.4.16 or later");
    }
    return version.group(1);
  }

  private static String versionOutput(Path executable) throws StartException {
    ProcessBuilder builder = new ProcessBuilder(executable.toString(), "--version");
    try {
      Process process = builder.redirectErrorStream(true).start();
      try {
        if (!process.waitFor(VERSION_SECONDS, TimeUnit.SECONDS)) {
          throw unusable(executable + " --version did not end");
        }
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      } finally {
        process.destroyForcibly();
      }
    } catch (IOException e) {
      throw unusable("cannot run " + executable + ": " + e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StartException(StartException.Kind.MACHINE, "backend etcd: interrupted", e);
    }
  }

  /** A bundle does not record these variables, so a run must not depend on them. */
  static void requireNeutral(Map<String, String> environment) throws StartException {
    for (String variable : TUNING_VARIABLES) {
      if (!environment.getOrDefault(variable, "").isEmpty()) {
        throw new StartException(
            StartException.Kind.MACHINE,
            "backend etcd: environment variable " + variable + " would tune the servers; unset it",
            null);
      }
    }
  }

  private static StartException unusable(String why) {
    return new StartException(StartException.Kind.MACHINE, "backend etcd: " + why + REMEDY, null);
  }
}
