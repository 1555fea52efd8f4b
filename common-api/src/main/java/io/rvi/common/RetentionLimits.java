package io.rvi.common;

import io.rvi.spi.CommonSettings;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingException;
import io.rvi.spi.SettingType;
import io.rvi.spi.Settings;
import java.time.Duration;
import java.util.Optional;

/**
 * The meaning of the retention keys, which is the same on every backend that has them. Whole
 * segments are deleted, oldest first, and the active segment is always kept.
 *
 * @param bytesMax the oldest segment is deleted if the rest of the log has at least this size
 * @param ageMsMax segments older than this are deleted
 * @param ageMsMin segments up to this age are exempt from {@code bytesMax}, because producers may
 *     still retry their batches
 */
public record RetentionLimits(long bytesMax, long ageMsMax, long ageMsMin) {
  /** {@code log.retention.bytes}. */
  public static final Setting<Long> BYTES =
      Setting.of(
          "log.retention.bytes",
          limit(SettingType.LARGE_BYTES, "B"),
          "0B",
          "Log size to retain per replica when deleting old segments; -1 or 0B means no limit.");

  /** {@code log.retention.ms}. */
  public static final Setting<Duration> AGE =
      Setting.of(
          "log.retention.ms",
          limit(SettingType.DURATION, "ms"),
          "0ms",
          "Age after which old segments are deleted; -1 or 0ms means no limit.");

  private static final Duration AGE_MAX = Duration.ofMillis(Long.MAX_VALUE);

  /**
   * Returns the limits that the settings give, or empty if they keep everything.
   *
   * @throws SettingException if the age is so short that producers could retry deleted batches
   */
  public static Optional<RetentionLimits> of(Settings settings) {
    long bytes = settings.get(BYTES);
    Duration age = settings.get(AGE);
    long ageMs = age.compareTo(AGE_MAX) > 0 ? Long.MAX_VALUE : age.toMillis();
    if (bytes == 0 && ageMs == 0) {
      return Optional.empty();
    }

    long repeatedMs = 2 * settings.get(CommonSettings.REQUEST_DEADLINE).toMillis();
    if (ageMs > 0 && ageMs < repeatedMs) {
      throw new SettingException(
          AGE.key(),
          ageMs
              + "ms is less than twice request.deadline, "
              + repeatedMs
              + "ms: producers could still retry deleted batches");
    }
    return Optional.of(
        new RetentionLimits(
            bytes == 0 ? Long.MAX_VALUE : bytes, ageMs == 0 ? Long.MAX_VALUE : ageMs, repeatedMs));
  }

  /**
   * Whether the oldest remaining segment is past retention.
   *
   * @param bytesWithout the size of the log without that segment
   */
  public boolean isExpired(long ageMs, long bytesWithout) {
    return ageMs > ageMsMax || (bytesWithout >= bytesMax && ageMs > ageMsMin);
  }

  /**
   * Extends a type to accept Kafka's notation: -1 for no limit, and numbers without a unit. A bare
   * 0 is rejected, because in Kafka it means "retain nothing", whereas here it would mean "retain
   * everything".
   */
  private static <T> SettingType<T> limit(SettingType<T> type, String unit) {
    return new SettingType<>(
        "-1 (no limit), a positive number or " + type.expected(),
        text -> {
          if (text.matches("[-+0.]+")) {
            throw new IllegalArgumentException(text);
          }
          return type.parse(text.equals("-1") ? "0" : text.replaceFirst("\\d$", "$0" + unit));
        },
        type.writer());
  }
}
