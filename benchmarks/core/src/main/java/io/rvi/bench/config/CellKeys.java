package io.rvi.bench.config;

import io.rvi.bench.link.Delay;
import io.rvi.bench.model.RoundTrip;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingException;
import io.rvi.spi.SettingType;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The keys that one experiment lists, but that shape the cells and loads of several. */
public final class CellKeys {
  /** The names of the constants of {@code io.rvi.bench.plan.Workload.Rhythm}. */
  private static final Set<String> RHYTHMS = Set.of("constant", "poisson", "bursts");

  public static final Setting<String> ARRIVALS =
      new Setting<>(
          "arrivals",
          SettingType.NAME,
          "constant",
          "How appends are spaced in the latency experiment: constant, poisson, or bursts of ten"
              + " at once. The mean rate is the same for all three.",
          value -> RHYTHMS.contains(value) ? "" : "must be constant, poisson or bursts");

  public static final Setting<Duration> SATURATION =
      new Setting<>(
          "saturation",
          SettingType.DURATION,
          "4s",
          "How long the load that measures burst throughput runs at full speed. 0ms skips it.",
          value -> value.toHours() >= 1 ? "must be below 1h" : "");

  public static final Setting<String> ROUND_TRIP =
      new Setting<>(
          "roundTrip",
          SettingType.TEXT,
          "0ms",
          "The simulated round trip between nodes while latency or zones are measured, such as"
              + " 1.5ms, uniform(2ms, 10ms) or lognormal(20ms, 0.6). Each direction takes half.",
          CellKeys::validateDelay);

  /**
   * The value of {@code minInSync} that keeps the backend's own {@code min.insync.replicas}
   * setting.
   */
  private static final String AS_SET = "as-set";

  /** The value of {@code minInSync} that means more than half of the replicas. */
  public static final String MAJORITY = "majority";

  public static final Setting<List<String>> MIN_IN_SYNC =
      new Setting<>(
          "minInSync",
          KeyChecks.listOf(SettingType.NAME),
          AS_SET,
          "How presets vary min ISR: numbers, majority, or as-set for no variation. The tolerance"
              + " experiment measures these values, and the slow, rate, durability and outage"
              + " experiments add them to the backend's own. To choose min ISR yourself, set"
              + " min.insync.replicas, which replaces a preset's values.",
          CellKeys::validateMinInSync);

  public static final Setting<Integer> LOSS_RECORDS =
      KeyChecks.range(
          "lossRecords",
          50,
          0,
          10_000,
          "The number of records that a disk-loss trial writes to each topic. 0 skips these"
              + " trials.");

  public static final Setting<Integer> OUTAGE_RATE =
      KeyChecks.range(
          "outageRatePerSecond",
          200,
          100,
          2_000,
          "Appends per second in the outage, detection and slow experiments. A higher rate times"
              + " an outage more precisely.");

  public static final Setting<Integer> LATENCY_REPETITIONS =
      KeyChecks.range(
          "latencyRepetitions",
          0,
          0,
          100,
          "How often the latency experiment is repeated. The rate sweep is repeated at least as"
              + " often. 0 uses the value of repetitions. A confidence interval needs at least 5.");

  private CellKeys() {}

  /** The one-way delay of every link between nodes; empty for no delay. */
  public static Optional<String> linkDelay(RunConfig config) {
    return linkDelay(config.value(ROUND_TRIP));
  }

  public static Optional<String> linkDelay(String roundTrip) {
    return Optional.of(RoundTrip.eachWay(roundTrip))
        .filter(text -> !Delay.parse(text).equals(Delay.NONE));
  }

  /**
   * Reads {@code linkDelay}, which gives one direction, as the round trip that it amounts to. Any
   * other input is returned as it is.
   */
  public static Input asRoundTrip(Input input, Problems problems) {
    if (!KeyNames.fold(input.key()).equals("linkdelay")) {
      return input;
    }
    String roundTrip = ROUND_TRIP.defaultText();
    try {
      roundTrip = RoundTrip.of(ROUND_TRIP.parse(input.textFor(ROUND_TRIP)));
    } catch (SettingException e) {
      problems.add(input.key(), input.origin(), e.complaint());
    }
    return new Input(ROUND_TRIP.key(), roundTrip, input.origin());
  }

  /** The distinct values of {@code minInSync} that a replica count can reach, ascending. */
  public static List<Integer> minInSyncAt(RunConfig config, int replicas) {
    return config.value(MIN_IN_SYNC).stream()
        .map(String::strip)
        .filter(text -> !text.equals(AS_SET))
        .map(text -> text.equals(MAJORITY) ? replicas / 2 + 1 : Integer.parseInt(text))
        .filter(value -> value <= replicas)
        .distinct()
        .sorted()
        .toList();
  }

  private static String validateDelay(String text) {
    try {
      return Delay.parse(text) instanceof Delay.Recorded
          ? "does not accept recorded delays, because a bundle must be verifiable without"
              + " external files"
          : "";
    } catch (IllegalArgumentException e) {
      return "is not a valid delay: " + e.getMessage();
    }
  }

  private static String validateMinInSync(List<String> values) {
    boolean areKnown =
        values.equals(List.of(AS_SET))
            || values.stream().allMatch(text -> text.equals(MAJORITY) || text.matches("[1-9]"));
    return areKnown
        ? KeyChecks.validateList(values)
        : "must be numbers from 1 to 9, majority, or as-set";
  }
}
