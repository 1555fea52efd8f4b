package io.rvi.bench.history;

import io.rvi.spi.CommonSettings;
import io.rvi.spi.LogBackend;
import io.rvi.spi.Setting;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Defines which records of a partition a replica must keep. The replica may delete a record once
 * either the size limit or the age limit is exceeded.
 *
 * @param bytes the value of {@value #BYTES_KEY}, or 0 for no limit
 * @param ageMs the value of {@value #AGE_KEY}, or 0 for no limit
 * @param ageMsMin the age up to which a record is exempt from the size limit, because its producer
 *     may still retry it
 */
public record RetentionPolicy(long bytes, long ageMs, long ageMsMin) {
  /** The policy of a log without limits. */
  public static final RetentionPolicy KEEP_ALL = new RetentionPolicy(0, 0, 0);

  /** The setting that limits the size of a log. */
  public static final String BYTES_KEY = "log.retention.bytes";

  /** The setting that limits the age of a log. */
  public static final String AGE_KEY = "log.retention.ms";

  /**
   * The allowance for clock skew. Nodes compute the age of a record from wall clocks, which may
   * differ between hosts.
   */
  private static final long CLOCK_SKEW_MS = 1_000;

  /**
   * Returns the policy that a backend's settings define, or empty if the backend has neither
   * retention setting.
   */
  public static Optional<RetentionPolicy> of(LogBackend backend, Map<String, String> settings) {
    Optional<Long> bytes = value(backend, settings, BYTES_KEY, Number.class).map(Number::longValue);
    Optional<Long> ageMs =
        value(backend, settings, AGE_KEY, Duration.class).map(Duration::toMillis);
    if (bytes.isEmpty() && ageMs.isEmpty()) {
      return Optional.empty();
    }
    Setting<Duration> key = CommonSettings.REQUEST_DEADLINE;
    Duration deadline = key.parse(settings.getOrDefault(key.key(), key.defaultText()));
    return Optional.of(
        new RetentionPolicy(
            Math.max(0, bytes.orElse(0L)), Math.max(0, ageMs.orElse(0L)), 2 * deadline.toMillis()));
  }

  private static <T> Optional<T> value(
      LogBackend backend, Map<String, String> settings, String key, Class<T> type) {
    return backend.settings().stream()
        .filter(setting -> setting.key().equals(key))
        .<Object>map(setting -> setting.parse(settings.getOrDefault(key, setting.defaultText())))
        .filter(type::isInstance)
        .map(type::cast)
        .findFirst();
  }

  /** Whether no record may ever be deleted. */
  public boolean keepsAll() {
    return bytes == 0 && ageMs == 0;
  }

  /**
   * Whether the policy allows a replica to delete a record. Both arguments are upper bounds.
   *
   * @param ageNs the record's age at the deletion
   * @param laterBytes the size of the log after the record, or infinity if nothing bounds it
   */
  public boolean mayDelete(long ageNs, double laterBytes) {
    long apparentMs = TimeUnit.NANOSECONDS.toMillis(ageNs) + CLOCK_SKEW_MS;
    return (ageMs > 0 && apparentMs > ageMs)
        || (bytes > 0 && laterBytes >= bytes && apparentMs > ageMsMin);
  }
}
