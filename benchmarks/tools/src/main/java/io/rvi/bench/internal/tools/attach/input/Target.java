package io.rvi.bench.internal.tools.attach.input;

import io.rvi.spi.ReplicationProtocol;
import io.rvi.spi.attach.ClientConfig;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * One cluster to measure.
 *
 * @param file where its client settings come from
 * @param lineOf finds a key in that file
 * @param replicas null unless a driver file sets them
 * @param prefix starts the names of its topics
 * @param commands null if it gets no fault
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
