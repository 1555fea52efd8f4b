package io.rvi.spi.server;

import java.nio.file.Path;
import java.util.List;

/**
 * The installed program that a backend runs, as recorded in a benchmark's result bundle.
 *
 * @param product its name and version, such as {@code Apache Kafka 4.4.0}
 * @param files the executables and jars of its server and client
 */
public record Installation(String product, List<Path> files) {
  public Installation {
    files = List.copyOf(files);
  }
}
