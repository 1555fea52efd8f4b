package io.rvi.bench.config;

import java.io.Serializable;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The JMH options that a configuration sets. All other options are null. The record is serializable
 * because JMH serializes its options for each fork.
 */
public record JmhIterations(
    @Nullable Integer forks, @Nullable Phase warmUp, @Nullable Phase measurement)
    implements Serializable {
  /** The value for a configuration that sets no JMH option. */
  public static final JmhIterations NONE = new JmhIterations(null, null, null);

  /**
   * The iterations of the warm-up or of the measurement.
   *
   * @param count the number of iterations; null if each benchmark keeps the count that it declares
   * @param each the length of one iteration
   */
  public record Phase(@Nullable Integer count, Duration each) implements Serializable {}
}
