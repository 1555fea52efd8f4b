package io.rvi.bench.internal.report;

import io.rvi.bench.experiment.DecisionTable;
import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.experiment.Tables;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The fixed texts of a report. */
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

  private ReportText() {}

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

    cells.forEach(
        (mark, in) -> {
          String meaning = MARKS.getOrDefault(mark, "");
          lines.add(
              mark + (meaning.isEmpty() ? ": " : ", " + meaning + ": ") + String.join(", ", in));
        });
    return lines;
  }
}
