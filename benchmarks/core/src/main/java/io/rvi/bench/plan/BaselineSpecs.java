package io.rvi.bench.plan;

import io.rvi.api.Flush;
import io.rvi.bench.baseline.BaselineSpec;
import io.rvi.bench.link.Delay;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Maps cells to their baselines, and names the baselines' findings. */
public final class BaselineSpecs {
  /**
   * The one-way link delay for comparing the two acknowledgement rules under jitter. Waiting for
   * all followers costs more than waiting for a majority only if the followers' delays differ.
   */
  public static final String JITTER = "lognormal(0.5ms, 0.3)";

  /**
   * The caveat for the ratio between the two acknowledgement rules when it was measured over
   * delayed links.
   */
  public static final String CHOSEN_JITTER = "this ratio follows from the chosen jitter";

  /**
   * The caveat for the ratio between the two acknowledgement rules when it was measured without
   * link delays.
   */
  public static final String OWN_JITTER = "this ratio follows from this setup's own jitter";

  /**
   * The highest rate of a baseline beside a long load. Its client does not batch, so on two cores
   * it misses rates that the backends sustain for hours.
   */
  private static final int LONG_LOAD_RATE_MAX = 5_000;

  private BaselineSpecs() {}

  /** Returns why a plan's loads have no baseline, as the end of a sentence, or empty if they do. */
  public static Optional<String> whyNone(Plan plan) {
    if (!Layouts.isSingle(plan.loadSpec())) {
      return Optional.of(Layouts.SINGLE_ONLY);
    }
    if (plan.load() != null && Objects.equals(plan.load().skipsBaselines(), true)) {
      return Optional.of("was left out on request");
    }
    Rules rules = Rules.of(plan);
    double rate = plan.loadSpec().ratePerSecond();
    if (rules.sparesBaselineOfLongLoads()
        && Loads.isLong(plan.loadSpec())
        && rate > LONG_LOAD_RATE_MAX) {
      return Optional.of(
          "sends at most " + LONG_LOAD_RATE_MAX + " appends a second beside a long load");
    }
    return rules.takesLongLoads() && rate > Loads.RECORDED_RATE_MAX
        ? Optional.of("sends at most " + Loads.RECORDED_RATE_MAX + " appends a second")
        : Optional.empty();
  }

  /** The baseline of a cell. */
  public static BaselineSpec under(Cell cell) {
    return of(Replication.of(cell), cell.replicas(), cell.flush(), cell.recordBytes());
  }

  /**
   * Returns the link delay between a baseline's nodes. It is empty if links are not delayed, or if
   * there is only one node.
   */
  public static Optional<Delay> delay(BaselineSpec spec, LoadSpec loadSpec) {
    return spec.replicas() > 1 ? Loads.delay(loadSpec) : Optional.empty();
  }

  /** The name of a baseline's findings in the latency experiment. */
  public static String name(BaselineSpec spec, LoadSpec loadSpec) {
    return delay(spec, loadSpec).isPresent() ? delayedName(spec) : spec.name();
  }

  /** Returns the name of the findings of a baseline that ran with the run's link delay. */
  public static String delayedName(BaselineSpec spec) {
    return spec.name() + "-delayed";
  }

  /**
   * Returns the name of the findings of a baseline that ran with the link delay {@link #JITTER}.
   */
  public static String jitterName(BaselineSpec spec) {
    return spec.name() + "-jitter";
  }

  /**
   * Returns a cell's baseline under each acknowledgement rule. The first baseline waits for all
   * followers, and the second waits for a majority. Returns a single baseline if the two rules are
   * equivalent.
   */
  public static List<BaselineSpec> rules(Cell cell) {
    return Stream.of(Replication.IN_SYNC_SET, Replication.MAJORITY)
        .map(rule -> of(rule, cell.replicas(), cell.flush(), cell.recordBytes()))
        .distinct()
        .toList();
  }

  /** Returns the name of the findings of a baseline that ran with slow followers. */
  public static String name(BaselineSpec spec, SlowLevel level) {
    return spec.name() + "-" + level.label();
  }

  /** Returns the baseline that uses the acknowledgement rule of the given replication protocol. */
  public static BaselineSpec of(
      Replication replication, int replicas, Flush flush, int recordBytes) {
    int acks = replication == Replication.IN_SYNC_SET ? replicas - 1 : replicas / 2;
    return new BaselineSpec(replicas, acks, flush, recordBytes);
  }
}
