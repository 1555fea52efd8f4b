package io.rvi.bench.figure;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Locale;

/** Writes numbers without an exponent, and with a decimal point in every locale. */
public final class Digits {
  private Digits() {}

  /** Every digit, without trailing zeros. */
  public static String plain(double number) {
    return BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
  }

  /** Three significant digits, for quoting. The integer part keeps all its digits. */
  public static String three(double number) {
    if (number == Math.rint(number) || Math.abs(number) >= 100) {
      return BigDecimal.valueOf(number).setScale(0, RoundingMode.HALF_UP).toPlainString();
    }
    // Round to 16 digits first. The double nearest to a tie such as 0.6595 may lie just below it,
    // and would otherwise be rounded down.
    BigDecimal decimal = new BigDecimal(number, MathContext.DECIMAL64);
    return decimal.round(new MathContext(3, RoundingMode.HALF_UP)).toPlainString();
  }

  /** Up to three decimals, the same number for all values of one magnitude, for a column. */
  static String aligned(double number) {
    double size = Math.abs(number);
    String pattern = size >= 100 || size == 0 ? "%.0f" : size >= 10 ? "%.1f" : "%.2f";
    return String.format(Locale.ROOT, size > 0 && size < 1 ? "%.3f" : pattern, number);
  }
}
