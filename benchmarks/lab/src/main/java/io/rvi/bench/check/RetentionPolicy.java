package io.rvi.bench.check;

import io.rvi.spi.LogBackend;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * What a replica must keep of each partition. It may delete a record that exceeds either limit.
 *
 * @param bytes the value of {@value #BYTES_KEY}, or 0 for no limit
 * @param ageMs the value of {@value #AGE_KEY}, or 0 for no limit
 */
public record RetentionPolicy(long bytes, long ageMs) {
  /** The setting that limits the size of a log. */
  public static final String BYTES_KEY = "log.retention.bytes";

  /** The setting that limits the age of a log. */
  public static final String AGE_KEY = "log.retention.ms";

  /** An upper bound on the headers that a backend stores with a record in a batch of its own. */
  private static final int FRAMING_BYTES = 256;

  /** Raft stores a batch again if the client resends it to a new leader. */
  private static final int COPIES = 2;

  /** The policy under a backend's settings; empty if the backend has neither key. */
  public static Optional<RetentionPolicy> of(LogBackend backend, Map<String, String> settings) {
    Optional<Long> bytes = value(backend, settings, BYTES_KEY, Number.class).map(Number::longValue);
    Optional<Long> ageMs =
        value(backend, settings, AGE_KEY, Duration.class).map(Duration::toMillis);
    return bytes.isEmpty() && ageMs.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new RetentionPolicy(Math.max(0, bytes.orElse(0L)), Math.max(0, ageMs.orElse(0L))));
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
   * Whether the size limit can explain the deletion of a record that this many records follow. A
   * client cannot see their size on disk, so the answer assumes the most that they can take.
   *
   * @param payloadBytes the total size of their payloads
   */
  public boolean mayBeFilledBy(long records, long payloadBytes) {
    return bytes > 0 && COPIES * (payloadBytes + records * FRAMING_BYTES) >= bytes;
  }
}
