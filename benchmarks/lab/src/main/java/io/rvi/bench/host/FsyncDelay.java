package io.rvi.bench.host;

import io.rvi.bench.link.Delay;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingType;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The time of one flush of a simulated device. Every flush takes {@code usual}, and a fraction of
 * them also {@code stall}. {@link FlushCharges} says how many flushes a sync costs.
 *
 * <p>Each delay is drawn independently, and does not depend on the run's {@code seed}. The
 * calibration measures the delayed fsync, and stops the run if the delay has no effect.
 */
public record FsyncDelay(Delay usual, Delay stall, double stallShare) {
  private static final Pattern WITH_STALLS =
      Pattern.compile("([^+]+)\\+(.+) at +(\\d*\\.?\\d+) *%");

  public static final Setting<String> KEY =
      new Setting<>(
          "fsyncDelay",
          SettingType.TEXT,
          "0ms",
          "The time of one flush of a simulated disk. An fsync takes one flush, or two if the file"
              + " grew. Examples are 2ms, lognormal(2ms, 0.6) and, with rare stalls, 2ms + 30ms at 1%.",
          FsyncDelay::validate);

  /**
   * The size of the delay table. At the lowest allowed stall fraction, 0.01%, ten entries are
   * stalls.
   */
  private static final int DRAWS = 100_000;

  private static final long MAX_NS = 10_000_000_000L;

  /** Reads a valid {@code fsyncDelay} value. */
  public static FsyncDelay parse(String text) {
    Matcher parts = WITH_STALLS.matcher(text.strip());
    if (!parts.matches()) {
      return new FsyncDelay(Delay.parse(text), Delay.NONE, 0);
    }
    double percent = Double.parseDouble(parts.group(3));
    if (percent < 0.01 || percent > 100) {
      throw new IllegalArgumentException("the share of stalls must be 0.01% to 100%");
    }
    return new FsyncDelay(
        Delay.parse(parts.group(1).strip()), Delay.parse(parts.group(2).strip()), percent / 100);
  }

  /** Whether a valid {@code fsyncDelay} value adds any delay. */
  public static boolean delays(String text) {
    FsyncDelay delay = parse(text);
    return delay.usual.meanNs() + delay.stall.meanNs() > 0;
  }

  /** Whether a valid {@code fsyncDelay} value adds rare stalls. */
  public static boolean stalls(String text) {
    return parse(text).stall.meanNs() > 0;
  }

  private static String validate(String text) {
    if (text.contains("recorded")) {
      return "does not accept recorded delays, because a bundle must not depend on other files";
    }
    try {
      FsyncDelay delay = parse(text);
      return Math.max(delay.usual.meanNs(), delay.stall.meanNs()) > MAX_NS / 10.0
          ? "must be at most 1s on average"
          : "";
    } catch (IllegalArgumentException e) {
      return "is not a valid delay; write 2ms, uniform(1ms, 5ms) or lognormal(2ms, 0.6), and add"
          + " stalls as in 2ms + 30ms at 1% (from 0.01% to 100%)";
    }
  }

  /** Equally likely delays in nanoseconds, from which a server picks one for each flush. */
  long[] table() {
    SplittableRandom random = new SplittableRandom(1);
    long stalls = Math.round(stallShare * DRAWS);
    long[] table = new long[DRAWS];
    for (int i = 0; i < DRAWS; i++) {
      table[i] =
          Math.min(MAX_NS, usual.sampleNs(random) + (i < stalls ? stall.sampleNs(random) : 0));
    }
    return table;
  }
}
