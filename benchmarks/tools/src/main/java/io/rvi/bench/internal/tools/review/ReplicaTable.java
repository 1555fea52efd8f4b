package io.rvi.bench.internal.tools.review;

import io.rvi.bench.internal.documents.ConditionsText;
import io.rvi.bench.internal.documents.render.Block.Matrix;
import io.rvi.bench.internal.documents.render.Sentence;
import io.rvi.bench.internal.figures.description.Figures;
import io.rvi.bench.model.internal.Sizing;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What each replica count survives and costs. Counts that no run measured come from theory. */
record ReplicaTable(Library library) {
  private static final int REPLICAS_MAX = 5;

  /** From the preferred run that timed several counts. */
  private List<Reading> medians() {
    return library.networks.stream()
        .filter(one -> !one.source().hasSimulatedDisk())
        .map(
            network ->
                network.read("p50").stream().filter(one -> !Family.syncs(one.cell())).toList())
        .filter(run -> run.stream().map(one -> one.cell().replicas()).distinct().count() > 1)
        .findFirst()
        .orElse(List.of());
  }

  String note() {
    return "ISR reaches these counts only while its coordinators keep a majority. At min ISR 1, a"
        + " record may have a single copy."
        + medians().stream()
            .findFirst()
            .map(
                one ->
                    " Latencies are without fsync ("
                        + ConditionsText.join(one.load(), "run " + one.source().name())
                        + ").")
            .orElse("");
  }

  Matrix table() {
    List<Reading> medians = medians();
    List<Sentence> head =
        new ArrayList<>(
            List.of(
                new Sentence(),
                Sentence.of("Raft").label("crashes survived", "crashes survived"),
                Sentence.of("Min ISR 2").label("crashes survived", "crashes survived"),
                Sentence.of("Min ISR 1").label("crashes survived", "crashes survived")));

    if (!medians.isEmpty()) {
      Stream.of("Raft", "rvi's ISR")
          .forEach(
              name -> head.add(Sentence.of(name).label("median, no fsync", "median, no fsync")));
    }
    List<List<Sentence>> rows =
        IntStream.rangeClosed(1, REPLICAS_MAX)
            .mapToObj(replicas -> row(replicas, medians))
            .toList();
    return new Matrix("By replica count", head, rows);
  }

  private List<Sentence> row(int replicas, List<Reading> medians) {
    List<Sentence> row =
        new ArrayList<>(
            List.of(
                Sentence.of(Figures.count(replicas, "replica", "replicas")),
                crashes(Family.RAFT, replicas, replicas / 2 + 1),
                crashes(Family.ISR, replicas, 2),
                crashes(Family.ISR, replicas, 1)));
    if (!medians.isEmpty()) {
      for (Family family : Family.values()) {
        row.add(
            medians.stream()
                .filter(
                    one ->
                        one.cell().replicas() == replicas
                            && one.cell().backend().equals(family.key))
                .findFirst()
                .map(ReplicaTable::median)
                .orElseGet(FigureTable::missing));
      }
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
