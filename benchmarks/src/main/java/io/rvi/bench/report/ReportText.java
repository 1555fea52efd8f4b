package io.rvi.bench.report;

import io.rvi.bench.experiment.DecisionTable;
import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.experiment.Prediction;
import io.rvi.bench.experiment.Tables;
import io.rvi.bench.result.CitedFigure;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** What every form of the report says in the same words, and the rows of its second framing. */
final class ReportText {
  /** What the two are, for those who have heard of one. */
  static final String SUBJECT =
      "Two ways to replicate a log, run for real behind one API. isr: a leader and its in-sync set"
          + " of replicas, elected through ZooKeeper, as in Apache Kafka. raft: a majority of"
          + " voters, on Apache Ratis.";

  /** The condition that no reader may miss, as every run has it. */
  static final String ONE_HOST =
      "All nodes, ZooKeeper and the load ran on one host, over loopback: times and ratios apply to"
          + " this machine and these settings only.";

  /** What the columns mean. */
  static final String LEGEND =
      "n: replicas; m: min.insync.replicas, 1 where it is not named. p50, p99: response time of an"
          + " append from its intended start, open loop. p50/floor: in parts of what bare sockets and"
          + " files take. records/s: one pipelined producer at full speed, not a capacity."
          + " W: crashes after which writes resume. L:"
          + " permanent losses survived by a record that the smallest legal set acked; L_full: by"
          + " one that all replicas have. In brackets: theory, not tried. (!): contradicts theory."
          + " lost acked: acked records not read back, of those checked. leader killed, follower"
          + " killed: longest gap between acks from the last one before it on, median; a gap of some"
          + " length there is without any event too."
          + " stored, sent: bytes on disks, and sent by the leader, for each byte appended"
          + " (theory). -: not measured.";

  /** What introduces the second framing. */
  static final String EQUAL_TOLERANCE =
      "For each number of crashes that writes are to survive (W), the fewest replicas of each"
          + " backend among the cells of this run; then the fewest with which an acked record also"
          + " survives as many permanent losses (L). isr.min.insync.replicas (m) trades W for L.";

  /** What stands there when no cell is to survive any. */
  static final String NO_TOLERANCE = "No cell of this run is to survive a crash.";

  /** What holds for every run on one host, whatever it measured. */
  static final List<String> LIMITS =
      List.of(
          "All nodes, ZooKeeper and the client share one host and its cores, and links are"
              + " loopback, delayed only where a mark says so: times and ratios both change with"
              + " the machine, the links and the load.",
          "W counts crashes after which appends commit again by themselves, with data on disk and"
              + " processes restarted later; it says nothing of permanent loss, which is L.",
          "W is seen for kills of processes: in turn, the leader first or last, or at once, by"
              + " repetition. Pauses, cut links and power losses are other faults.",
          "No acked record lost in so many trials bounds the chance of a loss; it is no proof.",
          "The two backends are two implementations: a difference is of protocol and code"
              + " together.");

  /** What is said under a table of few repetitions. */
  static final String PREVIEW =
      "PREVIEW: latencies, throughputs and rates rest on fewer than "
          + Tables.FORKS_FOR_INTERVAL
          + " repetitions and carry no interval. Failures tolerated, losses and outages have trials"
          + " of their own, whose number stands with them.";

  /** What marks mean whose name does not say it. */
  private static final Map<String, String> MARKS =
      Map.of(
          "SENDER LATE",
          "the load generator sent late, so part of the latency is its own",
          "CPU STARVED",
          "the CPUs were overloaded, so latency includes waiting for one",
          "SENDER BUSY",
          "the load generator took more than 15 % of a core",
          "NOT STEADY",
          "the warm-up did not reach a steady state, or latency changed during the measurement",
          "JVM PAUSES",
          "a JVM stood still for more than 1 % of the time, which a p99 may show",
          "SATURATED",
          "the rate was missed, so that there is no latency",
          "NOISE",
          "repetitions differ among themselves, so that the cell is compared with no other");

  /** Figures that a design review asks for: name, title, and what measures them. */
  private static final List<List<String>> NOT_MEASURED =
      List.of(
          List.of(
              RateDrawing.NAME,
              "Latency against offered rate",
              "Not measured in this run; experiment rate does."),
          List.of(
              "power-loss",
              "What power loss takes, with and without fsync",
              "Not measured in this run; experiment durability does. L in the decision table is the"
                  + " permanent loss of replicas."),
          List.of(
              "dependency",
              "Writes while ZooKeeper is down",
              "Not measured in this run; preset standard does."));

  private ReportText() {}

  /** A prediction beside what was seen; {@code id} is empty where nothing was. */
  record Residual(String predicted, String seen, String words, String id) {}

  /** Lines for figures that this run has no data for. */
  static List<Drawing> notMeasured(ReportData data) {
    return missing(data).stream()
        .map(entry -> Drawing.leftOut(entry.get(0), entry.get(1), entry.get(2)))
        .toList();
  }

  /** ZooKeeper's loss is one of the classes of events that outages are drawn of. */
  private static List<List<String>> missing(ReportData data) {
    boolean hasDependency =
        data.book().all().stream()
            .anyMatch(figure -> figure.id().metric().startsWith("zookeeper-quorum-lost."));
    Set<String> tables =
        data.sideTables().stream().map(SideTable::anchor).collect(Collectors.toSet());
    return NOT_MEASURED.stream()
        .filter(entry -> !(hasDependency && entry.get(0).equals("dependency")))
        .filter(entry -> !(RateDrawing.isOf(data) && entry.get(0).equals(RateDrawing.NAME)))
        .filter(entry -> !tables.contains(entry.get(0)))
        .toList();
  }

  /** Puts what was seen beside a prediction. */
  static Residual residual(Prediction prediction, ReportData data) {
    String predicted = plain(prediction.value()) + " " + prediction.unit();
    String metric =
        switch (prediction.metric()) {
          case "W" -> "writes-resume.measured";
          case "L" -> "permanent-loss.measured";
          case "L_full" -> "permanent-loss-full.measured";
          case "p50", "p99" -> "append.response." + prediction.metric();
          case "lost" -> "acked.lost";
          default -> prediction.metric();
        };
    Optional<CitedFigure> found =
        data.book().all().stream()
            .filter(figure -> figure.id().cell().equals(prediction.cell()))
            .filter(figure -> figure.id().metric().equals(metric) && figure.value() != null)
            .findFirst();
    if (found.isEmpty()) {
      return new Residual(predicted, "-", "not measured in this run", "");
    }
    CitedFigure figure = found.get();
    double seen = figure.value() == null ? 0 : figure.value();
    double difference = Math.round((seen - prediction.value()) * 1e4) / 1e4;
    return new Residual(
        predicted,
        figure.shortText(),
        // What was cut off at a deadline differs by this or more.
        (figure.atLeast() ? ">= " : "")
            + (difference == 0 ? "0" : (difference > 0 ? "+" : "") + plain(difference)),
        figure.id().toString());
  }

  static String plain(double value) {
    return BigDecimal.valueOf(value).stripTrailingZeros().toPlainString();
  }

  /**
   * For each number of crashes, the fewest replicas of each backend that are to survive it, and the
   * fewest whose acked records are to survive as many permanent losses too.
   */
  static List<Row> equalTolerance(DecisionTable table) {
    Set<Row> rows = new LinkedHashSet<>();
    int most = table.rows().stream().mapToInt(ReportText::crashes).max().orElse(0);
    for (int failures = 1; failures <= most; failures++) {
      for (int losses : new int[] {0, failures}) {
        for (String backend : table.rows().stream().map(Row::backend).distinct().toList()) {
          smallest(table, backend, failures, losses).ifPresent(rows::add);
        }
      }
    }
    return List.copyOf(rows);
  }

  private static int crashes(Row row) {
    return row.faults().writesResume().theory();
  }

  private static Optional<Row> smallest(
      DecisionTable table, String backend, int crashes, int losses) {
    String flush = table.rows().get(0).flush();
    return table.rows().stream()
        .filter(row -> row.backend().equals(backend) && row.flush().equals(flush))
        .filter(row -> crashes(row) >= crashes)
        .filter(row -> row.faults().permanentLoss().theory() >= losses)
        .min(Comparator.comparingInt(Row::replicas));
  }

  /** Each mark once, with what it means and the cells that have it. */
  static List<String> marks(DecisionTable table) {
    Map<String, List<String>> cells = new LinkedHashMap<>();
    for (Row row : table.rows()) {
      for (String mark : row.marks()) {
        String name = mark.replaceFirst(":.*", "");
        String detail = mark.equals(name) ? "" : " (" + mark.substring(name.length() + 2) + ")";
        cells.computeIfAbsent(name, key -> new ArrayList<>()).add(row.cell() + detail);
      }
    }
    List<String> lines = new ArrayList<>();
    Column.legend(table.rows()).ifPresent(lines::add);
    cells.forEach(
        (mark, in) -> {
          String meaning = MARKS.getOrDefault(mark, "");
          lines.add(
              mark + (meaning.isEmpty() ? ": " : ", " + meaning + ": ") + String.join(", ", in));
        });
    return lines;
  }
}
