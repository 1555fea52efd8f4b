package io.rvi.bench.report.internal.review;

import io.rvi.bench.experiment.DurabilityEvent;
import io.rvi.bench.report.internal.review.Estimates.Modelled;
import io.rvi.bench.report.internal.review.Stalls.Lost;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** The designs of one setup, and the figures that the sources have for them. */
final class Evidence {
  final Library library;
  final Setup setup;
  final Stalls stalls;
  final List<Candidate> designs;
  final Readings crashes;
  final Readings diskLosses;

  /** The longest stall in any loss of a zone; a lower bound if writes did not resume. */
  final Readings zoneLosses;

  /** The reader's, or else the measured one of distant sites; 0 for that of nearby nodes. */
  final double roundTripMs;

  private final List<Network> networks;
  private final Map<DurabilityEvent, Readings> powerLosses = new EnumMap<>(DurabilityEvent.class);
  private final Map<Lost, Readings> medianStalls = new EnumMap<>(Lost.class);
  private final Map<Percentile, Readings> latencies = new EnumMap<>(Percentile.class);

  Evidence(Library library, Setup setup) {
    this.library = library;
    this.setup = setup;

    roundTripMs =
        setup.roundTripMs() == 0 && setup.scenario() == Scenario.DISTANT_SITES
            ? library.distantMs()
            : setup.roundTripMs();
    stalls = new Stalls(setup.scenario(), roundTripMs);
    networks =
        library.networks.stream().filter(one -> one.fits(setup.scenario(), roundTripMs)).toList();
    designs =
        library.shortlist.of(
            setup.failures(),
            design ->
                networks.stream().anyMatch(one -> one.read(design, Percentile.P50).isPresent()));
    crashes = failures(Subject.FAILURE_COUNTS, "writes-resume.measured");
    diskLosses = failures(Subject.FAILURE_COUNTS, "permanent-loss.measured");
    zoneLosses = failures(Subject.ZONES, Stalls.ZONE_WORST);
  }

  private Readings best(BiFunction<Source, Candidate, Optional<Reading>> read) {
    return Readings.best(library.sources, designs, read);
  }

  private Readings failures(Subject subject, String metric) {
    return best((source, design) -> source.read(design::failsLike, subject, metric));
  }

  /** The records that the trials of an event lost. */
  Readings powerLosses(DurabilityEvent event) {
    return powerLosses.computeIfAbsent(
        event, absent -> losses(Subject.POWER_LOSSES, event.label() + ".lost"));
  }

  /** A run that lost nothing does not cancel one that lost records, whichever is preferred. */
  private Readings losses(Subject subject, String metric) {
    Map<Candidate, Reading> worst = new LinkedHashMap<>(failures(subject, metric).byDesign());
    worst.putAll(
        best((source, design) ->
                source.read(design::failsLike, subject, metric).filter(one -> one.count() > 0))
            .byDesign());
    return new Readings(worst);
  }

  Readings stalls(Lost lost) {
    return medianStalls.computeIfAbsent(
        lost, absent -> best((source, design) -> stalls.median(source, design, lost)));
  }

  /** Empty unless the losses of both a follower and the leader were measured. */
  Optional<Reading> longestStall(Candidate design) {
    List<Reading> medians =
        Stream.of(Lost.values()).flatMap(lost -> stalls(lost).of(design).stream()).toList();
    return medians.size() < Lost.values().length ? Optional.empty() : Stalls.longest(medians);
  }

  Readings latencies(Percentile percentile) {
    return latencies.computeIfAbsent(
        percentile,
        absent ->
            best(
                (source, design) ->
                    networks(source, design)
                        .flatMap(one -> one.read(design, percentile).stream())
                        .findFirst()));
  }

  /** The latencies under one experiment's second load. */
  Readings secondLatencies(Network.Kind kind, Percentile percentile) {
    return best(
        (source, design) ->
            networks(source, design)
                .filter(one -> one.kind() == kind)
                .flatMap(one -> one.second().read(design, percentile).stream())
                .findFirst());
  }

  /** A source's measurements that stand for the reader's network and disks. */
  private Stream<Network> networks(Source source, Candidate design) {
    boolean hasDisks =
        setup.fsyncMs() == 0
            || !design.syncs()
            || Network.isNear(source.fsyncMs(), setup.fsyncMs());
    return networks.stream().filter(one -> hasDisks && one.source().equals(source));
  }

  /**
   * The model stands in only where the reader's hardware differs from the measured one. A design
   * that is merely missing from a run gets no estimate, which would look comparable and is not.
   */
  Optional<Modelled> modelled(Candidate design) {
    boolean differs = roundTripMs > 0 || (setup.fsyncMs() > 0 && design.syncs());
    return differs && latencies(Percentile.P50).of(design).isEmpty()
        ? library.estimates.latency(design, setup.scenario(), shownTripMs(), setup.fsyncMs())
        : Optional.empty();
  }

  /** Whether all designs have the same number of replicas, so that their names leave it out. */
  boolean hasOneSize() {
    return designs.stream().map(one -> one.cell().replicas()).distinct().count() == 1;
  }

  /** The round trip that latencies stand for; 0 if there is none. */
  double shownTripMs() {
    return roundTripMs > 0
        ? roundTripMs
        : latencies(Percentile.P50).source().stream()
            .flatMap(source -> networks.stream().filter(one -> one.source().equals(source)))
            .findFirst()
            .or(() -> networks.stream().findFirst())
            .map(Network::nominalMs)
            .orElse(0.0);
  }

  /** Whether nothing was measured that a requirement could concern. */
  boolean isEmpty() {
    return times().findAny().isEmpty()
        && Stream.of(
                crashes,
                zoneLosses,
                powerLosses(DurabilityEvent.ACKER_WITH_LAGGARDS),
                powerLosses(DurabilityEvent.ALL))
            .allMatch(one -> one.byDesign().isEmpty());
  }

  /** The readings of times that the table shows. */
  Stream<Reading> times() {
    return Stream.concat(
            Stream.of(Percentile.values()).map(this::latencies),
            Stream.of(Lost.values()).map(this::stalls))
        .flatMap(one -> one.byDesign().values().stream());
  }
}
