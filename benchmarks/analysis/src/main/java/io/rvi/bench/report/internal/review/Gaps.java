package io.rvi.bench.report.internal.review;

import io.rvi.api.Flush;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.DurabilityEvent;
import io.rvi.bench.report.internal.review.Judgement.Change;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** The runs that would measure what a review lacks about a design. */
record Gaps(Library library, Candidate design) {
  private static final int RECORD_BYTES = 1_024;

  /** For a bundle that does not say which failure detection time it used. */
  private static final long SHORT_DETECTION_MS = 300;

  /** The least value of key {@code failureDetection}. */
  private static final long DETECTION_MIN_MS = 100;

  /** The round trips of the preset {@code designs-network}. */
  private static final Set<Double> NETWORK_TRIPS_MS = Set.of(2.0, 20.0);

  private static final Pattern PLAIN_WORD = Pattern.compile("[\\w.=,-]+");

  /** The preset {@code designs} measures all of these, so they share one sentence. */
  Change oneSite(Subject subject) {
    return isDeployed()
        ? measure("To measure what is missing for ", "designs", "")
        : measure("To measure " + library.experiment(subject) + " for ", "designs", only(subject));
  }

  Change powerLoss(DurabilityEvent event) {
    if (event == DurabilityEvent.ACKER_WITH_LAGGARDS && isDeployed()) {
      return oneSite(Subject.POWER_LOSSES);
    }
    return measure(
        "To cut the power of ",
        "designs",
        only(Subject.POWER_LOSSES) + option("durabilityEvents", event.label()));
  }

  Change zones() {
    return measure("To measure three zones for ", "three-zones", zoneOptions());
  }

  Change ownZones() {
    return measure(
        "To measure three zones on your own machines for ", "three-zones", zoneOptions() + hosts());
  }

  /** Latency at a round trip that the harness adds. */
  Change distance(double roundTripMs) {
    boolean isInPreset = isDeployed() && design.syncs() != design.usesInSyncSet();
    String trips = option("roundTrips", Words.plain(roundTripMs) + "ms");
    return measure(
        "To measure this round trip for ",
        isInPreset ? "designs-network" : library.experiment(Subject.ROUND_TRIPS),
        isInPreset ? (NETWORK_TRIPS_MS.contains(roundTripMs) ? "" : trips) : cell() + trips);
  }

  /** Each repetition is long enough for a p99 of its own, because a pooled one rejects nothing. */
  Change ownLatency() {
    return measure(
        "To measure the p99 on your own machines for ",
        "designs",
        only(Subject.LATENCY) + option("duration", "40s") + hosts());
  }

  Change ownStalls() {
    return measure(
        "To measure stalls on your own machines for ", "designs", only(Subject.STALLS) + hosts());
  }

  /** Most of a stall is the timer, so this halves the one under which a stall was measured. */
  Change shorterDetection(Scenario scenario, Reading stall) {
    long halfMs = halfDetectionMs(stall);
    if (2 * halfMs <= DETECTION_MIN_MS) {
      return ownStalls();
    }
    boolean isZoned = scenario == Scenario.THREE_ZONES;
    return measure(
        "To try faster failure detection for ",
        isZoned ? "three-zones" : "designs",
        (isZoned ? zoneOptions() : only(Subject.STALLS))
            + option("failureDetection", Math.max(halfMs, DETECTION_MIN_MS) + "ms"));
  }

  private static long halfDetectionMs(Reading stall) {
    try {
      return stall
          .source()
          .data()
          .conditions()
          .value("failureDetection")
          .map(time -> Math.round(Source.parseMs(time) / 2))
          .orElse(SHORT_DETECTION_MS);
    } catch (IllegalArgumentException unreadable) {
      return SHORT_DETECTION_MS;
    }
  }

  private static Change measure(String opening, String preset, String options) {
    return new Change(Change.Kind.RUN, opening, ", run:", "./rvi run --preset " + preset + options);
  }

  /** Whether it is one of the five designs of the preset {@code designs}. */
  boolean isDeployed() {
    Cell cell = design.cell();
    boolean isKafka = cell.backend().equals("kafka") && cell.flush() == Flush.NONE;
    return (isKafka || List.of("isr", "raft").contains(cell.backend()))
        && cell.replicas() == 3
        && cell.flush() != Flush.EACH
        && cell.recordBytes() == RECORD_BYTES
        && (!design.usesInSyncSet() || cell.minInSync() == 2);
  }

  private String zoneOptions() {
    String backend = design.cell().backend();
    boolean isInPreset =
        isDeployed() && (backend.equals("isr") || (backend.equals("raft") && design.syncs()));
    return isInPreset ? "" : cell() + option("deployments", "every");
  }

  private String only(Subject subject) {
    String selection =
        switch (subject) {
          // These trials follow keys of their own, but min ISR is still checked against replicas.
          case POWER_LOSSES ->
              cell(
                  replicas("replicas")
                      + replicas("durabilityReplicas")
                      + option("durabilityFlush", flush()));
          case STALLS -> cell() + replicas("outageReplicas");
          default -> cell();
        };
    return option("experiment", library.experiment(subject)) + (isDeployed() ? "" : selection);
  }

  private String replicas(String key) {
    int count = design.cell().replicas();
    return count == 3 ? "" : option(key, Integer.toString(count));
  }

  private String hosts() {
    String names = "a,b,c,d,e,f,g,h,i";
    int count = Math.min(Math.max(3, design.cell().replicas()), 9);
    return option("topology", "hosts") + option("hosts", names.substring(0, 2 * count - 1));
  }

  /** The options that select just this design. */
  private String cell() {
    return cell(replicas("replicas") + option("flush", flush()));
  }

  private String cell(String replicasAndFlush) {
    Cell cell = design.cell();
    return option("backend", cell.backend())
        + replicasAndFlush
        + (design.usesInSyncSet()
            ? option(cell.backend() + "." + Cell.MIN_IN_SYNC, Integer.toString(cell.minInSync()))
            : "")
        + (cell.recordBytes() == RECORD_BYTES
            ? ""
            : option("recordBytes", cell.recordBytes() + "B"));
  }

  private String flush() {
    return design.cell().flush().name().toLowerCase(Locale.ROOT);
  }

  /** A backend's name comes from a bundle, and the command will be pasted into a shell. */
  private static String option(String key, String value) {
    String word = key + "=" + value;
    return " -P "
        + (PLAIN_WORD.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'");
  }
}
