package io.rvi.bench.internal.tools.review;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.internal.analysis.Subject;
import io.rvi.bench.internal.documents.render.Sentence;
import io.rvi.bench.internal.stored.plan.Loads;
import io.rvi.bench.internal.tools.review.Limit.Status;
import io.rvi.bench.model.internal.Sizing;
import io.rvi.bench.model.internal.Survival.ZoneLoss;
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
 * <p>The run has at most 20,000 records per second, and records of at most 1 MiB. If that load is
 * too light to confirm the p99 limit that the review's reader requires, the advice says so.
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

  /** The largest value of {@code ratePerSecond} that every experiment accepts. */
  private static final int RATE_MAX = Loads.RECORDED_RATE_MAX;

  /** Placeholder host names. Their number is also the maximum replica count of a suggested run. */
  private static final List<String> HOSTS = List.of("a", "b", "c", "d", "e", "f", "g", "h", "i");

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
    boolean timesStalls = isOpen(times.stall(), wanted.stallMs());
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
    if (subjects.isEmpty() || sizing.replicas() > HOSTS.size()) {
      return Optional.empty();
    }
    // Zone trials leave Kafka's controllers running, so only rvi's own ISR backend can show that
    // ISR survives the loss of a whole zone.
    String backend =
        !isTimed && subjects.contains(Subject.ZONES)
            ? design.family().key
            : design.family().product;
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
            case LATENCY -> load(wanted.load());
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
  private static List<String> load(Load load) {
    Load run = runnable(load);
    List<String> settings = new ArrayList<>();
    settings.add("ratePerSecond=" + (long) run.recordsPerSecond());
    if (load.isGiven()) {
      settings.add("recordBytes=" + run.recordBytes() + "B");
      // Disable the preset's second rate, which could far exceed the reader's bytes per second.
      settings.add("highRatePerSecond=0");
    }
    settings.add("duration=40s");
    return settings;
  }

  /** Returns the load that is closest to the reader's load and within the limits of a run. */
  private static Load runnable(Load load) {
    return new Load(
        Math.min(RATE_MAX, Math.max(100, Math.ceil(load.recordsPerSecond()))),
        Math.min(RECORD_BYTES_MAX, Math.max(RECORD_BYTES_MIN, load.recordBytes())));
  }

  private static String loadNote(Load load) {
    if (!load.isGiven()) {
      return ", with your own ratePerSecond";
    }
    return load.isCoveredBy(runnable(load))
        ? ""
        : " under a lighter load than yours, which cannot confirm the p99 limit";
  }

  Sentence sentence(Function<List<String>, String> duration) {
    List<String> all = Stream.concat(Stream.of("preset=" + PRESET), settings.stream()).toList();
    return Sentence.of(purpose + " (" + duration.apply(all) + "):")
        .command("./rvi run --preset " + PRESET + " -P " + String.join(" -P ", settings));
  }
}
