package io.rvi.spi;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses numbers, durations and sizes exactly, without rounding. Malformed text throws {@link
 * IllegalArgumentException}, and a value too large for its type throws {@link ArithmeticException}.
 */
final class Quantities {
  /**
   * The maximum length of the text. Together with the two-digit limit on exponents, it bounds the
   * cost of the arithmetic.
   */
  private static final int LENGTH_MAX = 100;

  private static final Pattern QUANTITY =
      Pattern.compile(
          "([+-]?(?:\\p{Nd}+(?:_\\d+)*(?:\\.\\d*)?|\\.\\d+)(?:[eE][+-]?\\d{1,2})?)[\\s\\h]*(\\p{L}*)");

  private static final BigInteger MICROS_PER_SECOND = BigInteger.valueOf(1_000_000);

  /** The time units, largest first, with factors in microseconds. */
  private static final List<Unit> TIMES =
      List.of(
          new Unit("d", "days?", "86400e6"),
          new Unit("h", "hrs?|hours?", "3600e6"),
          new Unit("min", "m|mins|minutes?", "60e6"),
          new Unit("s", "secs?|seconds?", "1e6"),
          new Unit("ms", "msecs?|millis?|milliseconds?", "1e3"),
          new Unit("us", "[µμ]s|micros?|microseconds?", "1"),
          new Unit("ns", "nanos?|nanoseconds?", "1e-3"));

  /** The size units, largest first, with factors in bytes. */
  private static final List<Unit> SIZES =
      List.of(
          new Unit("TiB", "ti", "1099511627776"),
          new Unit("GiB", "gi", "1073741824"),
          new Unit("MiB", "mi", "1048576"),
          new Unit("KiB", "ki", "1024"),
          new Unit("B", "bytes?", "1"));

  private record Unit(String symbol, Pattern names, BigDecimal factor) {
    Unit(String symbol, String otherNames, String factor) {
      this(symbol, Pattern.compile("(?iu)" + symbol + "|" + otherNames), new BigDecimal(factor));
    }
  }

  /** A parse error that carries specific advice, to be shown instead of an example value. */
  static final class AdviceException extends IllegalArgumentException {
    private final String advice;

    AdviceException(String text, String advice) {
      super("\"" + text + "\": " + advice);
      this.advice = advice;
    }

    String advice() {
      return advice;
    }
  }

  private Quantities() {}

  static boolean isBareNumber(String text) {
    Matcher matcher = QUANTITY.matcher(text);
    return text.length() <= LENGTH_MAX && matcher.matches() && matcher.group(2).isEmpty();
  }

  static long whole(String text) {
    Matcher matcher = match(text);
    BigDecimal amount = amount(matcher);
    if (!matcher.group(2).isEmpty() || !isWhole(amount)) {
      throw new IllegalArgumentException(text);
    }
    rejectGrouping(text, matcher);
    return amount.longValueExact();
  }

  static Duration duration(String text) {
    BigInteger[] parts = scaled(text, TIMES, "microseconds").divideAndRemainder(MICROS_PER_SECOND);
    return Duration.ofSeconds(parts[0].longValueExact(), parts[1].longValue() * 1_000);
  }

  static long bytes(String text) {
    Matcher matcher = match(text);
    String unit = matcher.group(2).toUpperCase(Locale.ROOT);
    if (matcher.group(2).matches("[KMGT]i?b(it|ps)?")) {
      throw new AdviceException(text, "sizes are in bytes, not bits");
    }
    if (unit.matches("[KMGT]B?")) {
      // Units such as K and MB are ambiguous: some tools read them as powers of 1000, others as
      // powers of 1024.
      throw new AdviceException(text, "did you mean " + matcher.group(1) + unit.charAt(0) + "iB?");
    }
    if (unit.startsWith("B")) {
      rejectGrouping(text, matcher);
    }
    return scaled(text, SIZES, "bytes").longValueExact();
  }

  /**
   * Converts a value given in ms or B to the largest unit that divides it evenly. Other text is
   * unchanged.
   */
  static String shortest(String written) {
    if (!written.matches("[1-9]\\d{0,30}(ms|B)")) {
      return written;
    }
    List<Unit> units = written.endsWith("B") ? SIZES : TIMES;
    BigDecimal amount = new BigDecimal(scaled(written, units, ""));
    return units.stream()
        .filter(unit -> amount.remainder(unit.factor()).signum() == 0)
        .map(unit -> amount.divide(unit.factor()).toBigInteger() + unit.symbol())
        .findFirst()
        .orElse(written);
  }

  private static BigInteger scaled(String text, List<Unit> units, String resolution) {
    Matcher matcher = match(text);
    BigDecimal amount = amount(matcher);
    if (amount.signum() < 0) {
      throw new AdviceException(text, "it must not be negative");
    }
    if (amount.signum() == 0 && matcher.group(2).isEmpty()) {
      return BigInteger.ZERO;
    }
    BigDecimal scaled =
        units.stream()
            .filter(unit -> unit.names().matcher(matcher.group(2)).matches())
            .findFirst()
            .map(unit -> amount.multiply(unit.factor()))
            .orElseThrow(() -> new IllegalArgumentException(text));
    if (!isWhole(scaled)) {
      throw new AdviceException(text, "round it to whole " + resolution);
    }
    return scaled.toBigInteger();
  }

  private static Matcher match(String text) {
    if (text.length() > LENGTH_MAX) {
      throw new IllegalArgumentException("longer than " + LENGTH_MAX + " characters");
    }
    Matcher matcher = QUANTITY.matcher(text);
    if (matcher.matches()) {
      return matcher;
    }
    throw text.matches("\\d+[,'\\h]\\d.*")
        ? new AdviceException(text, "write one number, as in 1000 or 0.5")
        : new IllegalArgumentException(text);
  }

  /** Rejects a count such as 1.000, which means one thousand in many locales. */
  private static void rejectGrouping(String text, Matcher matcher) {
    if (matcher.group(1).matches("[+-]?[1-9]\\d{0,2}\\.\\d{3}")) {
      throw new AdviceException(text, "write it without the point");
    }
  }

  private static BigDecimal amount(Matcher matcher) {
    return new BigDecimal(matcher.group(1).replace("_", ""));
  }

  private static boolean isWhole(BigDecimal amount) {
    return amount.stripTrailingZeros().scale() <= 0;
  }
}
