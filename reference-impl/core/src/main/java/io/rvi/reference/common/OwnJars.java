package io.rvi.reference.common;

import io.rvi.spi.StartException;
import java.io.File;
import java.lang.management.ManagementFactory;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/** Support for servers that run from rvi's own class path. */
public final class OwnJars {
  /** A Logback configuration that writes a server's warnings to standard error. */
  public static final String LOGGING =
      """
      <configuration>
        <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
          <target>System.err</target>
          <encoder><pattern>%d{HH:mm:ss.SSS} %-5level %logger{0} %msg%n%ex{short}</pattern></encoder>
        </appender>
        <root level="WARN"><appender-ref ref="stderr"/></root>
      </configuration>
      """;

  private OwnJars() {}

  /** This JVM's class path. */
  public static List<Path> classPath() {
    return Arrays.stream(
            ManagementFactory.getRuntimeMXBean().getClassPath().split(File.pathSeparator))
        .map(entry -> Path.of(entry).toAbsolutePath())
        .toList();
  }

  /** The jar that holds one of a backend's classes. */
  public static Path jarOf(String backend, Class<?> type) throws StartException {
    try {
      return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new StartException(
          StartException.Kind.MACHINE, "backend " + backend + ": cannot locate its jar: " + e, e);
    }
  }
}
