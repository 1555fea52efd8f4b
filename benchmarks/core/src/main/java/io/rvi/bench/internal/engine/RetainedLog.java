package io.rvi.bench.internal.engine;

import io.rvi.bench.check.RetentionPolicy;
import io.rvi.bench.config.internal.SharedKeys;
import io.rvi.bench.internal.engine.PlannedLoad.Phase;
import io.rvi.bench.lab.Lab;
import io.rvi.spi.LogBackend;
import io.rvi.spi.Settings;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** Estimates how much data one replica of a topic retains at any one time during a load. */
public record RetainedLog(PlannedLoad load, int partitions, Settings settings) {
  /**
   * The extra bytes that a replica retains because retention deletes only whole segments. With the
   * default heap, the segments of a Raft node add up to this size. Other backends have a setting.
   */
  private static final double SEGMENT_BYTES = 16 << 20;

  private static final String SEGMENT_KEY = "log.segment.bytes";

  /** Kafka's defaults for the size of a segment, and for how often it deletes segments. */
  private static final long KAFKA_SEGMENT_BYTES = 1L << 30;

  private static final long KAFKA_CHECK_MS = 300_000;

  /**
   * Returns the peak amount that the replica retains of some quantity, such as records or log
   * entries.
   *
   * @param perSecond maps a phase to the growth of the quantity per second
   */
  public double peak(ToDoubleFunction<Phase> perSecond) {
    return peak(load.phases(), perSecond);
  }

  /**
   * Returns the peak during some phases. No phase contributes more than it makes or than retention
   * keeps of it, and a mixture retains no more than its densest phase would alone.
   */
  double peak(List<Phase> phases, ToDoubleFunction<Phase> perSecond) {
    double all = 0;
    double retained = 0;
    for (Phase phase : phases) {
      double growth = perSecond.applyAsDouble(phase);
      double kept = growth * retainedSeconds(phase.ratePerSecond());
      all += Math.min(growth * phase.seconds(), kept);
      retained = Math.max(retained, kept);
    }
    return Math.min(all, retained);
  }

  /** The most payload bytes of the fixed-rate phases that the replica retains. */
  public double bytes() {
    return peak(Phase::ratePerSecond) * load.cells().get(0).recordBytes();
  }

  private double retainedSeconds(double ratePerSecond) {
    RetentionPolicy policy = policy().orElse(RetentionPolicy.KEEP_ALL);
    double bytesPerSecond = ratePerSecond * load.cells().get(0).recordBytes();
    double seconds = policy.ageMs() > 0 ? policy.ageMs() / 1e3 : Double.POSITIVE_INFINITY;
    if (policy.bytes() > 0) {
      double filling = (double) policy.bytes() * partitions / bytesPerSecond;
      seconds = Math.min(seconds, Math.max(policy.ageMsMin() / 1e3, filling));
    }
    if (hasKafkasKeys()) {
      return seconds
          + given("log.retention.check.interval.ms").orElse(KAFKA_CHECK_MS) / 1e3
          + given(SEGMENT_KEY).orElse(KAFKA_SEGMENT_BYTES) * partitions / bytesPerSecond;
    }
    return seconds + segmentBytes() / bytesPerSecond;
  }

  private double segmentBytes() {
    return Lab.backend(load.backend()).settings().stream()
        .filter(setting -> setting.key().equals(SEGMENT_KEY))
        .<Object>map(settings::get)
        .flatMap(value -> value instanceof Number bytes ? Stream.of(bytes) : Stream.empty())
        .mapToDouble(bytes -> bytes.doubleValue() * partitions)
        .filter(bytes -> bytes > 0)
        .findFirst()
        .orElse(SEGMENT_BYTES);
  }

  /** Returns a clause for a warning that explains why the log grows so large. */
  public String cause() {
    return policy()
        .map(one -> one.keepsAll() ? "it has no retention limit" : "its retention keeps too much")
        .orElse("it never truncates its log");
  }

  /**
   * Returns the advice to set or lower the retention limit, worded so that other advice can follow
   * it. Returns an empty string if the backend has no retention.
   */
  public String remedy() {
    return policy()
        .map(one -> (one.bytes() == 0 ? "set " : "lower ") + RetentionPolicy.BYTES_KEY + ", ")
        .orElse("");
  }

  private Optional<RetentionPolicy> policy() {
    return hasKafkasKeys()
        ? Optional.of(
            new RetentionPolicy(
                given(RetentionPolicy.BYTES_KEY).orElse(0L),
                given(RetentionPolicy.AGE_KEY).orElse(0L),
                0))
        : RetentionPolicy.of(Lab.backend(load.backend()), settings.given());
  }

  /**
   * Whether the backend passes the retention keys on to its product. Ratis takes any key too, but
   * keeps its whole log, and an index of it on the heap.
   */
  private boolean hasKafkasKeys() {
    LogBackend backend = Lab.backend(load.backend());
    return backend.heapBytesPerEntry() == 0
        && SharedKeys.declared(backend, RetentionPolicy.BYTES_KEY).isEmpty()
        && backend.settings().stream()
            .anyMatch(one -> one.passing(RetentionPolicy.BYTES_KEY).isPresent());
  }

  /** Returns a positive number that was passed through. A negative one means no limit. */
  private Optional<Long> given(String key) {
    return Optional.ofNullable(settings.given().get(key))
        .filter(text -> text.matches("[1-9]\\d{0,17}"))
        .map(Long::valueOf);
  }
}
