package io.rvi.bench.attach;

import io.rvi.spi.ReplicationProtocol;
import io.rvi.spi.attach.ClientConfig;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * One cluster to measure.
 *
 * @param file the file that holds its client settings
 * @param lineOf a function that returns the line number of a key in that file
 * @param replicas the replica count from a driver file of the OpenMessaging Benchmark, or null if
 *     no such file sets one
 * @param prefix the prefix of its topic names
 * @param commands the commands that inject and heal a fault, or null if the target gets no fault
 */
public record Target(
    String name,
    Path file,
    ToIntFunction<String> lineOf,
    ClientConfig client,
    @Nullable Integer replicas,
    Map<String, String> topicSettings,
    String prefix,
    ReplicationProtocol protocol,
    @Nullable Commands commands) {
  /** The user's shell commands, and the directory to run them in. */
  public record Commands(String fault, String heal, Path directory) {}
}
