package io.rvi.bench.link;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.rvi.spi.SettingType;
import java.io.FileNotFoundException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.HdrHistogram.EncodableHistogram;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramLogReader;

/** The distribution of a link's one-way delay. Bytes that arrive together share one sample. */
public sealed interface Delay {
  /** No delay: bytes are forwarded immediately. */
  Delay NONE = new Constant(0);

  /** Draws a non-negative delay in nanoseconds. */
  long sampleNs(RandomGenerator random);

  /** Returns the mean delay in nanoseconds. */
  double meanNs();

  /** A constant, non-negative delay in nanoseconds. */
  record Constant(long ns) implements Delay {
    public Constant {
      requireRange(0, ns);
    }

    @Override
    public long sampleNs(RandomGenerator random) {
      return ns;
    }

    @Override
    public double meanNs() {
      return ns;
    }
  }

  /** A delay that is uniformly distributed between two inclusive bounds, in nanoseconds. */
  record Uniform(long lowNs, long highNs) implements Delay {
    public Uniform {
      requireRange(lowNs, highNs);
    }

    @Override
    public long sampleNs(RandomGenerator random) {
      return random.nextLong(lowNs, highNs + 1);
    }

    @Override
    public double meanNs() {
      return (lowNs + highNs) / 2.0;
    }
  }

  /**
   * A lognormal delay, which approximates the delays of real networks.
   *
   * @param medianNs the median in nanoseconds
   * @param sigma the standard deviation of the logarithm, 0 to {@value #SIGMA_MAX}
   */
  record Lognormal(long medianNs, double sigma) implements Delay {
    /**
     * The maximum sigma. With a larger sigma, the mean would be thousands of times the median, and
     * no experiment would finish.
     */
    static final double SIGMA_MAX = 4;

    public Lognormal {
      requireRange(0, medianNs);
      if (!(sigma >= 0 && sigma <= SIGMA_MAX)) {
        throw new IllegalArgumentException("sigma must be 0 to " + SIGMA_MAX + ", not " + sigma);
      }
    }

    @Override
    public long sampleNs(RandomGenerator random) {
      return (long) (medianNs * Math.exp(sigma * random.nextGaussian()));
    }

    @Override
    public double meanNs() {
      return medianNs * Math.exp(sigma * sigma / 2);
    }
  }

  /** A delay that follows a recorded histogram. */
  final class Recorded implements Delay {
    /** The number of stored quantiles, which is enough to reproduce p99.9. */
    private static final int QUANTILES = 10_000;

    @JsonProperty private final String name;
    @JsonProperty private final long[] quantilesNs;

    /** Deserializes a delay that was sent to the proxies on a remote host. */
    @JsonCreator
    private Recorded(String name, long[] quantilesNs) {
      this.name = name;
      this.quantilesNs = quantilesNs;
    }

    /**
     * Creates a delay that is drawn from recorded values.
     *
     * @param name the name of the recording, for messages
     * @param recorded a non-empty histogram in nanoseconds
     */
    public Recorded(String name, Histogram recorded) {
      if (recorded.getTotalCount() == 0) {
        throw new IllegalArgumentException("the histogram " + name + " has no value");
      }
      this.name = name;
      this.quantilesNs = new long[QUANTILES];
      for (int i = 0; i < QUANTILES; i++) {
        quantilesNs[i] = recorded.getValueAtPercentile(100.0 * (i + 0.5) / QUANTILES);
      }
    }

    @Override
    public long sampleNs(RandomGenerator random) {
      return quantilesNs[random.nextInt(QUANTILES)];
    }

    @Override
    public double meanNs() {
      return Arrays.stream(quantilesNs).average().orElseThrow();
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Recorded recorded && Arrays.equals(quantilesNs, recorded.quantilesNs);
    }

    @Override
    public int hashCode() {
      return Arrays.hashCode(quantilesNs);
    }

    @Override
    public String toString() {
      return "recorded(" + name + ")";
    }
  }

  /**
   * Reads a delay: {@code 5ms}, {@code uniform(1ms, 5ms)}, {@code lognormal(5ms, 0.5)} with median
   * and sigma, or {@code recorded(FILE)} with a histogram log in nanoseconds.
   *
   * @throws IllegalArgumentException with the text and what is expected
   */
  static Delay parse(String text) {
    Matcher call =
        Pattern.compile("(\\w+)\\s*\\(\\s*([^,()]+?)\\s*(?:,\\s*([^,()]+?)\\s*)?\\)")
            .matcher(text.strip());
    try {
      if (!call.matches()) {
        return new Constant(nanos(text));
      }
      String first = call.group(2);
      String second = call.group(3);
      if (call.group(1).equals("recorded") && second == null) {
        return new Recorded(first, readHistogram(first));
      }
      if (call.group(1).equals("uniform") && second != null) {
        return new Uniform(nanos(first), nanos(second));
      }
      if (call.group(1).equals("lognormal") && second != null) {
        return new Lognormal(nanos(first), Double.parseDouble(second));
      }
    } catch (IllegalArgumentException e) {
      // Omit the exception's message if it only repeats the input, as it does for a malformed
      // duration.
      String detail = text.strip().equals(e.getMessage()) ? "" : " (" + e.getMessage() + ")";
      throw new IllegalArgumentException(complaint(text) + detail, e);
    }
    throw new IllegalArgumentException(complaint(text));
  }

  private static String complaint(String text) {
    return "write a delay with its unit, as in 5ms, uniform(1ms, 5ms), lognormal(5ms, 0.5) or"
        + " recorded(FILE.hlog), instead of \""
        + text
        + "\"";
  }

  private static long nanos(String text) {
    Duration duration = SettingType.DURATION.parse(text);
    return duration.toNanos();
  }

  private static Histogram readHistogram(String file) {
    try (HistogramLogReader reader = new HistogramLogReader(Path.of(file).toFile())) {
      Histogram sum = new Histogram(3);
      sum.setAutoResize(true);
      while (reader.hasNext()) {
        EncodableHistogram interval = reader.nextIntervalHistogram();
        if (interval instanceof Histogram histogram) {
          sum.add(histogram);
        }
      }
      return sum;
    } catch (FileNotFoundException e) {
      throw new IllegalArgumentException("no histogram log " + file, e);
    }
  }

  private static void requireRange(long low, long high) {
    if (low < 0 || high < low) {
      throw new IllegalArgumentException(
          "delay bounds must be non-negative and ascending, not " + low + " to " + high + " ns");
    }
  }
}
