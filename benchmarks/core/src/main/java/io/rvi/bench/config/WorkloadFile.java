package io.rvi.bench.config;

import io.rvi.bench.bundle.Deviations.Kind;
import io.rvi.bench.config.GivenValues.Sourced;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingException;
import io.rvi.spi.SettingType;
import io.rvi.spi.Settings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Translates an OpenMessaging Benchmark workload into run keys, and reports the fields that it
 * cannot translate.
 *
 * <p>{@code partitionsPerTopic}, {@code producersPerTopic} and {@code consumerPerSubscription} set
 * {@code partitions}, {@code producers} and {@code consumers}. {@code messageSize} sets {@code
 * recordBytes}, and {@code producerRate} sets {@code ratePerSecond} unless it is below 1 or too
 * high. {@code testDurationMinutes} sets {@code duration}, and {@code warmupDurationMinutes} sets
 * {@code warmup}, which replaces the automatic warm-up.
 *
 * <p>The file's topics are merged into one topic, and its subscriptions into one consumer group.
 * The counts are capped at the limits of their keys. For an experiment that keeps data for each
 * append, the times are shortened so that a load has at most 4,000,000 appends.
 */
final class WorkloadFile {
  private static final String TOPICS = "topics";
  private static final String PARTITIONS = "partitionsPerTopic";
  private static final String PRODUCERS = "producersPerTopic";
  private static final String SUBSCRIPTIONS = "subscriptionsPerTopic";
  private static final String CONSUMERS = "consumerPerSubscription";
  private static final String SIZE = "messageSize";
  private static final String RATE = "producerRate";
  private static final String DURATION = "testDurationMinutes";
  private static final String WARMUP = "warmupDurationMinutes";

  private static final List<String> NUMBERS =
      List.of(
          TOPICS, PARTITIONS, PRODUCERS, SUBSCRIPTIONS, CONSUMERS, SIZE, RATE, DURATION, WARMUP);

  private static final int DURATION_MINUTES_MAX = 24 * 60;
  private static final int WARMUP_MINUTES_MAX = 59;

  private static final String PAYLOAD = "payloads are always random bytes";
  private static final String BACKLOG = "consumers read from the start and build no backlog";

  /**
   * A workload field that has no corresponding key. Values that match {@code harmless} are not
   * reported, because they ask for what rvi does anyway.
   */
  private record Unsupported(String field, String harmless, String reason) {}

  private static final List<Unsupported> UNSUPPORTED =
      List.of(
          new Unsupported("payloadFile", "", PAYLOAD),
          new Unsupported("useRandomizedPayloads", "true|false", PAYLOAD),
          new Unsupported("randomBytesRatio", "1(\\.0*)?", PAYLOAD),
          new Unsupported("randomizedPayloadPoolSize", "0", "no two records share a payload"),
          new Unsupported(
              "keyDistributor", "NO_KEY", "records have no keys, and go to the partitions in turn"),
          new Unsupported("consumerBacklogSizeGB", "0", BACKLOG),
          new Unsupported("backlogDrainRatio", "1(\\.0*)?", BACKLOG));

  private static final List<String> FIELDS =
      Stream.of(List.of("name"), NUMBERS, UNSUPPORTED.stream().map(Unsupported::field).toList())
          .flatMap(List::stream)
          .toList();

  private final Map<String, Input> fields = new LinkedHashMap<>();
  private final Map<String, Sourced> values = new LinkedHashMap<>();
  private final List<Deviation> deviations = new ArrayList<>();
  private final Function<Setting<?>, Optional<String>> override;
  private final Problems problems;

  /**
   * Reads a file and reports its invalid values to {@code problems}.
   *
   * @param override a function that returns the name of the key or JMH parameter through which the
   *     user set a given key, or empty if the user did not. The user's value overrides the file
   * @param partitions the partition count to use if the file sets none or its count is overridden
   * @param rateMax the highest rate that the selected experiments take
   */
  WorkloadFile(
      ConfigFile file,
      Function<Setting<?>, Optional<String>> override,
      int partitions,
      int rateMax,
      Problems problems) {
    this.override = override;
    this.problems = problems;
    ForeignFiles.inputsOf(file).forEach(this::add);
    if (NUMBERS.stream().noneMatch(fields::containsKey)) {
      throw new ConfigException(
          "file "
              + file.path()
              + ": is not an OpenMessaging Benchmark workload, which has fields such as "
              + (PARTITIONS + " and " + RATE + "; give a file of rvi's own keys with -c"));
    }
    mapLayout(partitions);
    number(SIZE, RunKeys.RECORD_BYTES)
        .ifPresent(bytes -> set(RunKeys.RECORD_BYTES, SIZE, bytes + "B"));
    number(RATE, RunKeys.RATE_PER_SECOND).ifPresent(rate -> mapRate(rate, rateMax));
    number(DURATION, RunKeys.DURATION)
        .ifPresent(
            minutes -> setAtMost(RunKeys.DURATION, DURATION, minutes, DURATION_MINUTES_MAX, "min"));
    number(WARMUP, RunKeys.WARMUP)
        .ifPresent(
            minutes -> setAtMost(RunKeys.WARMUP, WARMUP, minutes, WARMUP_MINUTES_MAX, "min"));
    for (Unsupported one : UNSUPPORTED) {
      if (fields.containsKey(one.field()) && !text(one.field()).matches("(?i)" + one.harmless())) {
        note(one.field(), Kind.UNSUPPORTED, "not honoured: " + one.reason());
      }
    }
  }

  /**
   * Whether an input is a workload field, which shows that the user passed a workload file as a
   * configuration file.
   */
  static boolean isField(Input input) {
    return input.origin().kind() == Origin.Kind.FILE && input.key().equals(PARTITIONS);
  }

  /** The values that the workload file sets, by key. */
  Map<String, Sourced> values() {
    return values;
  }

  /** The fields that do not take effect as written. */
  List<Deviation> deviations() {
    return deviations;
  }

  /**
   * Shortens the file's warm-up and duration until the data recorded for a load at this rate fits
   * into the client's memory. The rate is kept, because it determines the latency. The warm-up is
   * shortened first. If the file also sets the duration, the warm-up is not cut below half of the
   * available time.
   */
  void shorten(int rate, Duration warmUp, Duration measured) {
    Duration room = Duration.ofSeconds(KeyChecks.APPENDS_MAX / rate);
    if (warmUp.plus(measured).compareTo(room) <= 0) {
      return;
    }
    boolean ownsDuration = values.containsKey(RunKeys.DURATION.key());
    Duration least =
        ownsDuration ? Collections.min(List.of(measured, room.dividedBy(2))) : measured;
    Duration left = room.minus(shorten(RunKeys.WARMUP, WARMUP, warmUp, room.minus(least), rate));
    var unused = shorten(RunKeys.DURATION, DURATION, measured, left, rate);
  }

  /**
   * Shortens the warm-up or the duration to {@code max}, and returns the resulting time. A time
   * that the file did not set is left unchanged.
   */
  private Duration shorten(
      Setting<Duration> key, String field, Duration time, Duration max, int rate) {
    long seconds = max.toSeconds();
    if (!values.containsKey(key.key()) || time.compareTo(max) <= 0 || seconds < 1) {
      return time;
    }
    values.put(key.key(), new Sourced(seconds + "s", input(field).origin()));
    deviations.removeIf(earlier -> earlier.key().equals(input(field).key()));
    note(
        field,
        Kind.REDUCED,
        "not honoured: a load of these experiments has at most %s appends, so at %s/s it is %ss instead of %smin"
            .formatted(KeyChecks.APPENDS_MAX, rate, seconds, text(field)));
    return Duration.ofSeconds(seconds);
  }

  private void add(Input input) {
    String field = FIELDS.stream().filter(input.key()::equalsIgnoreCase).findAny().orElse("");
    if (field.isEmpty()) {
      // An unknown field is not an error, because forks of the benchmark add fields of their own.
      String hint = Settings.suggestion(input.key(), FIELDS).replaceFirst("; known: .*", "");
      note(input, Kind.UNKNOWN, "not honoured: unknown field" + hint);
    } else if (!(input.value() instanceof YamlNode.Empty) && fields.put(field, input) != null) {
      problems.add(input.key(), input.origin(), "is given twice; remove one");
    }
  }

  /**
   * Sets the partition, producer and consumer counts. Backends replicate each partition
   * independently, so one topic can replace several.
   */
  private void mapLayout(int otherwise) {
    long topics =
        number(TOPICS, WorkloadKeys.PARTITIONS, WorkloadKeys.PRODUCERS, WorkloadKeys.CONSUMERS)
            .orElse(1);
    if (topics > 1) {
      note(
          TOPICS,
          Kind.UNSUPPORTED,
          "not honoured: one topic gets the partitions, producers and consumers of all " + topics);
    }
    number(PARTITIONS, WorkloadKeys.PARTITIONS)
        .ifPresent(
            each ->
                setAtMost(
                    WorkloadKeys.PARTITIONS,
                    PARTITIONS,
                    topics * each,
                    WorkloadKeys.PARTITIONS_MAX,
                    ""));
    number(PRODUCERS, WorkloadKeys.PRODUCERS)
        .ifPresent(
            each ->
                setAtMost(
                    WorkloadKeys.PRODUCERS,
                    PRODUCERS,
                    topics * each,
                    WorkloadKeys.CLIENTS_MAX,
                    ""));
    long groups = number(SUBSCRIPTIONS, WorkloadKeys.CONSUMERS).orElse(1);
    if (groups > 1) {
      note(
          SUBSCRIPTIONS,
          Kind.UNSUPPORTED,
          "not honoured: there is one consumer group, so each record is read once");
    }
    OptionalLong each = number(CONSUMERS, WorkloadKeys.CONSUMERS);
    if (groups == 0) {
      set(WorkloadKeys.CONSUMERS, SUBSCRIPTIONS, "0");
    } else if (each.isPresent()) {
      Sourced own = values.get(WorkloadKeys.PARTITIONS.key());
      long partitions = own == null ? otherwise : Long.parseLong(own.text());
      long wanted = topics * each.getAsLong();
      if (wanted <= partitions
          || partitions > WorkloadKeys.CLIENTS_MAX
          || override.apply(WorkloadKeys.CONSUMERS).isPresent()) {
        setAtMost(WorkloadKeys.CONSUMERS, CONSUMERS, wanted, WorkloadKeys.CLIENTS_MAX, "");
      } else {
        set(WorkloadKeys.CONSUMERS, CONSUMERS, "" + partitions);
        note(
            CONSUMERS,
            Kind.REDUCED,
            "not honoured: each partition has one consumer, so "
                + partitions
                + " of "
                + wanted
                + " run");
      }
    }
  }

  /**
   * Sets the rate. An unsupported rate produces a note instead of an error. Most published
   * workloads have rates meant for several machines, and those workloads must still be usable.
   */
  private void mapRate(long rate, int rateMax) {
    Setting<Integer> key = RunKeys.RATE_PER_SECOND;
    if ((rate >= 1 && rate <= rateMax) || override.apply(key).isPresent()) {
      set(key, RATE, "" + rate);
    } else {
      String reason =
          rate < 1
              ? "a rate below 1 asks for the highest sustainable rate, which experiment=rate finds"
              : "ratePerSecond must be 1 to " + rateMax + ", not " + rate;
      note(
          RATE,
          Kind.UNSUPPORTED,
          "not honoured: " + reason + "; the default rate applies unless you set ratePerSecond");
    }
  }

  private void setAtMost(Setting<?> key, String field, long wanted, long max, String unit) {
    set(key, field, Math.min(wanted, max) + unit);
    if (wanted > max && override.apply(key).isEmpty()) {
      String limit =
          "%s is limited to %s%s instead of %s%s".formatted(key.key(), max, unit, wanted, unit);
      note(field, Kind.REDUCED, "not honoured: " + limit);
    }
  }

  private void set(Setting<?> key, String field, String text) {
    Optional<String> winner = override.apply(key);
    if (winner.isPresent()) {
      note(field, Kind.OVERRIDDEN, "overridden by " + winner.get());
      return;
    }
    try {
      values.put(key.key(), new Sourced(key.normalize(text), input(field).origin()));
    } catch (SettingException e) {
      problems.add(
          field,
          input(field).origin(),
          "as " + key.key() + ", " + e.complaint() + "; change it or set " + key.key());
    }
  }

  /** Reads a field. An invalid value is no error if the user set all the keys that it would set. */
  private OptionalLong number(String field, Setting<?>... keys) {
    if (!fields.containsKey(field)) {
      return OptionalLong.empty();
    }
    int min =
        switch (field) {
          case TOPICS -> 1;
          case RATE -> Integer.MIN_VALUE;
          default -> 0;
        };
    Setting<Integer> setting =
        new Setting<>(
            field, SettingType.INT, "1", "", n -> n < min ? "must be at least " + min : "");
    try {
      return OptionalLong.of(setting.parse(text(field)));
    } catch (SettingException e) {
      List<String> winners = Stream.of(keys).map(override).flatMap(Optional::stream).toList();
      if (winners.size() == keys.length) {
        note(field, Kind.OVERRIDDEN, "overridden by " + String.join(", ", winners));
      } else {
        problems.add(field, input(field).origin(), e.complaint());
      }
      return OptionalLong.empty();
    }
  }

  private String text(String field) {
    YamlNode value = input(field).value();
    return value instanceof YamlNode.Scalar scalar
        ? scalar.text().strip()
        : value.toJson().toString();
  }

  private Input input(String field) {
    return Objects.requireNonNull(fields.get(field));
  }

  private void note(String field, Kind kind, String text) {
    note(input(field), kind, text);
  }

  private void note(Input input, Kind kind, String text) {
    deviations.add(new Deviation(input.key(), input.origin(), kind, text));
  }
}
