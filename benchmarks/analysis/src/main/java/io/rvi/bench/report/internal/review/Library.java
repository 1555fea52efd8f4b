package io.rvi.bench.report.internal.review;

import io.rvi.bench.report.internal.document.Sentence;
import io.rvi.bench.result.CitedFigure;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/** The sources of a review, and what all its setups share. */
final class Library {
  /** The round trip of distant sites if no source measured one. */
  private static final double DISTANT_DEFAULT_MS = 20;

  final List<Source> sources;
  final List<Network> networks;
  final Shortlist shortlist;
  final Estimates estimates;

  /** By result id. Only a page needs the texts, so they are made on demand. */
  private final SortedMap<String, Supplier<String>> citations = new TreeMap<>();

  /** Sources of equal rank keep their order, which should be the newest first. */
  Library(List<Source> given) {
    sources = given.stream().sorted(Comparator.comparingInt(Source::rank)).toList();
    networks = sources.stream().flatMap(source -> Network.of(source).stream()).toList();
    shortlist = new Shortlist(sources);
    estimates = new Estimates(sources, networks);
  }

  /** The longest round trip that the preferred source of distant sites measured. */
  double distantMs() {
    return networks.stream()
        .filter(one -> one.kind() != Network.Kind.ZONES && one.roundTripMs() >= Scenario.DISTANT_MS)
        .min(
            Comparator.comparingInt((Network one) -> sources.indexOf(one.source()))
                .thenComparingDouble(one -> -one.roundTripMs()))
        .map(Network::nominalMs)
        .orElse(DISTANT_DEFAULT_MS);
  }

  /** The experiment to run for a subject, on which all sources agree. */
  String experiment(Subject subject) {
    return sources.get(0).experiment(subject);
  }

  /** A text that copies a reading's citation when it is clicked. */
  Sentence cite(Reading reading, String text) {
    return cite(reading.source(), reading.figure(), text);
  }

  /** The same for any figure of a source. */
  Sentence cite(Source source, CitedFigure figure, String text) {
    note(source, figure);
    return new Sentence().cite(text, source.id(figure));
  }

  /** Notes that a reading is shown, so that the page has its citation. */
  void note(Reading reading) {
    note(reading.source(), reading.figure());
  }

  private void note(Source source, CitedFigure figure) {
    citations.putIfAbsent(source.id(figure).toString(), () -> source.citation(figure));
  }

  /** Those of all readings shown so far. */
  SortedMap<String, String> citations() {
    SortedMap<String, String> texts = new TreeMap<>();
    citations.forEach((id, text) -> texts.put(id, text.get()));
    return texts;
  }
}
