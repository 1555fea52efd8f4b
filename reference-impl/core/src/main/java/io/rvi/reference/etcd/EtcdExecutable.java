package io.rvi.reference.etcd;

import io.rvi.reference.common.Executables;
import io.rvi.spi.StartException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds and checks the etcd server. */
final class EtcdExecutable {
  private static final Executables SERVER =
      new Executables(
          "etcd",
          "install it with \"sudo apt-get install etcd-server\" or \"brew install etcd\","
              + " or set etcd.executable to its path");

  private static final Pattern VERSION =
      Pattern.compile("etcd Version: ((\\d{1,4})\\.(\\d{1,4})\\.(\\d{1,4})\\S*)");

  /**
   * The oldest supported version. Older versions lack unsafe-no-fsync, or do not write their log at
   * all when it is set.
   */
  private static final int[] OLDEST = {3, 4, 16};

  /** Environment variables that etcd or the Go runtime reads despite the configuration file. */
  private static final List<String> TUNING_VARIABLES =
      List.of("ETCD_VERIFY", "GOGC", "GOMAXPROCS", "GOMEMLIMIT");

  private EtcdExecutable() {}

  static Path find(String name, Map<String, String> environment) throws StartException {
    return SERVER.find(name, environment);
  }

  static String version(Path executable) throws StartException {
    String output = SERVER.versionOutput(executable);
    Matcher version = VERSION.matcher(output);
    if (!version.find()) {
      throw SERVER.unusable(executable + " --version names no etcd version", output);
    }
    int[] parts = new int[OLDEST.length];
    Arrays.setAll(parts, i -> Integer.parseInt(version.group(i + 2)));
    if (Arrays.compare(parts, OLDEST) < 0) {
      throw SERVER.unusable(executable + " is etcd " + version.group(1) + ", not 3.4.16 or later");
    }
    return version.group(1);
  }

  /**
   * Fails if a tuning variable is set in the environment. A result bundle does not record these
   * variables, so they must not affect a run.
   */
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
}
