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
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Tables that show, for each replica count, the number of crashes survived and the median latency.
 * A number of crashes that no run measured is taken from theory.
 */
record ReplicaTable(Library library) {
  private static final int REPLICAS_MAX = 5;

  /** A column of times, with its heading. */
  private record Column(String title, String label, List<Reading> readings) {
    Optional<Reading> find(int replicas) {
      return readings.stream().filter(one -> one.cell().replicas() == replicas).findFirst();
    }

    Sentence at(int replicas) {
      return find(replicas).map(ReplicaTable::median).orElseGet(FigureTable::missing);
    }
  }

  /**
   * Returns a backend's median latencies from the preferred run that measured several replica
   * counts. Uses the flush class that was measured at the most replica counts. A tie goes to the
   * class with which the protocol is usually deployed.
   */
  private List<Reading> medians(String backend) {
    List<Reading> own =
        library.byReplicas().stream()
            .flatMap(network -> network.read("p50").stream())
            .filter(one -> one.cell().backend().equals(backend))
            .toList();
    return Groups.by(own, one -> one.cell().flush()).stream()
        .max(
            Comparator.comparingLong(
                    (List<Reading> same) ->
                        same.stream().map(one -> one.cell().replicas()).distinct().count())
                .thenComparing(same -> Family.isAsDeployed(same.get(0).cell())))
        .orElse(List.of());
  }

  /** Returns the medians of each backend that has measurements. */
  private List<List<Reading>> medians() {
    return Stream.of(Family.RAFT.key, Family.ISR.key, Family.ISR.product)
        .map(this::medians)
        .filter(own -> !own.isEmpty())
        .toList();
  }

  /**
   * Returns a column for each backend. Each of rvi's own is followed by its baseline, if measured.
   */
  private List<Column> columns() {
    List<Column> columns = new ArrayList<>();
    for (List<Reading> own : medians()) {
      Cell first = own.get(0).cell();
      String flush = Family.syncs(first) ? "fsync" : "no fsync";
      columns.add(new Column(Words.backend(first), "median, " + flush, own));
      List<Reading> baselines =
          library.byReplicas().stream()
              .flatMap(network -> network.baselineMedians().stream())
              .filter(one -> own.stream().anyMatch(median -> median.cell().equals(one.cell())))
              .toList();
      if (Family.isOwn(first) && !baselines.isEmpty()) {
        String rule = Family.RAFT.includes(first) ? "majority, " : "all replicas, ";
        columns.add(new Column("Baseline", rule + flush, baselines));
      }
    }
    return columns;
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

  /**
   * Returns the table of crashes and that of medians, if any. Together they would not fit a phone.
   */
  List<Matrix> tables() {
    List<Column> columns = columns();
    return columns.isEmpty() ? List.of(crashes()) : List.of(crashes(), times(columns));
  }

  private Matrix crashes() {
    return matrix(
        "Crashes survived by replica count",
        Stream.of("Raft", "Min ISR 2", "Min ISR 1")
            .map(name -> Sentence.of(name).label("crashes survived", "crashes survived")),
        replicas -> true,
        replicas ->
            Stream.of(
                crashes(Family.RAFT, replicas, replicas / 2 + 1),
                crashes(Family.ISR, replicas, 2),
                crashes(Family.ISR, replicas, 1)));
  }

  private static Matrix times(List<Column> columns) {
    return matrix(
        "Median latency by replica count",
        columns.stream().map(one -> Sentence.of(one.title).label(one.label, one.label)),
        replicas -> columns.stream().anyMatch(one -> one.find(replicas).isPresent()),
        replicas -> columns.stream().map(one -> one.at(replicas)));
  }

  private static Matrix matrix(
      String title,
      Stream<Sentence> head,
      IntPredicate hasRow,
      IntFunction<Stream<Sentence>> cells) {
    return new Matrix(
        title,
        Stream.concat(Stream.of(new Sentence()), head).toList(),
        IntStream.rangeClosed(1, REPLICAS_MAX)
            .filter(hasRow)
            .mapToObj(
                replicas ->
                    Stream.concat(
                            Stream.of(Sentence.of(Figures.count(replicas, "replica", "replicas"))),
                            cells.apply(replicas))
                        .toList())
            .toList());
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
