package io.rvi.bench.review;

import io.rvi.bench.analysis.Figures;
import io.rvi.bench.model.Sizing;
import io.rvi.bench.render.Sentence;
import io.rvi.bench.report.ConditionsText;
import io.rvi.bench.report.Subject;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the measured times that a review may quote for a cluster. They come from the nearest
 * cluster size that was measured with the same flush class, on a system that resembles the
 * reader's.
 *
 * <p>A latency is quoted only if it is {@linkplain Source#isQuotable undisturbed}, and only from a
 * run that meets these conditions:
 *
 * <ul>
 *   <li>The run used the recommended flush class. Its median latency is not below the shortest
 *       write time that is physically possible on the reader's hardware.
 *   <li>The run's round trip is within 1 ms or a factor of 1.25 of the reader's. If writes wait for
 *       an fsync, the same applies to the fsync time. A run on a simulated disk counts only if the
 *       reader gives an fsync time, and only if that value is within a factor of two of the disk's
 *       median.
 *   <li>If the reader has several zones, the run did not use plain loopback.
 *   <li>The run's replica count is within two of the recommended one.
 *   <li>The reader's rate and record size are at most 1.25 times those of the run. If the reader's
 *       rate is too high for the run's {@code ratePerSecond}, the run's {@code highRatePerSecond}
 *       is used.
 * </ul>
 *
 * <p>Among such runs, those with a round trip below 5 ms come first if the reader gave none. Next,
 * the reader's own sound runs are preferred, and then the reader's other simulations. Among the
 * best of these, a run that measured both protocols wins, because only its times can be compared.
 * After that, Kafka is preferred to rvi's ISR, then a usual client to one with a single request in
 * flight, and then a p99 to a median. Ties go to a typical network, then to the rate that is
 * nearest to the reader's, which may be a step of a sweep, and then to the nearest replica count.
 *
 * <p>A stall may be quoted from a run on any network, unless the reader's round trip and fsync time
 * add up to more than 5 ms. In that case, the run's hardware must resemble the reader's.
 */
record Nearest(Library library, Sizing sizing, Requirements wanted) {
  private static final int REPLICAS_APART_MAX = 2;

  /** A p99 or median latency, and the network over which it was measured. */
  record Latency(MeasuredNetwork network, MeasuredFigure time) {
    boolean isMedian() {
      return time.figure().id().metric().equals(network.prefix() + "p50");
    }

    Optional<MeasuredFigure> median() {
      return time.sibling(network.prefix() + "p50").filter(MeasuredFigure::hasValue);
    }

    Optional<MeasuredFigure> p99() {
      return isMedian() ? Optional.empty() : Optional.of(time);
    }

    boolean isComparableWith(Latency other) {
      return network.equals(other.network) && isMedian() == other.isMedian();
    }
  }

  /** Returns the search for the other protocol's cluster that meets the same requirements. */
  private Optional<Nearest> rival() {
    Family other = Family.of(sizing) == Family.RAFT ? Family.ISR : Family.RAFT;
    return wanted
        .candidates()
        .chosen(other, wanted.survival())
        .map(one -> new Nearest(library, one, wanted));
  }

  Optional<Latency> latency() {
    boolean isRaft = Family.of(sizing) == Family.RAFT;
    List<Latency> own = candidates();
    List<Latency> others = rival().map(Nearest::candidates).orElse(List.of());
    // Both protocols go through the ISR candidates in order, so that they choose the same run.
    for (Latency isr : isRaft ? others : own) {
      for (Latency raft : isRaft ? own : others) {
        if (raft.isComparableWith(isr)) {
          return Optional.of(isRaft ? raft : isr);
        }
      }
    }
    return own.stream().findFirst();
  }

  boolean hasLatencyOfProduct() {
    return candidates().stream().anyMatch(one -> Family.of(sizing).isProduct(one.time.cell()));
  }

  boolean hasStallOfProduct() {
    return stall(one -> one.isQuotable() && Family.of(sizing).isProduct(one.cell())).isPresent();
  }

  /** Returns the latencies from the runs that are most like the reader's system, best first. */
  private List<Latency> candidates() {
    Requirements system = wanted.forWrites(sizing);
    return library.latencies.computeIfAbsent(
        List.of(
            sizing,
            system.roundTripMs(),
            wanted.fsyncMs(),
            wanted.survival().zones(),
            wanted.load(),
            wanted.candidates()),
        absent -> candidates(system));
  }

  private List<Latency> candidates(Requirements system) {
    Load load = wanted.load();
    Comparator<Latency> byRelevance =
        Comparator.comparing(
                (Latency one) ->
                    system.roundTripMs() == 0
                        && one.network.roundTripMs() >= MeasuredNetwork.DISTANT_MS)
            .thenComparing(one -> !one.time.source().decides())
            .thenComparing(
                one -> !one.time.source().decides() && one.network.simulated().isEmpty());
    Comparator<Latency> byPreference =
        byRelevance
            .thenComparing(one -> !Family.of(sizing).isProduct(one.time.cell()))
            .thenComparing(one -> one.time.hasOneRequestInFlight())
            .thenComparing(Latency::isMedian)
            .thenComparingDouble(one -> system.roundTripMs() > 0 ? 0 : one.network.distance(system))
            .thenComparingInt(one -> one.time.source().rank())
            .thenComparingDouble(one -> load.isGiven() ? one.network.rate() : 0)
            .thenComparing(Latency::time, byDesign());
    boolean hasProductMissed =
        missedRate().filter(one -> Family.of(sizing).isProduct(one.count().cell())).isPresent();
    List<Latency> all =
        Stream.concat(library.nearest(system).stream(), sweeps())
            .filter(this::isSimilar)
            .flatMap(network -> network.atRatesFor(load))
            .flatMap(this::ofNearestCell)
            .filter(one -> one.time.isQuotable())
            .filter(one -> !hasProductMissed || Family.of(sizing).isProduct(one.time.cell()))
            .sorted(byPreference)
            .toList();
    return all.stream().takeWhile(one -> byRelevance.compare(one, all.get(0)) == 0).toList();
  }

  /**
   * Returns the p99 and the median of the cell that is most like the recommended cluster. If they
   * are disturbed, no other cell of the run stands in, because that would pick the lucky ones.
   */
  private Stream<Latency> ofNearestCell(MeasuredNetwork network) {
    List<Latency> all =
        Stream.of("p99", "p50")
            .flatMap(percentile -> ofDesign(network.sustained(percentile)))
            .filter(one -> replicasApart(one) <= REPLICAS_APART_MAX)
            .filter(one -> wanted.load().isCoveredBy(network.loadOf(one)))
            .map(one -> new Latency(network, one))
            .filter(
                one ->
                    Figures.value(one.median().orElse(one.time).figure()) >= wanted.writeMs(sizing))
            .sorted(Comparator.comparing(Latency::time, byDesign()))
            .toList();
    return all.stream().filter(one -> one.time.cell().equals(all.get(0).time.cell()));
  }

  private int replicasApart(MeasuredFigure reading) {
    return Math.abs(reading.cell().replicas() - sizing.replicas());
  }

  private Stream<MeasuredNetwork> sweeps() {
    return library.sweeps.stream().filter(one -> wanted.load().isGiven() && one.suitsDisk(wanted));
  }

  private boolean isSimilar(MeasuredNetwork network) {
    return network.resembles(wanted.forWrites(sizing), sizing.fsync())
        && !(wanted.isZoned() && network.isLoopback());
  }

  /** Finds a sweep in which the design completed no rate as high as the reader's. */
  private Optional<SweepLimit> missedRate() {
    return sweeps()
        .filter(this::isSimilar)
        .flatMap(
            step -> ofDesign(step.read("missed")).flatMap(one -> SweepLimit.of(step, one).stream()))
        .filter(
            one -> one.completed() * MeasuredNetwork.TOLERANCE < wanted.load().recordsPerSecond())
        .min(
            Comparator.<SweepLimit>comparingInt(one -> one.count().source().rank())
                .thenComparing(SweepLimit::count, byDesign()));
  }

  /** Returns a sentence that gives the latency and its conditions, or that says there is none. */
  Sentence sentence() {
    String load = wanted.load().isGiven() ? " at this load" : "";
    return latency()
        .map(this::describe)
        .or(() -> missedRate().filter(this::hadNoLargerRecords).map(one -> one.sentence(sizing)))
        .or(this::doubtfulSimulation)
        .orElseGet(
            () -> Sentence.of("There is no latency figure for a similar system" + load + "."));
  }

  /** Names the reader's simulation of this system, none of whose latencies may be quoted. */
  private Optional<Sentence> doubtfulSimulation() {
    return library.nearest(wanted.forWrites(sizing)).stream()
        .filter(network -> !network.simulated().isEmpty() && isSimilar(network))
        .filter(network -> ofNearestCell(network).findAny().isPresent())
        .findFirst()
        .map(
            network ->
                Sentence.of(
                    ("The run " + network.source().key() + " simulated this " + network.simulated())
                        + ", but has no reliable latency for this design."));
  }

  /** A rate that was missed with larger records may be within reach with the reader's. */
  private boolean hadNoLargerRecords(SweepLimit missed) {
    return missed.count().cell().recordBytes()
        <= wanted.load().recordBytes() * MeasuredNetwork.TOLERANCE;
  }

  /** Returns the design's median over a network, for the size that is nearest to the usual one. */
  Optional<MeasuredFigure> median(MeasuredNetwork network) {
    return ofDesign(network.read("p50"))
        .min(
            Comparator.comparing((MeasuredFigure one) -> !Family.of(sizing).isProduct(one.cell()))
                .thenComparingInt(one -> Library.oddity(one.cell())))
        .filter(MeasuredFigure::isQuotable);
  }

  /** Whether ISR's stall comes from another run than Raft's, which the review quotes first. */
  boolean isStallApart() {
    Optional<Source> own = stall().map(MeasuredFigure::source);
    return Family.of(sizing) == Family.ISR
        && rival()
            .flatMap(Nearest::stall)
            .filter(raft -> !own.equals(Optional.of(raft.source())))
            .isPresent();
  }

  /**
   * Returns the measured stall after a leader crash, or after a zone loss if the cluster must
   * survive one. Stalls depend mostly on the failure detection time, so any run is similar enough
   * unless the reader's writes are slow.
   */
  Optional<MeasuredFigure> stall() {
    return stall(MeasuredFigure::isQuotable);
  }

  /** Like {@link #stall()}, but settles for a disturbed stall, which must then not be quoted. */
  Optional<MeasuredFigure> anyStall() {
    return stall().or(() -> stall(any -> true));
  }

  private Optional<MeasuredFigure> stall(Predicate<MeasuredFigure> isWanted) {
    return library.sources.stream()
        .filter(
            source ->
                wanted.remoteWriteMs(sizing) <= MeasuredNetwork.DISTANT_MS
                    || (wanted.roundTripMs() > 0
                        && MeasuredNetwork.ofCrashes(source)
                            .resembles(wanted.forFailovers(sizing), sizing.fsync())))
        .map(
            source ->
                wanted.survival().losesZone()
                    ? source.read(Subject.ZONES, "zone-loss.worst").stream()
                        .filter(MeasuredFigure::lostWholeZone)
                        .toList()
                    : source.read(Subject.STALLS, "leader-kill.max"))
        .flatMap(stalls -> ofDesign(stalls).filter(isWanted).min(byDesign()).stream())
        .findFirst();
  }

  private Stream<MeasuredFigure> ofDesign(List<MeasuredFigure> readings) {
    return readings.stream()
        .filter(MeasuredFigure::hasValue)
        .filter(one -> Family.of(sizing).includes(one.cell()))
        .filter(one -> wanted.candidates().includes(one.cell()))
        .filter(one -> Family.syncs(one.cell()) == sizing.fsync());
  }

  /**
   * Orders readings by backend first and by size second, because Kafka differs more from rvi's ISR
   * than one cluster size does from another.
   */
  private Comparator<MeasuredFigure> byDesign() {
    return Comparator.comparing((MeasuredFigure one) -> !Family.of(sizing).isProduct(one.cell()))
        .thenComparingInt(this::replicasApart)
        .thenComparing(one -> !Family.hasSize(one.cell(), sizing));
  }

  private Sentence describe(Latency latency) {
    MeasuredFigure time = latency.time;
    Optional<Latency> other = rival().flatMap(Nearest::latency);
    boolean isPaired = other.filter(latency::isComparableWith).isPresent();
    // The review quotes Raft first, so ISR's sentence says what holds for both.
    boolean isSecond = Family.of(sizing) == Family.ISR && other.isPresent();
    boolean isBeside = isPaired && isSecond;
    String where =
        ConditionsText.join(
            latency.network.words(),
            time.source().machines(),
            sizing.fsync() ? time.source().disk() : "");
    String percentile = latency.isMedian() ? "The median latency" : "The p99";
    Sentence text =
        time.atRate()
            .between(percentile + " of " + Words.design(time) + " was ", " (")
            .say(
                ConditionsText.join(
                    Words.size(time.cell(), sizing),
                    Words.inFlight(time),
                    isBeside ? "same run" : where))
            .say(isSecond && !isPaired ? "), which is not comparable with Raft's." : ").");
    if (latency.isMedian() && (isBeside || !isPaired)) {
      text.say(" That run has no reliable p99 to compare.");
    }
    withOneRequest(latency)
        .ifPresent(
            one ->
                text.append(
                    one.cite()
                        .between(
                            " In another run, max.in.flight.requests.per.connection=1 gave ",
                            ".")));
    return text;
  }

  /** Finds Kafka's latency over the same long link, but without a queue of requests. */
  private Optional<MeasuredFigure> withOneRequest(Latency latency) {
    MeasuredFigure time = latency.time;
    boolean isQueued =
        Family.ISR.isProduct(time.cell())
            && latency.network.roundTripMs() >= MeasuredNetwork.DISTANT_MS
            && !time.hasOneRequestInFlight();
    return !isQueued
        ? Optional.empty()
        : library
            .ofKafkaAlone(time)
            .filter(MeasuredFigure::hasOneRequestInFlight)
            .filter(MeasuredFigure::isQuotable)
            .filter(one -> Figures.value(one.figure()) >= wanted.writeMs(sizing));
  }

  /** Returns the lowest of the latencies that {@link #sentence} quotes. */
  Optional<Double> leastQuotedMs() {
    return latency().stream()
        .flatMap(one -> Stream.concat(Stream.of(one.time), withOneRequest(one).stream()))
        .map(one -> Figures.value(one.figure()))
        .min(Comparator.naturalOrder());
  }
}
