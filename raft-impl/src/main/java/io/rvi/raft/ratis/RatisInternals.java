package io.rvi.raft.ratis;

import io.rvi.spi.StartException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.util.Collections;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * Checks that Ratis has the private {@link Members} that the backend uses. Another release could
 * keep their names but change their meaning, so only the release that they were verified against is
 * accepted.
 */
public final class RatisInternals {
  /** The only release of Ratis that the backend runs on. */
  public static final String VERSION = "3.3.0";

  private static volatile boolean checked;

  private RatisInternals() {}

  /**
   * Checks and loads the Ratis on the class path.
   *
   * @throws StartException if it is another release, or lacks a member
   */
  public static void require() throws StartException {
    if (checked) {
      return;
    }
    try {
      requireVersion();
      Members.load();
      checked = true;
    } catch (IOException | ReflectiveOperationException | LinkageError e) {
      throw refusal("has been changed (" + e + ")", e);
    }
  }

  /**
   * Checks the version file in each Ratis jar. Shading usually keeps that file; if it does not,
   * only the members are checked.
   */
  private static void requireVersion() throws IOException, StartException {
    ClassLoader loader = RatisInternals.class.getClassLoader();
    for (URL file : Collections.list(loader.getResources("ratis-version.properties"))) {
      Properties properties = new Properties();
      try (InputStream in = file.openStream()) {
        properties.load(in);
      }
      String version = properties.getProperty("version");
      if (!VERSION.equals(version)) {
        throw refusal("is " + version + " according to " + file, null);
      }
    }
  }

  private static StartException refusal(String found, @Nullable Throwable cause) {
    return new StartException(
        StartException.Kind.CONFIGURATION,
        "the raft backend depends on the internals of Ratis "
            + VERSION
            + ", for example to keep flush=none free of fsyncs, but the Ratis on the class path "
            + found
            + "; use the unmodified org.apache.ratis artifacts of version "
            + VERSION,
        cause);
  }
}
