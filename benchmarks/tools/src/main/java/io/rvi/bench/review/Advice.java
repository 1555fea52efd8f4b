package io.rvi.bench.review;

import io.rvi.bench.load.Arrivals;
import io.rvi.bench.model.Sizing;
import io.rvi.bench.model.Survival.ZoneLoss;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Loads;
import io.rvi.bench.render.Sentence;
import io.rvi.bench.report.Subject;
import io.rvi.bench.review.Limit.Status;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Suggests the single run that would add the most evidence to a recommendation.
 *
 * <p>A run that measures latency has the load of the review's reader, from 10 to 1,000,000 records
 * per second and with records of at most 1 MiB. The advice says so if that is not the reader's.
 *
 * @param settings the settings that the run changes in the preset, as {@code key=value}
 */
record Advice(String purpose, List<String> settings) {
  private static final String PRESET = "designs";

  /** The smallest value that {@code recordBytes} accepts. */
  private static final int RECORD_BYTES_MIN = 32;

  /**
   * The largest value that {@code recordBytes} accepts with the default {@code record.bytes.max}.
   */
  private static final int RECORD_BYTES_MAX = 1 << 20;

  /** The rate of a run if the reader gave none. */
  private static final int USUAL_RATE = 100;

  /** At a lower rate, the appends that a p99 needs would take hours. */
  private static final int RATE_MIN = 10;

  /** The appends with which each repetition yields its own p99. */
  private static final int APPENDS_MIN = 4_000;

  private static final int SECONDS_MIN = 40;

  /** What each replica keeps of a load that writes more. */
  private static final long RETENTION_MIB = 512;

  /** Placeholder host names. Their number is also the maximum replica count of a suggested run. */
  private static final List<String> HOSTS = List.of("a", "b", "c", "d", "e", "f", "g", "h", "i");

  static final int REPLICAS_MAX = HOSTS.size();

  /**
   * Returns the advice for a design, or empty if no run would help. Undecided time limits take
   * priority, because theory already determines which failures the design survives.
   */
  static Optional<Advice> of(Recommendation design, Timing timing) {
    Times times = timing.times();
    Requirements wanted = timing.wanted();
    Set<Subject> subjects = EnumSet.noneOf(Subject.class);
    if (isOpen(times.p99(), wanted.p99Ms())) {
      subjects.add(Subject.LATENCY);
    }
    // Zone trials would share the rate of the latency load. If they cannot take it, they wait until
    // the p99 is decided.
    double rate = runnable(wanted.load()).recordsPerSecond();
    boolean mustWait =
        subjects.contains(Subject.LATENCY)
            && wanted.survival().losesZone()
            && (rate < USUAL_RATE || rate > Loads.RECORDED_RATE_MAX);
    boolean timesStalls = isOpen(times.stall(), wanted.stallMs()) && !mustWait;
    if (timesStalls) {
      subjects.add(wanted.survival().losesZone() ? Subject.ZONES : Subject.STALLS);
    }
    boolean isTimed = !subjects.isEmpty();
    // No trial covers the loss of a zone plus one more machine, so no run can confirm a cluster
    // size for that requirement.
    if (!isTimed && wanted.survival().zoneLoss() != ZoneLoss.ZONE_AND_CRASH) {
      subjects.addAll(design.evidence().missing());
    }
    Sizing sizing = design.sizing();
    if (subjects.isEmpty() || sizing.replicas() > REPLICAS_MAX) {
      return Optional.empty();
    }
    // Zone trials leave Kafka's controllers running, so only rvi's own ISR backend can show that
    // ISR survives the loss of a whole zone.
    String backend =
        !isTimed && subjects.contains(Subject.ZONES)
            ? design.family().key
            : wanted.candidates().backend(design.family());
    List<String> settings = new ArrayList<>();
    settings.add(
        "experiment="
            + subjects.stream().map(timing.library()::experiment).collect(Collectors.joining(",")));
    settings.addAll(cell(backend, sizing, subjects, wanted));
    if (timesStalls) {
      settings.addAll(timers(design.family(), timing));
    }
    if (isTimed) {
      settings.add("topology=hosts");
      settings.add("hosts=" + String.join(",", HOSTS.subList(0, sizing.replicas())));
    }
    String name = design.family().title;
    return Optional.of(
        new Advice(
            isTimed
                ? ("To time " + name + " on your hosts")
                    + (subjects.contains(Subject.LATENCY) ? loadNote(wanted.load()) : "")
                : "To confirm the size of " + name,
            settings));
  }

  private static List<String> timers(Family family, Timing timing) {
    int ms = timing.timers().detectionMs(timing.wanted().stallMs());
    List<String> settings = new ArrayList<>(List.of("failureDetection=" + ms + "ms"));
    if (family == Family.ISR && timing.wanted().survival().losesZone()) {
      // Shorten the producer's timeouts too. Otherwise it waits at least 1 s for a silent broker,
      // whatever the failure detection time.
      settings.add("kafka.producer.request.timeout.ms=" + ms * 5 / 3);
      settings.add("kafka.producer.socket.connection.setup.timeout.ms=" + ms * 5 / 3);
    }
    return settings;
  }

  private static boolean isOpen(Limit limit, double ms) {
    return limit.at(ms).filter(one -> one.status() == Status.OPEN).isPresent();
  }

  private static List<String> cell(
      String backend, Sizing sizing, Set<Subject> subjects, Requirements wanted) {
    // Kafka has no group commit.
    String synced = backend.equals(Family.ISR.product) ? "each" : "group";
    String flush = sizing.fsync() ? synced : "none";
    List<String> settings =
        new ArrayList<>(
            List.of("backend=" + backend, "replicas=" + sizing.replicas(), "flush=" + flush));
    if (Family.of(sizing) == Family.ISR) {
      settings.add(backend + "." + Cell.MIN_IN_SYNC + "=" + sizing.copies());
    }
    for (Subject subject : subjects) {
      settings.addAll(
          switch (subject) {
            case LATENCY -> load(backend, wanted.load());
            case STALLS -> List.of("outageReplicas=" + sizing.replicas());
            // Limit the number of partitions, because they share the preset's rate. To see a stall,
            // each partition needs two appends within even the shortest failure detection time.
            case ZONES -> List.of("partitions=" + Math.min(sizing.replicas(), 5));
            case POWER_LOSSES ->
                List.of(
                    "durabilityReplicas=" + sizing.replicas(),
                    "durabilityFlush=" + flush,
                    "durabilityEvents=" + Evidence.event(sizing, wanted.survival()).label());
            default -> List.<String>of();
          });
    }
    return settings;
  }

  /**
   * Returns the settings for a latency load. Each repetition is long enough to yield its own p99. A
   * p99 that is pooled over repetitions cannot rule out a design, because a single bad repetition
   * can determine it.
   */
  private static List<String> load(String backend, Load load) {
    Load run = runnable(load);
    List<String> settings = new ArrayList<>();
    settings.add("ratePerSecond=" + (long) run.recordsPerSecond());
    if (load.isGiven()) {
      settings.add("recordBytes=" + run.recordBytes() + "B");
      // Disable the preset's second rate, which could far exceed the reader's bytes per second.
      settings.add("highRatePerSecond=0");
    }
    long seconds = Math.max(SECONDS_MIN, (long) Math.ceil(APPENDS_MIN / run.recordsPerSecond()));
    settings.add("duration=" + seconds + "s");
    if (run.recordsPerSecond() > Loads.RECORDED_RATE_MAX
        || run.recordsPerSecond() * run.recordBytes() * seconds > (RETENTION_MIB << 20)) {
      settings.add("log.retention.bytes=" + RETENTION_MIB + "MiB");
      if (backend.equals(Family.ISR.product)) {
        // By default, Kafka deletes only segments of 1 GiB, and only every five minutes.
        settings.add("kafka.log.segment.bytes=" + RETENTION_MIB / 4 + "MiB");
        settings.add("kafka.log.retention.check.interval.ms=1000");
      }
    }
    return settings;
  }

  /** Returns the load that is closest to the reader's load and within the limits of a run. */
  static Load runnable(Load load) {
    double rate = load.isGiven() ? Math.ceil(load.recordsPerSecond()) : USUAL_RATE;
    return new Load(
        Math.min(Arrivals.RATE_MAX, Math.max(RATE_MIN, rate)),
        Math.min(RECORD_BYTES_MAX, Math.max(RECORD_BYTES_MIN, load.recordBytes())));
  }

  private static String loadNote(Load load) {
    if (!load.isGiven()) {
      return ", with your own ratePerSecond";
    }
    if (!load.isCoveredBy(runnable(load))) {
      return " under a lighter load than yours, which cannot confirm the p99 limit";
    }
    return load.recordsPerSecond() < RATE_MIN ? ", at a rate that is high enough for a p99" : "";
  }

  Sentence sentence(Function<List<String>, String> duration) {
    List<String> all = Stream.concat(Stream.of("preset=" + PRESET), settings.stream()).toList();
    return Sentence.of(purpose + " (" + duration.apply(all) + "):")
        .command("./rvi run --preset " + PRESET + " -P " + String.join(" -P ", settings));
  }
}
