package io.rvi.bench.report.internal.review;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * One measure of several designs, taken from as few bundles as possible.
 *
 * @param byDesign the readings of the preferred bundle come first
 */
record Readings(Map<Candidate, Reading> byDesign) {
  private record Offer(Source source, Map<Candidate, Reading> found) {
    List<Candidate> solid() {
      return found.entrySet().stream()
          .filter(one -> !one.getValue().isThin())
          .map(Map.Entry::getKey)
          .toList();
    }

    long backends() {
      return solid().stream().map(one -> one.cell().backend()).distinct().count();
    }
  }

  /**
   * Among sources of one rank, it prefers the one that measured the most backends side by side.
   *
   * @param sources newest first, which decides ties
   */
  static Readings best(
      List<Source> sources,
      List<Candidate> designs,
      BiFunction<Source, Candidate, Optional<Reading>> read) {
    List<Offer> offers =
        sources.stream()
            .map(
                source -> {
                  Map<Candidate, Reading> found = new LinkedHashMap<>();
                  designs.forEach(
                      one -> read.apply(source, one).ifPresent(seen -> found.put(one, seen)));
                  return new Offer(source, found);
                })
            .sorted(
                Comparator.comparingInt((Offer offer) -> offer.source().rank())
                    .thenComparingLong(offer -> -offer.backends())
                    .thenComparingInt(offer -> -offer.solid().size()))
            .toList();
    Map<Candidate, Reading> best = new LinkedHashMap<>();
    for (Offer offer : offers) {
      offer.found().entrySet().stream()
          .filter(one -> !one.getValue().isThin())
          .forEach(one -> best.putIfAbsent(one.getKey(), one.getValue()));
    }
    offers.forEach(offer -> offer.found().forEach(best::putIfAbsent));
    return new Readings(best);
  }

  Optional<Reading> of(Candidate design) {
    return Optional.ofNullable(byDesign.get(design));
  }

  /** The preferred bundle. */
  Optional<Source> source() {
    return byDesign.values().stream().map(Reading::source).findFirst();
  }

  /** Those of one bundle, which are the only ones that may be ranked. */
  Map<Candidate, Reading> from(Source source) {
    Map<Candidate, Reading> own = new LinkedHashMap<>(byDesign);
    own.values().removeIf(one -> !one.source().equals(source));
    return own;
  }
}
