package io.rvi.bench.review;

import io.rvi.bench.model.Sizing;
import io.rvi.bench.render.Block.Matrix;
import io.rvi.bench.render.Sentence;
import io.rvi.bench.review.Nearest.Latency;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Sets the sizes that the reader's file lists side by side. The counts are by theory, and all
 * latencies come from one run.
 */
record CandidateTable(Library library, Requirements wanted, List<Sizing> designs) {
  CandidateTable(Library library, Requirements wanted) {
    this(library, wanted, wanted.candidates().all(wanted.survival()));
  }

  /** Whether there are more designs than the recommendation shows. */
  boolean isNeeded() {
    return designs.size() > wanted.candidates().chosen(wanted.survival()).size();
  }

  /** Returns the latencies of exactly these sizes, from the run that has the first of them. */
  List<Latency> latencies() {
    List<Latency> all =
        designs.stream()
            .flatMap(
                one ->
                    new Nearest(library, one, wanted)
                            .latency()
                            .filter(found -> Family.hasSize(found.time().cell(), one))
                            .stream())
            .toList();
    return all.stream().filter(one -> one.network().equals(all.get(0).network())).toList();
  }

  Matrix table() {
    List<List<Sentence>> rows = new ArrayList<>();
    rows.add(
        row("Replica crashes survived", one -> Sentence.of("" + (one.replicas() - one.copies()))));
    rows.add(row("Disk losses survived", one -> Sentence.of("" + (one.copies() - 1))));
    rows.add(row("Survives as required", one -> Sentence.of(survives(one) ? "yes" : "no")));
    List<Latency> latencies = latencies();
    if (!latencies.isEmpty()) {
      String origin = origin(latencies.get(0).network());
      rows.add(row("Median" + origin, one -> time(latencies, one, Latency::median)));
      rows.add(row("p99" + origin, one -> time(latencies, one, Latency::p99)));
    }
    if (wanted.p99Ms() > 0) {
      rows.add(row("p99 limit of " + Words.ms(wanted.p99Ms()), this::verdict));
    }
    return new Matrix("Candidates", row("", this::name), rows);
  }

  private static String origin(MeasuredNetwork network) {
    if (network.source().isPublished()) {
      return ", published run";
    }
    return network.simulated().isEmpty() ? "" : ", simulated";
  }

  private boolean survives(Sizing design) {
    return new Evidence(library, design, wanted.survival()).veto().isEmpty();
  }

  private Sentence name(Sizing design) {
    String flush = design.fsync() ? " with fsync" : " without fsync";
    boolean differs = designs.stream().anyMatch(other -> other.fsync() != design.fsync());
    return Sentence.of(
        Words.backend(wanted.candidates().backend(Family.of(design)))
            + (differs ? flush : "")
            + ", "
            + Words.size(design));
  }

  private static Sentence time(
      List<Latency> all, Sizing design, Function<Latency, Optional<MeasuredFigure>> percentile) {
    return all.stream()
        .filter(one -> Family.hasSize(one.time().cell(), design))
        .flatMap(one -> percentile.apply(one).stream())
        .filter(MeasuredFigure::isQuotable)
        .findFirst()
        .map(MeasuredFigure::cite)
        .orElseGet(() -> new Sentence().tag("no reliable figure", "missing"));
  }

  private Sentence verdict(Sizing design) {
    Limit limit = new Timing(library, design, wanted).times().p99();
    return switch (limit.at(wanted.p99Ms()).orElseThrow().status()) {
      case MET -> new Sentence().tag("met", "meets");
      case MISSED -> new Sentence().tag("missed", "fails");
      case OPEN -> Sentence.of("undecided");
    };
  }

  private List<Sentence> row(String title, Function<Sizing, Sentence> cell) {
    return Stream.concat(Stream.of(Sentence.of(title)), designs.stream().map(cell)).toList();
  }
}
