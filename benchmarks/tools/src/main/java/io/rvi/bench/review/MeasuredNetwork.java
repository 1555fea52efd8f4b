package io.rvi.bench.review;

import io.rvi.bench.config.CellKeys;
import io.rvi.bench.figure.Digits;
import io.rvi.bench.host.FsyncDelay;
import io.rvi.bench.link.Delay;
import io.rvi.bench.model.RoundTrip;
import io.rvi.bench.report.ConditionsText;
import io.rvi.bench.report.Subject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * The network over which one experiment of a bundle was measured.
 *
 * @param prefix the part of each latency metric's name that precedes the percentile
 * @param roundTripMs the round trip, including any delay that the harness added
 * @param rate the rate at which the latencies were measured, in appends per second, or 0 if it is
 *     unknown
 */
record MeasuredNetwork(
    Source source, Subject subject, String prefix, double roundTripMs, double rate) {
  /**
   * The round-trip time at which replicas start to count as distant. The round trip between the
   * zones of one region is shorter.
   */
  static final double DISTANT_MS = 5;

  /**
   * The largest factor by which the hardware or load of a review's reader may differ from a run's,
   * if that run's measurements are to apply.
   */
  static final double TOLERANCE = 1.25;

  /**
   * The difference in round trip or fsync time below which two systems count as similar. A smaller
   * difference is hidden by the normal variation of a p99.
   */
  private static final double NEGLIGIBLE_MS = 1;

  /** The typical round trip between zones. Within one site, it is usually shorter. */
  private static final double ZONES_MS = 1;

  private MeasuredNetwork(Source source, Subject subject, String prefix, double roundTripMs) {
    this(source, subject, prefix, roundTripMs, source.rate());
  }

  /** The networks over which a bundle measured latency. */
  static List<MeasuredNetwork> of(Source source) {
    double ownMs = source.roundTripMs();
    List<MeasuredNetwork> all = new ArrayList<>();
    source
        .linkDelay()
        .map(oneWay -> oneWay.meanNs() * 2e-6)
        .ifPresent(
            added -> {
              double tripMs = added == 0 ? ownMs : source.linkTripMs(added);
              all.add(new MeasuredNetwork(source, Subject.LATENCY, "append.response.", tripMs));
              all.add(new MeasuredNetwork(source, Subject.ZONES, "append.", tripMs));
              all.add(new MeasuredNetwork(source, Subject.JMH, "LatencyByReplicas.", tripMs));
            });
    source
        .settings()
        .items("roundTrips")
        .map(Source::parseMs)
        .forEach(
            ms ->
                all.add(
                    new MeasuredNetwork(
                        source,
                        Subject.ROUND_TRIPS,
                        Digits.plain(ms) + "ms.",
                        source.distanceMs(ms))));
    return all.stream().filter(one -> !one.read("p50").isEmpty()).toList();
  }

  /** Returns the steps of a bundle's rate sweep. The harness adds no delay in a sweep. */
  static Stream<MeasuredNetwork> ofSweep(Source source) {
    double ownMs = source.roundTripMs();
    return source.sweptRates().stream()
        .map(rate -> new MeasuredNetwork(source, Subject.RATES, rate + ".", ownMs, rate));
  }

  /** Returns the network of a bundle's crash trials. The harness adds no delay in those trials. */
  static MeasuredNetwork ofCrashes(Source source) {
    return new MeasuredNetwork(source, Subject.STALLS, "", source.roundTripMs());
  }

  List<MeasuredFigure> read(String percentile) {
    return source.read(subject, prefix + percentile);
  }

  /**
   * Returns the latencies of one percentile. It leaves out a cell if any of its clusters missed the
   * rate, because only the faster ones then have a latency.
   */
  List<MeasuredFigure> sustained(String percentile) {
    return read(percentile).stream()
        .filter(one -> one.sibling(prefix + "missed").filter(n -> n.count() > 0).isEmpty())
        .toList();
  }

  /**
   * Returns the median latencies of the baseline, which was measured with each cell's
   * acknowledgement rule.
   */
  List<MeasuredFigure> baselineMedians() {
    return subject == Subject.LATENCY
        ? source.read("floor", "floor.response.p50")
        : read("floor.p50");
  }

  /**
   * Returns this network as measured at the run's second, higher rate. The result has no readings
   * if the run had no second rate.
   */
  MeasuredNetwork atHighRate() {
    return new MeasuredNetwork(
        source, subject, "high-rate." + prefix, roundTripMs, source.highRate());
  }

  /**
   * Returns this network, and also {@link #atHighRate} if the reader's rate exceeds the run's first
   * rate by more than {@code TOLERANCE} allows.
   */
  Stream<MeasuredNetwork> atRatesFor(Load load) {
    return subject != Subject.RATES && load.recordsPerSecond() > rate * TOLERANCE
        ? Stream.of(this, atHighRate())
        : Stream.of(this);
  }

  /** Returns the load under which the given latency was measured. */
  Load loadOf(MeasuredFigure latency) {
    return new Load(rate, latency.cell().recordBytes());
  }

  /** Whether the nodes shared a machine, with neither a delay nor simulated zones between them. */
  boolean isLoopback() {
    return !source.isOnHosts() && subject != Subject.ZONES && roundTripMs <= source.roundTripMs();
  }

  /**
   * Returns how much this network differs from the reader's network, or 0 if the two are close
   * enough to count as equal.
   */
  double distance(Requirements wanted) {
    if (wanted.roundTripMs() > 0) {
      double ratio = Words.rough(roundTripMs) / wanted.roundTripMs();
      return Math.max(0, Math.abs(Math.log(ratio)) - Math.log(TOLERANCE));
    }
    boolean isReal =
        source.isOnHosts() && subject != Subject.ROUND_TRIPS && roundTripMs < DISTANT_MS;
    boolean isSimulated =
        wanted.isZoned()
            ? subject == Subject.ZONES && roundTripMs < DISTANT_MS
            : subject != Subject.ZONES && subject != Subject.ROUND_TRIPS && roundTripMs < ZONES_MS;
    return isReal || isSimulated ? 0 : Math.max(ZONES_MS, roundTripMs);
  }

  /**
   * Whether the run's round trip is similar to the reader's. If writes wait for an fsync, the fsync
   * times must be similar too.
   */
  boolean resembles(Requirements wanted, boolean syncs) {
    return (wanted.roundTripMs() == 0 || areSimilar(roundTripMs, wanted.roundTripMs()))
        && (!syncs || wanted.fsyncMs() == 0 || areSimilar(source.fsyncMs(), wanted.fsyncMs()));
  }

  static boolean areSimilar(double oneMs, double otherMs) {
    double leastMs = Math.min(oneMs, otherMs);
    return Math.max(oneMs, otherMs) <= Math.max(leastMs + NEGLIGIBLE_MS, leastMs * TOLERANCE);
  }

  /**
   * Whether the run's disk is real, or simulates the reader's fsync time to within a factor of two.
   */
  boolean suitsDisk(Requirements wanted) {
    return !source.hasSimulatedDisk()
        || Math.abs(Math.log(wanted.fsyncMs() / source.fsyncMs())) <= Math.log(2)
        || (wanted.fsyncMs() > 0 && wanted.fsyncMs() == source.addedFsyncMs())
        || wanted
            .candidates()
            .text(FsyncDelay.KEY)
            .map(FsyncDelay::parse)
            .equals(Optional.of(source.fsyncDelay()));
  }

  /**
   * Whether the run's delays vary as the reader's do. A p99 follows the rare delays, so one that
   * was measured with other such delays decides nothing.
   */
  boolean hasTailsOf(Requirements wanted) {
    Candidates given = wanted.candidates();
    Optional<FsyncDelay> disk = given.text(FsyncDelay.KEY).map(FsyncDelay::parse);
    Optional<Delay> link =
        given.text(CellKeys.ROUND_TRIP).map(RoundTrip::eachWay).map(Delay::parse);
    return (disk.equals(Optional.of(source.fsyncDelay()))
            || (isConstant(source.fsyncDelay())
                && disk.stream().allMatch(MeasuredNetwork::isConstant)))
        && (link.equals(source.linkDelay())
            || link.stream().allMatch(Delay.Constant.class::isInstance));
  }

  private static boolean isConstant(FsyncDelay delay) {
    return delay.usual() instanceof Delay.Constant && delay.stall().meanNs() == 0;
  }

  /** The part of the round trip that the run simulated for all of its latencies. */
  private double addedMs() {
    return subject == Subject.RATES || subject == Subject.STALLS || subject == Subject.ROUND_TRIPS
        ? 0
        : source.linkDelay().map(oneWay -> oneWay.meanNs() * 2e-6).orElse(0.0);
  }

  /**
   * Names what the reader's own run simulated, such as {@code network and disk}. It may be empty.
   */
  String simulated() {
    if (source.isPublished()) {
      return "";
    }
    boolean hasLinks = addedMs() > 0 || subject == Subject.ROUND_TRIPS;
    if (source.hasSimulatedDisk()) {
      return hasLinks ? "network and disk" : "disk";
    }
    return hasLinks ? "network" : "";
  }

  /**
   * Whether the reader's hardware is roughly as fast as the run's or faster, so that a limit met in
   * the run is also met on the reader's hardware.
   */
  boolean canAdmit(Requirements wanted, boolean syncs) {
    return compare(
        wanted,
        syncs,
        roundTripMs,
        source.fsyncMs(),
        (measured, given) -> given <= measured * TOLERANCE);
  }

  /**
   * Whether the reader's hardware is roughly as fast as the run's or slower, so that a limit missed
   * in the run is also missed on the reader's hardware.
   */
  boolean canReject(Requirements wanted, boolean syncs) {
    return compare(
        wanted,
        syncs,
        asAsked(roundTripMs, addedMs()),
        asAsked(source.fsyncMs(), source.addedFsyncMs()),
        (measured, given) -> measured <= given * TOLERANCE);
  }

  /** A simulated time counts as the one asked for, unless the machine added much to it. */
  private static double asAsked(double measuredMs, double addedMs) {
    return addedMs > 0 && areSimilar(measuredMs, addedMs) ? addedMs : measuredMs;
  }

  private boolean compare(
      Requirements wanted,
      boolean syncs,
      double tripMs,
      double fsyncMs,
      BiPredicate<Double, Double> holds) {
    return (wanted.roundTripMs() == 0
            ? distance(wanted) == 0
            : holds.test(tripMs, wanted.roundTripMs()))
        && (!syncs || wanted.fsyncMs() == 0 || holds.test(fsyncMs, wanted.fsyncMs()));
  }

  String words() {
    return isLoopback()
        ? ""
        : ConditionsText.join(
            subject == Subject.ZONES && !source.isOnHosts() ? "simulated zones" : "",
            (subject != Subject.ZONES && addedMs() > 0 ? "simulated round trip " : "round trip ")
                + Words.ms(Words.rough(roundTripMs)));
  }
}
