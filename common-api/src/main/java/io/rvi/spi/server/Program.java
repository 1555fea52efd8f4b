package io.rvi.spi.server;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A command line. No shell interprets it. */
public sealed interface Program {
  /**
   * A Java program. The harness chooses the JDK, heap and collector.
   *
   * @param classPath jars and directories on the harness's machine
   */
  record Jvm(
      List<Path> classPath,
      Map<String, String> properties,
      String mainClass,
      List<String> arguments)
      implements Program {
    public Jvm {
      classPath = List.copyOf(classPath);
      properties = Map.copyOf(properties);
      arguments = List.copyOf(arguments);
    }
  }

  /** Any other program. It must stop cleanly on SIGTERM. */
  record Native(Path executable, List<String> arguments) implements Program {
    public Native {
      arguments = List.copyOf(arguments);
    }
  }
}
