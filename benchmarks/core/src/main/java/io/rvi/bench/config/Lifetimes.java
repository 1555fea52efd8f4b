package io.rvi.bench.config;

import io.rvi.spi.SettingType;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses and converts the durations of a scenario file, which range from microseconds to centuries.
 */
public final class Lifetimes {
  /**
   * A duration type that also accepts years of 365.25 days, because data sheets give lifetimes in
   * years.
   */
  public static final SettingType<Duration> TYPE =
      new SettingType<>(
          "a duration with its unit (us, ms, s, min, h, d, y)",
          Lifetimes::parse,
          SettingType.DURATION.writer());

  private static final Pattern YEARS = Pattern.compile("(?i)(.*[\\d.]\\h*)(y|yrs?|years?)");
  private static final int DAYS_IN_FOUR_YEARS = 1_461;

  private Lifetimes() {}

  private static Duration parse(String text) {
    Matcher years = YEARS.matcher(text);
    return years.matches()
        ? SettingType.DURATION
            .parse(years.group(1) + "d")
            .multipliedBy(DAYS_IN_FOUR_YEARS)
            .dividedBy(4)
        : SettingType.DURATION.parse(text);
  }

  /**
   * Converts a duration to seconds. It avoids nanoseconds, because centuries of them overflow a
   * long.
   */
  public static double seconds(Duration duration) {
    return duration.getSeconds() + duration.getNano() / 1e9;
  }
}
