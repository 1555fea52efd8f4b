package io.rvi.bench.config;

import io.rvi.bench.model.DelayDistribution;
import io.rvi.spi.SettingException;
import io.rvi.spi.SettingType;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A delay that a scenario file gives by its quantiles, which need not reach p0 and p100. */
public final class Quantiles {
  /** Keys such as {@code roundTrip.p99.9}; the groups are the delay and the percentage. */
  public static final Pattern KEY = Pattern.compile("(roundTrip|fsyncDelay)\\.p(\\d+(?:\\.\\d+)?)");

  /**
   * The fraction of the unspecified range that {@link #shortest} and {@link #longest} change. That
   * range lies below the first quantile or above the last one. The fraction is below 1 because the
   * model tabulates a distribution coarsely, so a jump right next to a given quantile would distort
   * that quantile.
   */
  private static final double CHANGED_SHARE = 0.9;

  /** Stands for a delay without an upper limit. */
  private static final double ENDLESS_S = 1e9;

  private final String name;

  /**
   * The delays as written in the file, keyed by quantile (0 to 1). There are at least two, and they
   * do not decrease.
   */
  private final NavigableMap<Double, String> texts;

  private Quantiles(String name, NavigableMap<Double, String> texts) {
    this.name = name;
    this.texts = texts;
  }

  /**
   * Returns the quantiles of the named delay, or empty if the scenario gives none.
   *
   * @param values a scenario's values by key, in standard spelling
   * @throws SettingException if the quantiles do not describe a distribution
   */
  public static Optional<Quantiles> of(String name, Map<String, String> values) {
    NavigableMap<Double, String> texts = new TreeMap<>();
    values.forEach(
        (key, text) -> {
          Matcher matcher = KEY.matcher(key);
          if (matcher.matches() && matcher.group(1).equals(name)) {
            double share = Double.parseDouble(matcher.group(2)) / 100;
            if (share > 1) {
              throw new SettingException(key, "a quantile is p0 to p100");
            }
            texts.put(share, text);
          }
        });
    if (texts.isEmpty()) {
      return Optional.empty();
    }
    if (values.containsKey(name + ".median") || values.containsKey(name + ".sigma")) {
      throw new SettingException(name, "has quantiles and a median or sigma; use only one form");
    }
    if (texts.size() < 2) {
      throw new SettingException(name, "needs at least two quantiles, such as p50 and p99");
    }
    double before = 0;
    for (Map.Entry<Double, String> quantile : texts.entrySet()) {
      if (seconds(quantile.getValue()) < before) {
        String percent = BigDecimal.valueOf(quantile.getKey()).movePointRight(2).toPlainString();
        throw new SettingException(name, "quantiles must not decrease, but do at p" + percent);
      }
      before = seconds(quantile.getValue());
    }
    return Optional.of(new Quantiles(name, texts));
  }

  private static double seconds(String text) {
    return Lifetimes.seconds(SettingType.DURATION.parse(text));
  }

  /**
   * Returns the delay distribution in seconds. It is linear between the quantiles, and equal to the
   * nearest quantile outside them.
   */
  public DelayDistribution delay() {
    NavigableMap<Double, String> all = new TreeMap<>(texts);
    all.putIfAbsent(0.0, texts.firstEntry().getValue());
    return DelayDistribution.ofQuantiles(
        all.keySet().stream().mapToDouble(Double::doubleValue).toArray(),
        all.values().stream().mapToDouble(Quantiles::seconds).toArray());
  }

  /**
   * Returns the p0 and p100 that {@link #delay} assumes because the file omits them, each as a key
   * and its value.
   */
  public List<String> assumed() {
    List<String> assumed = new ArrayList<>();
    if (texts.firstKey() > 0) {
      assumed.add(name + ".p0 " + texts.firstEntry().getValue());
    }
    if (texts.lastKey() < 1) {
      assumed.add(name + ".p100 " + texts.lastEntry().getValue());
    }
    return assumed;
  }

  /** As {@link #delay}, but zero in most of the range below the first given quantile. */
  DelayDistribution shortest() {
    DelayDistribution given = delay();
    double from = CHANGED_SHARE * texts.firstKey();
    return u -> u < from ? 0 : given.quantile(u);
  }

  /** As {@link #delay}, but unbounded in most of the range above the last given quantile. */
  DelayDistribution longest() {
    DelayDistribution given = delay();
    double to = 1 - CHANGED_SHARE * (1 - texts.lastKey());
    return u -> u > to ? ENDLESS_S : given.quantile(u);
  }
}
