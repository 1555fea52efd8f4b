package io.rvi.bench.internal.tools.review;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.internal.documents.ConditionsText;
import io.rvi.bench.internal.documents.render.Block.Matrix;
import io.rvi.bench.internal.documents.render.Sentence;
import io.rvi.bench.internal.figures.Groups;
import io.rvi.bench.internal.figures.description.Figures;
import io.rvi.bench.model.internal.Sizing;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A table that shows, for each replica count, the number of crashes survived and the median
 * latency. A number of crashes that no run measured is taken from theory.
 */
record ReplicaTable(Library library) {
  private static final int REPLICAS_MAX = 5;

  /**
   * Returns a protocol's median latencies from the preferred run that measured several replica
   * counts. Uses the flush class that was measured at the most replica counts. A tie goes to the
   * class with which the protocol is usually deployed.
   */
  private List<Reading> medians(Family family) {
    List<Reading> own =
        library.byReplicas().stream()
            .flatMap(network -> network.read("p50").stream())
            .filter(one -> one.cell().backend().equals(family.key))
            .toList();
    return Groups.by(own, one -> one.cell().flush()).stream()
        .max(
            Comparator.comparingLong(
                    (List<Reading> same) ->
                        same.stream().map(one -> one.cell().replicas()).distinct().count())
                .thenComparing(same -> Family.isAsDeployed(same.get(0).cell())))
        .orElse(List.of());
  }

  /** Returns the latency columns of the table, one for each protocol that has measurements. */
  private List<List<Reading>> medians() {
    return Stream.of(Family.values()).map(this::medians).filter(own -> !own.isEmpty()).toList();
  }

  String note() {
    return "ISR reaches these counts only while its coordinators keep a majority. At min ISR 1, a"
        + " record may have a single copy."
        + medians().stream()
            .map(own -> own.get(0))
            .findFirst()
            .map(
                one ->
                    " Latencies are "
                        + (one.load().isEmpty() ? "" : "at " + one.load() + ", ")
                        + "from run "
                        + ConditionsText.join(
                            one.source().name(),
                            Words.transport(medians().stream().flatMap(List::stream)))
                        + ".")
            .orElse("");
  }

  Matrix table() {
    List<List<Reading>> medians = medians();
    List<Sentence> head =
        new ArrayList<>(
            List.of(
                new Sentence(),
                Sentence.of("Raft").label("crashes survived", "crashes survived"),
                Sentence.of("Min ISR 2").label("crashes survived", "crashes survived"),
                Sentence.of("Min ISR 1").label("crashes survived", "crashes survived")));
    for (List<Reading> own : medians) {
      Cell cell = own.get(0).cell();
      String label = Family.syncs(cell) ? "median, fsync" : "median, no fsync";
      head.add(Sentence.of(Words.backend(cell)).label(label, label));
    }
    List<List<Sentence>> rows =
        IntStream.rangeClosed(1, REPLICAS_MAX)
            .mapToObj(replicas -> row(replicas, medians))
            .toList();
    return new Matrix("By replica count", head, rows);
  }

  private List<Sentence> row(int replicas, List<List<Reading>> medians) {
    List<Sentence> row =
        new ArrayList<>(
            List.of(
                Sentence.of(Figures.count(replicas, "replica", "replicas")),
                crashes(Family.RAFT, replicas, replicas / 2 + 1),
                crashes(Family.ISR, replicas, 2),
                crashes(Family.ISR, replicas, 1)));
    for (List<Reading> own : medians) {
      row.add(
          own.stream()
              .filter(one -> one.cell().replicas() == replicas)
              .findFirst()
              .map(ReplicaTable::median)
              .orElseGet(FigureTable::missing));
    }
    return row;
  }

  private static Sentence median(Reading reading) {
    String size =
        Family.ISR.includes(reading.cell()) ? "min ISR " + reading.cell().minInSync() : "";
    return FigureTable.time(reading).label(size, size);
  }

  private Sentence crashes(Family family, int replicas, int copies) {
    if (copies > replicas) {
      return new Sentence().tag("impossible", "missing");
    }
    Sizing size = new Sizing(family.protocol, replicas, copies, false, 0);
    return library
        .crashes()
        .filter(one -> Family.hasSize(one.cell(), size))
        .findFirst()
        .map(FigureTable::count)
        .orElseGet(
            () -> Sentence.of(Integer.toString(replicas - copies)).label("theory", "theory"));
  }
}
