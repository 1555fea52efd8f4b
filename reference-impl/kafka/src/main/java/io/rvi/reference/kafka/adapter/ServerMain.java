package io.rvi.reference.kafka.adapter;

import java.nio.file.Files;
import java.nio.file.Path;
import kafka.Kafka;
import kafka.tools.StorageTool;

/**
 * Runs {@code kafka-storage format} if the data directory is new, and then runs Kafka's own main
 * method. Both run in one JVM, because a separate JVM for formatting would spend seconds loading
 * classes that the server also needs.
 */
public final class ServerMain {
  private ServerMain() {}

  /** Takes the properties file, the data directory and the cluster id. */
  public static void main(String[] arguments) {
    if (!Files.exists(Path.of(arguments[1], "meta.properties"))) {
      String[] format = {"format", "--config", arguments[0], "--cluster-id", arguments[2]};
      int code = StorageTool.execute(format, System.err);
      if (code != 0) {
        System.exit(code);
      }
    }
    Kafka.main(new String[] {arguments[0]});
  }
}
