package io.rvi.bench.review;

import io.rvi.api.Flush;
import io.rvi.bench.analysis.Figures;
import io.rvi.bench.analysis.Groups;
import io.rvi.bench.model.Sizing;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.render.Block.Matrix;
import io.rvi.bench.render.Sentence;
import io.rvi.bench.report.ConditionsText;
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
  private record Column(String title, String label, List<MeasuredFigure> readings) {
    Optional<MeasuredFigure> find(int replicas) {
      return readings.stream().filter(one -> one.cell().replicas() == replicas).findFirst();
    }

    Sentence at(int replicas) {
      return find(replicas).map(ReplicaTable::median).orElseGet(FigureTable::missing);
    }
  }

  /** Returns the medians of the preferred run that measured several replica counts. */
  private List<MeasuredFigure> medians() {
    return library.byReplicas().stream()
        .flatMap(network -> network.read("p50").stream())
        .filter(one -> Library.isCompared(one.cell()))
        .toList();
  }

  /**
   * Returns a column for each backend of one flush class, and then one for each baseline that was
   * measured.
   */
  private List<Column> columns(List<MeasuredFigure> medians) {
    List<Column> backends = new ArrayList<>();
    List<Column> baselines = new ArrayList<>();
    for (String backend : List.of(Family.RAFT.key, Family.ISR.key, Family.ISR.product)) {
      List<MeasuredFigure> own =
          medians.stream().filter(one -> one.cell().backend().equals(backend)).toList();
      if (own.isEmpty()) {
        continue;
      }
      Cell first = own.get(0).cell();
      String flush = Family.syncs(first) ? "fsync" : "no fsync";
      backends.add(new Column(Words.backend(first), "median, " + flush, own));
      List<MeasuredFigure> bare =
          library.byReplicas().stream()
              .flatMap(network -> network.baselineMedians().stream())
              .filter(one -> own.stream().anyMatch(median -> median.cell().equals(one.cell())))
              .toList();
      if (Family.isOwn(first) && !bare.isEmpty()) {
        String rule = Family.RAFT.includes(first) ? "majority, " : "all replicas, ";
        baselines.add(new Column("Baseline", rule + flush, bare));
      }
    }
    return Stream.concat(backends.stream(), baselines.stream()).toList();
  }

  String note() {
    return "ISR reaches these counts only while its coordinators keep a majority. At min ISR 1, a"
        + " record may have a single copy."
        + medians().stream()
            .findFirst()
            .map(
                one ->
                    " Latencies are "
                        + (one.load().isEmpty() ? "" : "at " + one.load() + ", ")
                        + "from run "
                        + ConditionsText.join(
                            one.source().name(), Words.transport(medians().stream()))
                        + ".")
            .orElse("");
  }

  /**
   * Returns the table of crashes, and one of medians for each flush class. In a single table, the
   * cost of fsync would be read as a difference between the protocols.
   */
  List<Matrix> tables() {
    Stream<Matrix> times =
        Groups.by(medians(), one -> one.cell().flush()).stream()
            .sorted(Comparator.comparing(same -> !Family.syncs(same.get(0).cell())))
            .map(same -> times(same.get(0).cell().flush(), columns(same)));
    return Stream.concat(Stream.of(crashes()), times).toList();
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

  private static Matrix times(Flush flush, List<Column> columns) {
    return matrix(
        "Median latency by replica count, " + Figures.flush(flush),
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

  private static Sentence median(MeasuredFigure reading) {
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
