package io.rvi.bench.report.internal.review;

import io.rvi.bench.analysis.internal.model.Design;
import io.rvi.bench.analysis.internal.model.Downtime;
import io.rvi.bench.analysis.internal.model.Estimate;
import io.rvi.bench.analysis.internal.model.LatencyModel;
import io.rvi.bench.analysis.internal.model.ModelError;
import io.rvi.bench.analysis.internal.model.Observation;
import io.rvi.bench.analysis.internal.model.Overhead;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.model.Protocol;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Asks the model. A page asks the same questions many times, so the answers are kept. */
final class Estimates {
  private final List<Source> fitted;
  private final List<Network> networks;
  private final Map<List<Object>, Optional<Estimate>> latencies = new HashMap<>();
  private final Map<List<Object>, List<ModelError>> errors = new HashMap<>();
  private final Map<Design, Double> downtimes = new HashMap<>();

  /**
   * A modelled latency.
   *
   * @param source the bundle that the model was fitted to
   * @param errors of the same model and backend, wherever latency was measured over delayed links
   * @param hasOtherDisk whether it is for another fsync time than the errors are
   */
  record Modelled(
      Source source,
      Estimate estimate,
      String setting,
      List<ModelError> errors,
      boolean hasOtherDisk) {
    double ms(Percentile percentile) {
      return percentile == Percentile.P50 ? estimate.p50Ms() : estimate.p99Ms();
    }

    String text(Percentile percentile) {
      return (estimate.atLeast() ? "≥ " : "") + Words.ms(Words.rough(ms(percentile)));
    }

    /** The largest error that any check found. */
    String error(Percentile percentile) {
      if (errors.isEmpty()) {
        return "error unknown";
      }
      double most =
          errors.stream()
              .mapToDouble(one -> percentile == Percentile.P50 ? one.ofP50() : one.ofP99())
              .map(Math::abs)
              .max()
              .orElseThrow();
      return "error up to "
          + (int) Math.ceil(100 * most)
          + "%"
          + (hasOtherDisk ? " on the measured disk" : "");
    }
  }

  /** The sources are in the order of preference. */
  Estimates(List<Source> sources, List<Network> networks) {
    this.fitted = sources.stream().filter(source -> source.model().isPresent()).toList();
    this.networks = networks;
  }

  boolean isAvailable() {
    return !fitted.isEmpty();
  }

  /**
   * From the first bundle that measured the design's overhead.
   *
   * @param fsyncMs 0 for that bundle's own
   */
  Optional<Modelled> latency(
      Candidate design, Scenario scenario, double roundTripMs, double fsyncMs) {
    for (Source source : fitted) {
      LatencyModel model = source.model().orElseThrow();
      Optional<Overhead> overhead =
          model
              .overhead(design.design())
              .filter(one -> one.cell().recordBytes() == design.cell().recordBytes());
      if (overhead.isPresent()) {
        double trip = Math.max(roundTripMs, model.measuredRoundTripMs());
        double fsync = fsyncMs > 0 && design.syncs() ? fsyncMs : model.measuredFsyncMs();
        String setting =
            (Words.plain(model.ratePerSecond()) + " appends/s, one partition, round trip ")
                + Words.ms(Words.rough(trip))
                + (fsyncMs > 0 ? ", fsync " + Words.ms(fsyncMs) : "");
        boolean hasOtherDisk = !Network.isNear(model.measuredFsyncMs(), fsync);
        return latencies
            .computeIfAbsent(
                List.of(source, overhead.get(), trip, fsync),
                absent -> model.latency(design.design(), trip, fsync))
            .map(
                one ->
                    new Modelled(
                        source, one, setting, errors(source, design, scenario), hasOtherDisk));
      }
    }
    return Optional.empty();
  }

  /** Zones are checked against zones, whose many partitions the model leaves out. */
  private List<ModelError> errors(Source source, Candidate design, Scenario scenario) {
    boolean isZoned = scenario == Scenario.THREE_ZONES;
    return errors
        .computeIfAbsent(
            List.of(source, isZoned),
            absent -> source.model().orElseThrow().errors(observations(isZoned)))
        .stream()
        .filter(one -> one.measured().cell().backend().equals(design.cell().backend()))
        .toList();
  }

  private List<Observation> observations(boolean isZoned) {
    List<Observation> all = new ArrayList<>();
    for (Network network : networks) {
      if (network.addedMs() > 0 && isZoned == (network.kind() == Network.Kind.ZONES)) {
        network.source().cells().forEach(cell -> observation(network, cell).ifPresent(all::add));
      }
    }
    return all;
  }

  private static Optional<Observation> observation(Network network, Cell cell) {
    Candidate design = new Candidate(cell, "");
    Optional<Reading> p50 = network.read(design, Percentile.P50);
    Optional<Reading> p99 = network.read(design, Percentile.P99);
    Optional<String> rate = network.source().data().conditions().value("ratePerSecond");
    if (p50.isEmpty()
        || p99.filter(Reading::hasValue).isEmpty()
        || rate.isEmpty()
        || !p50.get().doubts().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new Observation(
            cell,
            Double.parseDouble(rate.get()),
            network.nominalMs(),
            p50.get().value(),
            p99.get().value()));
  }

  /** Minutes a year without writes; empty for a backend that declares no protocol. */
  Optional<Double> downtime(Candidate design) {
    Cell cell = design.cell();
    Protocol protocol = design.usesInSyncSet() ? Protocol.IN_SYNC_SET : Protocol.MAJORITY;
    return Optional.of(design.design())
        .filter(unused -> cell.declaresProtocol() && cell.minInSync() <= cell.replicas())
        .map(
            key ->
                downtimes.computeIfAbsent(
                    key,
                    absent ->
                        Downtime.of(
                                protocol,
                                cell.replicas(),
                                cell.minInSync(),
                                false,
                                Downtime.Assumptions.DEFAULTS)
                            .minutesPerYear()));
  }
}
