package io.rvi.bench.internal.tools.review;

import io.rvi.bench.internal.analysis.Subject;
import io.rvi.bench.internal.documents.ConditionsText;
import io.rvi.bench.internal.documents.render.Sentence;
import io.rvi.bench.internal.figures.description.Figures;
import io.rvi.bench.model.internal.Sizing;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the measured times that a review may quote for a cluster. They come from the nearest
 * cluster size that was measured with the same flush class, on a system that resembles the
 * reader's.
 *
 * <p>A p99 is quoted only from a run that meets these conditions:
 *
 * <ul>
 *   <li>The run used the recommended flush class. Its median latency is not below the shortest
 *       write time that is physically possible on the reader's hardware.
 *   <li>The run's round trip is within 1 ms or a factor of 1.25 of the reader's. If writes wait for
 *       an fsync, the same applies to the fsync time. A run on a simulated disk counts only if the
 *       reader gives {@code --fsync}, and only if that value is within a factor of two of the
 *       disk's median.
 *   <li>If the reader has several zones, the run did not use plain loopback.
 *   <li>The reader's rate and record size are at most 1.25 times those of the run. If the reader's
 *       rate is too high for the run's {@code ratePerSecond}, the run's {@code highRatePerSecond}
 *       is used.
 * </ul>
 *
 * <p>Among such runs, those on a typical network come first if the reader gave no round trip. Next,
 * the reader's own VALID runs are preferred, and then the rate that is nearest to the reader's,
 * which may be a step of a sweep. Among the best of these, a run that measured both protocols wins,
 * because only its times can be compared. After that, Kafka is preferred to rvi's ISR, and then the
 * nearest replica count wins.
 *
 * <p>A stall may be quoted from a run on any network, unless the reader's round trip and fsync time
 * add up to more than 5 ms. In that case, the run's hardware must resemble the reader's.
 */
record Nearest(Library library, Sizing sizing, Requirements wanted) {
  /** A p99 latency and the network over which it was measured. */
  record Latency(Network network, Reading p99) {
    Optional<Reading> median() {
      return p99.sibling(network.prefix() + "p50").filter(Reading::hasValue);
    }
  }

  /** Returns the search for the other protocol's cluster that meets the same requirements. */
  private Nearest rival() {
    Family other = Family.of(sizing) == Family.RAFT ? Family.ISR : Family.RAFT;
    return new Nearest(
        library, Sizing.smallest(other.protocol, wanted.survival()).orElseThrow(), wanted);
  }

  Optional<Latency> latency() {
    boolean isRaft = Family.of(sizing) == Family.RAFT;
    List<Latency> own = candidates();
    List<Latency> others = rival().candidates();
    // Both protocols go through the ISR candidates in order, so that they choose the same run.
    for (Latency isr : isRaft ? others : own) {
      for (Latency raft : isRaft ? own : others) {
        if (raft.network.equals(isr.network)) {
          return Optional.of(isRaft ? raft : isr);
        }
      }
    }
    return own.stream().findFirst();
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
            wanted.load()),
        absent -> candidates(system));
  }

  private List<Latency> candidates(Requirements system) {
    Load load = wanted.load();
    // If the reader gave no round trip, any network may be quoted, but typical ones are preferred.
    Comparator<Latency> bySystem =
        Comparator.<Latency>comparingDouble(
                one -> system.roundTripMs() > 0 ? 0 : one.network.distance(system))
            .thenComparingInt(one -> one.p99.source().rank())
            .thenComparingDouble(one -> load.isGiven() ? one.network.rate() : 0);
    boolean hasProductMissed =
        missedRate().filter(one -> Family.of(sizing).isProduct(one.count().cell())).isPresent();
    List<Latency> all =
        Stream.concat(library.nearest(system).stream(), sweeps())
            .filter(this::isSimilar)
            .flatMap(network -> network.atRatesFor(load))
            .flatMap(network -> ofDesign(network.p99s()).map(p99 -> new Latency(network, p99)))
            .filter(one -> load.isCoveredBy(one.network.loadOf(one.p99)))
            .filter(one -> !hasProductMissed || Family.of(sizing).isProduct(one.p99.cell()))
            .filter(
                one ->
                    Figures.value(one.median().orElse(one.p99).figure()) >= wanted.writeMs(sizing))
            .sorted(bySystem.thenComparing(Latency::p99, byDesign()))
            .toList();
    return all.stream().takeWhile(one -> bySystem.compare(one, all.get(0)) == 0).toList();
  }

  private Stream<Network> sweeps() {
    return library.sweeps.stream().filter(one -> wanted.load().isGiven() && one.suitsDisk(wanted));
  }

  private boolean isSimilar(Network network) {
    return network.resembles(wanted.forWrites(sizing), sizing.fsync())
        && !(wanted.isZoned() && network.isLoopback());
  }

  /** Finds a sweep in which the design completed no rate as high as the reader's. */
  private Optional<SweepLimit> missedRate() {
    return sweeps()
        .filter(this::isSimilar)
        .flatMap(
            step -> ofDesign(step.read("missed")).flatMap(one -> SweepLimit.of(step, one).stream()))
        .filter(one -> one.completed() * Network.TOLERANCE < wanted.load().recordsPerSecond())
        .min(
            Comparator.<SweepLimit>comparingInt(one -> one.count().source().rank())
                .thenComparing(SweepLimit::count, byDesign()));
  }

  /** Returns a sentence that gives the p99 and its conditions, or that says why there is none. */
  Sentence p99() {
    String load = wanted.load().isGiven() ? " at this load" : "";
    return latency()
        .map(this::describe)
        .or(() -> missedRate().map(one -> one.sentence(sizing)))
        .orElseGet(() -> Sentence.of("No run measured its p99 on a similar system" + load + "."));
  }

  /** Returns the design's median over a network, for the size that is nearest to the usual one. */
  Optional<Reading> median(Network network) {
    return ofDesign(network.read("p50"))
        .min(
            Comparator.comparing((Reading one) -> !Family.of(sizing).isProduct(one.cell()))
                .thenComparingInt(one -> Library.oddity(one.cell())));
  }

  /** Whether ISR's stall comes from another run than Raft's, which the review quotes first. */
  boolean isStallApart() {
    Optional<Source> own = stall().map(Reading::source);
    return Family.of(sizing) == Family.ISR
        && rival().stall().filter(raft -> !own.equals(Optional.of(raft.source()))).isPresent();
  }

  /**
   * Returns the measured stall after a leader crash, or after a zone loss if the cluster must
   * survive one. Stalls depend mostly on the failure detection time, so any run is similar enough
   * unless the reader's writes are slow.
   */
  Optional<Reading> stall() {
    return library.sources.stream()
        .filter(
            source ->
                wanted.remoteWriteMs(sizing) <= Network.DISTANT_MS
                    || (wanted.roundTripMs() > 0
                        && Network.ofCrashes(source)
                            .resembles(wanted.forFailovers(sizing), sizing.fsync())))
        .map(
            source ->
                wanted.survival().losesZone()
                    ? source.read(Subject.ZONES, "zone-loss.worst").stream()
                        .filter(Reading::lostWholeZone)
                        .toList()
                    : source.read(Subject.STALLS, "leader-kill.max"))
        .flatMap(stalls -> ofDesign(stalls).min(byDesign()).stream())
        .findFirst();
  }

  private Stream<Reading> ofDesign(List<Reading> readings) {
    return readings.stream()
        .filter(Reading::hasValue)
        .filter(one -> Family.of(sizing).includes(one.cell()))
        .filter(one -> Family.syncs(one.cell()) == sizing.fsync());
  }

  /**
   * Orders readings by backend first and by size second, because Kafka differs more from rvi's ISR
   * than one cluster size does from another.
   */
  private Comparator<Reading> byDesign() {
    return Comparator.comparing((Reading one) -> !Family.of(sizing).isProduct(one.cell()))
        .thenComparingInt(one -> Math.abs(one.cell().replicas() - sizing.replicas()))
        .thenComparing(one -> !Family.hasSize(one.cell(), sizing));
  }

  private Sentence describe(Latency latency) {
    Reading p99 = latency.p99;
    Optional<Latency> raft = Family.of(sizing) == Family.ISR ? rival().latency() : Optional.empty();
    boolean isBeside = raft.filter(one -> one.network.equals(latency.network)).isPresent();
    String where =
        ConditionsText.join(
            latency.network.words(),
            p99.source().machines(),
            sizing.fsync() ? p99.source().disk() : "");
    Sentence text =
        p99.atRate()
            .between("The p99 of " + Words.design(p99) + " was ", " (")
            .say(
                ConditionsText.join(
                    Words.size(p99.cell(), sizing),
                    Words.inFlight(p99),
                    isBeside ? "same run" : where))
            .say(raft.isEmpty() || isBeside ? ")." : "), which is not comparable with Raft's.");
    if (Family.ISR.isProduct(p99.cell())
        && latency.network.roundTripMs() >= Network.DISTANT_MS
        && !p99.hasOneRequestInFlight()) {
      library
          .ofKafkaAlone(p99)
          .filter(Reading::hasOneRequestInFlight)
          .filter(one -> Figures.value(one.figure()) >= wanted.writeMs(sizing))
          .ifPresent(
              one ->
                  text.append(
                      one.flagged()
                          .between(
                              " In another run, max.in.flight.requests.per.connection=1 gave ",
                              ".")));
    }
    return text;
  }
}
