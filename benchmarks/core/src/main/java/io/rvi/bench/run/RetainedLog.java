package io.rvi.bench.run;

import io.rvi.bench.config.SharedKeys;
import io.rvi.bench.history.RetentionPolicy;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.run.PlannedLoad.Phase;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.LogBackend;
import io.rvi.spi.Setting;
import io.rvi.spi.Settings;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;

/** Estimates how much data one replica of a topic retains at any one time during a load. */
public record RetainedLog(PlannedLoad load, int partitions, Settings settings) {
  /**
   * The extra bytes that a replica retains because retention deletes only whole segments. With the
   * default heap, a Raft segment has this size.
   */
  private static final double SEGMENT_BYTES = 16 << 20;

  private static final String SEGMENT_KEY = "log.segment.bytes";
  private static final String RAFT_SEGMENT_KEY = "raft.server.log.segment.size.max";
  private static final String CHECK_KEY = "log.retention.check.interval.ms";
  private static final String FIRST_CHECK_KEY = "log.initial.task.delay.ms";

  /** Kafka's defaults for the size of a segment, and for when it deletes segments. */
  private static final long KAFKA_SEGMENT_BYTES = 1L << 30;

  private static final long KAFKA_CHECK_MS = 300_000;
  private static final long KAFKA_FIRST_CHECK_MS = 30_000;

  /**
   * A reason why records outlive their retention limit.
   *
   * @param key the key that shortens the delay
   * @param cause what the backend does, as a predicate
   */
  record Delay(double seconds, String key, String cause) {}

  /**
   * Returns the peak amount that the replica retains of some quantity, such as records or log
   * entries.
   *
   * @param perSecond maps a phase to the growth of the quantity per second
   */
  public double peak(ToDoubleFunction<Phase> perSecond) {
    return peak(load.phases(), perSecond);
  }

  /**
   * Returns the peak during some phases. No phase contributes more than it makes or than retention
   * keeps of it, and a mixture retains no more than its densest phase would alone.
   */
  double peak(List<Phase> phases, ToDoubleFunction<Phase> perSecond) {
    double all = 0;
    double retained = 0;
    for (Phase phase : phases) {
      double growth = perSecond.applyAsDouble(phase);
      double kept = growth * retainedSeconds(phase.ratePerSecond());
      all += Math.min(growth * phase.seconds(), kept);
      retained = Math.max(retained, kept);
    }
    return Math.min(all, retained);
  }

  /** The most payload bytes of the fixed-rate phases that the replica retains. */
  public double bytes() {
    return peak(Phase::ratePerSecond) * load.cells().get(0).recordBytes();
  }

  private double retainedSeconds(double ratePerSecond) {
    return limitSeconds(ratePerSecond)
        + delays(ratePerSecond).stream().mapToDouble(Delay::seconds).sum();
  }

  /** Returns how long the log takes to reach a limit, which is infinite if it has none. */
  double limitSeconds(double ratePerSecond) {
    long bytes = policy().map(RetentionPolicy::bytes).orElse(0L);
    return bytes > 0
        ? Math.min(ageSeconds(), filling((double) bytes, ratePerSecond))
        : ageSeconds();
  }

  private double ageSeconds() {
    long ageMs = policy().map(RetentionPolicy::ageMs).orElse(0L);
    return ageMs > 0 ? ageMs / 1e3 : Double.POSITIVE_INFINITY;
  }

  /** Returns how long each partition takes to grow by some bytes. */
  private double filling(double bytes, double ratePerSecond) {
    return bytes * partitions / (ratePerSecond * load.cells().get(0).recordBytes());
  }

  /** Returns what can come between reaching a limit and the first deletion. */
  List<Delay> delays(double ratePerSecond) {
    if (hasKafkasKeys()) {
      long checkMs = given(CHECK_KEY).orElse(KAFKA_CHECK_MS);
      long bytes = given(SEGMENT_KEY).orElse(KAFKA_SEGMENT_BYTES);
      double rolling = givenMs("log.roll").map(ms -> ms / 1e3).orElse(Double.POSITIVE_INFINITY);
      double closing = Math.min(rolling, filling((double) bytes, ratePerSecond));
      double firstCheck = given(FIRST_CHECK_KEY).orElse(KAFKA_FIRST_CHECK_MS) / 1e3;
      double untilDue = limitSeconds(ratePerSecond) + closing + checkMs / 1e3;
      return List.of(
          new Delay(closing, SEGMENT_KEY, wholeSegments((double) bytes)),
          new Delay(
              checkMs / 1e3,
              load.backend() + "." + CHECK_KEY,
              "looks for old segments only every " + inSeconds(checkMs / 1e3)),
          new Delay(
              Math.max(0, firstCheck - untilDue),
              load.backend() + "." + FIRST_CHECK_KEY,
              "deletes nothing in its first " + inSeconds(firstCheck)));
    }
    double kept = Math.min(ageSeconds(), policy().map(RetentionPolicy::ageMsMin).orElse(0L) / 1e3);
    return List.of(
        segments(ratePerSecond),
        new Delay(
            Math.max(0, kept - limitSeconds(ratePerSecond)),
            CommonSettings.REQUEST_DEADLINE.key(),
            "keeps each record for " + inSeconds(kept) + " in case it is retried"));
  }

  private Delay segments(double ratePerSecond) {
    for (Setting<?> key : Lab.backend(load.backend()).settings()) {
      if (List.of(SEGMENT_KEY, RAFT_SEGMENT_KEY).contains(key.key())) {
        double bytes =
            settings.get(key) instanceof Number size && size.longValue() > 0
                ? size.doubleValue()
                : SEGMENT_BYTES;
        return new Delay(filling(bytes, ratePerSecond), key.key(), wholeSegments(bytes));
      }
    }
    return new Delay(
        filling(SEGMENT_BYTES, ratePerSecond), "its segment size", "deletes only whole segments");
  }

  private static String wholeSegments(double bytes) {
    return bytes < 1 << 20
        ? String.format(Locale.ROOT, "deletes only whole segments of %,.0f KiB", bytes / (1 << 10))
        : String.format(Locale.ROOT, "deletes only whole segments of %,.0f MiB", bytes / (1 << 20));
  }

  static String inSeconds(double seconds) {
    return String.format(Locale.ROOT, "%,.0f s", Math.ceil(seconds));
  }

  /** Returns a clause for a warning that explains why the log grows so large. */
  public String cause() {
    return policy()
        .map(one -> one.keepsAll() ? "it has no retention limit" : "its retention keeps too much")
        .orElse("it never truncates its log");
  }

  /**
   * Returns the advice to set or lower the retention limit, worded so that other advice can follow
   * it. Returns an empty string if the backend has no retention.
   */
  public String remedy() {
    return policy()
        .map(one -> (one.bytes() == 0 ? "set " : "lower ") + RetentionPolicy.BYTES_KEY + ", ")
        .orElse("");
  }

  /** Returns the backend's limits, or empty if it has no retention. */
  Optional<RetentionPolicy> policy() {
    return hasKafkasKeys()
        ? Optional.of(
            new RetentionPolicy(
                given(RetentionPolicy.BYTES_KEY).orElse(0L),
                givenMs("log.retention").orElse(0L),
                0))
        : RetentionPolicy.of(Lab.backend(load.backend()), settings.given());
  }

  /**
   * Whether the backend passes the retention keys on to its product. Ratis takes any key too, but
   * keeps its whole log, and an index of it on the heap.
   */
  private boolean hasKafkasKeys() {
    LogBackend backend = Lab.backend(load.backend());
    return backend.heapBytesPerEntry() == 0
        && SharedKeys.declared(backend, RetentionPolicy.BYTES_KEY).isEmpty()
        && backend.settings().stream()
            .anyMatch(one -> one.passing(RetentionPolicy.BYTES_KEY).isPresent());
  }

  /** Returns a time that Kafka takes in several units, of which the smallest wins. */
  private Optional<Long> givenMs(String stem) {
    if (settings.given().containsKey(stem + ".ms")) {
      return given(stem + ".ms");
    }
    return settings.given().containsKey(stem + ".minutes")
        ? given(stem + ".minutes").map(TimeUnit.MINUTES::toMillis)
        : given(stem + ".hours").map(TimeUnit.HOURS::toMillis);
  }

  /** Returns a positive number that was passed through. A negative one means no limit. */
  private Optional<Long> given(String key) {
    return Optional.ofNullable(settings.given().get(key))
        .filter(text -> text.matches("[1-9]\\d{0,17}"))
        .map(Long::valueOf);
  }
}
