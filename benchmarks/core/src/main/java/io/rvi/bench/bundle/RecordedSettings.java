package io.rvi.bench.bundle;

import io.rvi.bench.host.FsyncDelay;
import io.rvi.bench.model.RoundTrip;
import io.rvi.bench.plan.Workload;
import io.rvi.spi.SettingType;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The configuration that a run stored. A key is absent if it did not apply to the command, or did
 * not exist yet.
 */
public record RecordedSettings(List<Value> values) {
  public static final String PATH = "config/resolved.json";

  /**
   * The value of one key.
   *
   * @param origin such as {@code default}, {@code preset quick} or {@code command line}
   */
  public record Value(String key, String text, String origin) {
    /** Whether the preset or the user set it. */
    public boolean isSet() {
      return !origin.equals("default");
    }

    public boolean isPresets() {
      return origin.startsWith("preset");
    }

    /** Whether the user set it, in a file, a variable or an option. */
    public boolean isUsers() {
      return isSet() && !isPresets();
    }

    /** Whether it is a quantity of zero, in any unit. */
    public boolean isZero() {
      return text.matches("0[a-z]*");
    }
  }

  public RecordedSettings {
    values = List.copyOf(values);
  }

  /** Reads the content of {@link #PATH}. */
  public static RecordedSettings of(JsonNode keys) {
    return new RecordedSettings(
        keys.propertyStream()
            .map(
                key ->
                    new Value(
                        key.getKey(),
                        key.getValue().path("value").asString(""),
                        key.getValue().path("origin").asString("")))
            .map(RecordedSettings::asRoundTrip)
            .toList());
  }

  /** Bundles up to release 1.0.0 store one direction of the round trip. */
  private static Value asRoundTrip(Value stored) {
    return stored.key().equals("linkDelay")
        ? new Value("roundTrip", RoundTrip.of(stored.text()), stored.origin())
        : stored;
  }

  public Optional<Value> value(String key) {
    return values.stream().filter(one -> one.key().equals(key)).findFirst();
  }

  public Optional<String> text(String key) {
    return value(key).map(Value::text);
  }

  /** The entries of a key that takes a list. */
  public Stream<String> items(String key) {
    return text(key).stream().flatMap(list -> Stream.of(list.split(",", -1))).map(String::strip);
  }

  /** A key's value if it is one number without a unit. */
  public Optional<Double> number(String key) {
    return text(key).filter(text -> text.matches("\\d+(\\.\\d+)?")).map(Double::parseDouble);
  }

  public Optional<Duration> duration(String key) {
    return text(key).map(SettingType.DURATION::parse);
  }

  /** The partitions, producers and consumers of the run's loads. */
  public Workload.Layout layout() {
    return new Workload.Layout(
        count("partitions", 1), count("producers", 1), count("consumers", 0));
  }

  private int count(String key, int absent) {
    return number(key).map(Double::intValue).orElse(absent);
  }

  /** The simulated round trip between the nodes; empty if there was none. */
  public Optional<String> roundTrip() {
    return value("roundTrip").filter(delay -> !delay.isZero()).map(Value::text);
  }

  /** The delay that was added to each direction of a link; empty if there was none. */
  public Optional<String> linkDelay() {
    return roundTrip().map(RoundTrip::eachWay);
  }

  /** The limit that the user set for the p99 of an append. */
  public Optional<Duration> p99Limit() {
    return duration("p99").filter(limit -> !limit.isZero());
  }

  /** The delay that simulated a slower disk; empty if the run measured the real one. */
  public Optional<String> fsyncDelay() {
    return text(FsyncDelay.KEY.key()).filter(delay -> !delay.isEmpty() && FsyncDelay.delays(delay));
  }

  /** Whether the nodes ran without the optimizing compiler. */
  public boolean lacksC2() {
    return text("optimizingCompiler").equals(Optional.of("false"));
  }

  /** Whether the latency experiment's nodes shared the client's JVM. */
  public boolean measuresLatencyInOneJvm() {
    return text("latencyInOneJvm").equals(Optional.of("true"));
  }

  /** The command that repeats a run with these settings. */
  public String command() {
    return values.stream()
        .filter(Value::isUsers)
        .map(one -> " -P '" + one.key() + "=" + one.text().replace("'", "'\\''") + "'")
        .collect(Collectors.joining("", "./rvi run", ""));
  }
}
