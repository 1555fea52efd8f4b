package io.rvi.bench.os;

import java.util.ArrayList;
import java.util.List;

/** Starts JVMs of this JDK with only the options that the harness gives them. */
public final class ChildJvm {
  /**
   * The environment variables that would add to, or override, the JVM flags that a result bundle
   * records.
   */
  public static final List<String> OPTION_VARIABLES =
      List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

  /** The first JDK that warns about JNI and Unsafe. The launcher script has the same rule. */
  private static final int RESTRICTED_FROM = 24;

  private ChildJvm() {}

  /** A builder for {@code java} with these arguments. */
  public static ProcessBuilder builder(List<String> arguments) {
    List<String> command = new ArrayList<>();
    command.add(ProcessHandle.current().info().command().orElse("java"));
    if (Runtime.version().feature() >= RESTRICTED_FROM) {
      command.add("--enable-native-access=ALL-UNNAMED");
      command.add("--sun-misc-unsafe-memory-access=allow");
    }
    if (!Linux.isAvailable()) {
      Linux.NO_EPOLL.forEach(property -> command.add("-D" + property + "=true"));
    }
    command.addAll(arguments);
    ProcessBuilder builder = new ProcessBuilder(command);
    OPTION_VARIABLES.forEach(builder.environment()::remove);
    return builder;
  }
}
