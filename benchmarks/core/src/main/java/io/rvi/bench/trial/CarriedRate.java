package io.rvi.bench.trial;

import io.rvi.bench.finding.TrialException;
import java.io.IOException;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * Finds the highest round rate at which the CPUs carry every design of a table. It looks only at
 * the CPUs, so a design that misses a rate for another reason does not lower it.
 */
public final class CarriedRate {
  /**
   * The highest pressure of a rate that is carried. Latency rises well before a load counts as
   * starved, and the measurement must stay clear of that limit.
   */
  static final double PRESSURE_MAX = 0.85;

  /** A burst of compilation or a garbage collection can raise one probe's pressure, but not all. */
  private static final int PROBES = 4;

  private static final List<Integer> STEPS = List.of(10, 12, 15, 20, 25, 30, 40, 50, 60, 80);

  private final int asked;
  private int rate;
  private boolean isRateTheCause = true;

  /** Puts one design under load for a moment. */
  @FunctionalInterface
  public interface Probe {
    /** Returns the load's {@link io.rvi.bench.finding.CpuDemand#pressure}. */
    double pressureAt(int ratePerSecond) throws TrialException, IOException, InterruptedException;
  }

  /** Starts a search at the rate that was asked for. */
  public CarriedRate(int asked) {
    this.asked = asked;
    this.rate = asked;
  }

  /** Lowers the rate until the CPUs carry this design too. */
  public void include(Probe design) throws TrialException, IOException, InterruptedException {
    if (!isRateTheCause || carries(design, rate)) {
      return;
    }
    List<Integer> lower = roundRatesBelow(rate);
    int carried = -1;
    for (int overloaded = lower.size(); overloaded - carried > 1; ) {
      int middle = (carried + overloaded) / 2;
      if (carries(design, lower.get(middle))) {
        carried = middle;
      } else {
        overloaded = middle;
      }
    }
    isRateTheCause = carried >= 0;
    rate = isRateTheCause ? lower.get(carried) : asked;
  }

  /** Returns empty if the CPUs carry the rate that was asked for, or if no lower one would help. */
  public OptionalInt lowered() {
    return rate < asked ? OptionalInt.of(rate) : OptionalInt.empty();
  }

  /**
   * The rate that was asked for gets the benefit of the doubt, because a new start is costly. A
   * lower one does not, or the search would end at the highest rate that had one lucky probe.
   */
  private boolean carries(Probe design, int tried)
      throws TrialException, IOException, InterruptedException {
    int needed = tried == asked ? 1 : PROBES - 1;
    for (int left = PROBES; needed > 0 && needed <= left; left--) {
      needed -= design.pressureAt(tried) <= PRESSURE_MAX ? 1 : 0;
    }
    return needed == 0;
  }

  private static List<Integer> roundRatesBelow(int rate) {
    return IntStream.iterate(1, scale -> scale <= rate, scale -> 10 * scale)
        .boxed()
        .flatMap(scale -> STEPS.stream().map(step -> step * scale))
        .filter(one -> one < rate)
        .toList();
  }
}
