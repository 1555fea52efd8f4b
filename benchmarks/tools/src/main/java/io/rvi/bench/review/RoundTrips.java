package io.rvi.bench.review;

import io.rvi.bench.analysis.Figures;
import io.rvi.bench.model.Sizing;
import io.rvi.bench.render.Sentence;
import java.util.List;
import java.util.Locale;

/**
 * Says how many round trips a write took between distant sites. Unlike a time, that number carries
 * over to distances that no run measured.
 */
record RoundTrips(Library library, List<Sizing> designs, Requirements wanted) {
  /** Returns an empty sentence unless the reader's sites are distant, and equally so. */
  Sentence sentence() {
    if (wanted.roundTripMs() < MeasuredNetwork.DISTANT_MS
        || designs.stream()
            .anyMatch(
                one ->
                    one.replicas() == 1
                        || wanted.reachesFarSite(one)
                        || wanted.canSkipRoundTrip(one))) {
      return new Sentence();
    }
    return library.nearest(wanted).stream()
        .filter(
            network ->
                network.roundTripMs() >= MeasuredNetwork.DISTANT_MS && compares(medians(network)))
        .findFirst()
        .map(this::describe)
        .orElseGet(Sentence::new);
  }

  private List<MeasuredFigure> medians(MeasuredNetwork network) {
    return designs.stream()
        .flatMap(one -> new Nearest(library, one, wanted).median(network).stream())
        .toList();
  }

  /** Whether both designs were measured, with equally many replicas. */
  private static boolean compares(List<MeasuredFigure> medians) {
    return medians.size() == 2
        && medians.get(0).cell().replicas() == medians.get(1).cell().replicas();
  }

  private Sentence describe(MeasuredNetwork network) {
    List<MeasuredFigure> medians = medians(network);
    boolean queues =
        medians.stream()
            .anyMatch(one -> Family.ISR.isProduct(one.cell()) && !one.hasOneRequestInFlight());
    return Sentence.list(medians.stream().map(one -> count(one, network)).toList())
        .between(
            ("With sites " + Words.ms(Words.rough(network.roundTripMs())) + " apart, ")
                + (Figures.count(medians.get(0).cell().replicas(), "replica", "replicas") + " and ")
                + (medians.get(0).load() + ", the median write took "),
            queues ? ", whose broker queues requests by default." : ".");
  }

  private static Sentence count(MeasuredFigure median, MeasuredNetwork network) {
    double trips = Figures.value(median.figure()) / network.roundTripMs();
    return median
        .cite(String.format(Locale.ROOT, "%.1f round trips", trips))
        .say(" for " + Words.design(median));
  }
}
