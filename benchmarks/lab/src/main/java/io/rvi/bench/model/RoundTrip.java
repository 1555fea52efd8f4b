package io.rvi.bench.model;

import io.rvi.spi.SettingType;
import java.math.BigDecimal;
import java.util.function.LongUnaryOperator;
import java.util.regex.Pattern;

/**
 * Converts between a round trip and the delay of each of its directions. Both texts must be valid
 * for {@code Delay.parse}, and must not name a recording.
 */
public final class RoundTrip {
  /** A whole argument that ends in a unit, which a sigma does not. */
  private static final Pattern DURATION = Pattern.compile("[+.\\d][^,()]*\\p{L}(?=\\s*([,)]|$))");

  private RoundTrip() {}

  /** Each direction takes half, in whole microseconds, and draws its delay independently. */
  public static String eachWay(String roundTrip) {
    return scaled(roundTrip, micros -> (micros + 1) / 2);
  }

  public static String of(String eachWay) {
    return scaled(eachWay, micros -> 2 * micros);
  }

  private static String scaled(String delay, LongUnaryOperator scale) {
    return DURATION
        .matcher(delay.strip())
        .replaceAll(
            found -> {
              long micros = SettingType.DURATION.parse(found.group()).toNanos() / 1_000;
              BigDecimal ms = BigDecimal.valueOf(scale.applyAsLong(micros), 3);
              return ms.stripTrailingZeros().toPlainString() + "ms";
            });
  }
}
