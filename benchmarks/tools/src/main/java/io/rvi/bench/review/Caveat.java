package io.rvi.bench.review;

import java.util.ArrayList;
import java.util.List;

/** The caveats of a review, which say what it does not show. */
final class Caveat {
  static final String SHORT_TIMERS = "Timers below 1 s risk false failovers.";

  static final String TIMES = "Times hold only for their own run.";

  static final String COSTS = "Costs leave out headers, compression and clients' traffic.";

  static final String THROUGHPUT = "Sizes ignore throughput.";

  private Caveat() {}

  /** Returns the caveats on the latencies and stalls that the appendix shows. */
  static List<String> ofFigures(List<MeasuredFigure> latencies, List<MeasuredFigure> stalls) {
    List<String> caveats = new ArrayList<>();
    if (latencies.stream().anyMatch(one -> isKafka(one) && !one.hasOneRequestInFlight())) {
      caveats.add(
          "A Kafka broker serves one producer's requests in turn. Over a slow link, much of Kafka's latency is that queue, not the protocol.");
    }
    if (!stalls.isEmpty()) {
      List<MeasuredFigure> ofKafka = stalls.stream().filter(Caveat::isKafka).toList();
      caveats.add(
          "Stalls are per partition, and mostly follow the failure detection time. A shorter one mistakes more pauses for crashes."
              + (ofKafka.stream().allMatch(MeasuredFigure::hasKafkasTimers)
                  ? ""
                  : " rvi scales Kafka's request timeout with it.")
              + (ofKafka.isEmpty() ? "" : " Kafka's " + Words.CONTROLLERS_UP + "."));
    }
    return caveats;
  }

  private static boolean isKafka(MeasuredFigure one) {
    return Family.ISR.isProduct(one.cell());
  }

  /**
   * Returns the caveats for the HTML page. They always include the caveat on short failure
   * detection times, because the page suggests such times as soon as the reader enters a stall
   * limit.
   */
  static List<String> ofPage(Requirements wanted) {
    return of(wanted, true);
  }

  /** Returns the caveats for one answer. */
  static List<String> of(Requirements wanted) {
    return of(wanted, wanted.stallMs() > 0);
  }

  private static List<String> of(Requirements wanted, boolean advisesTimers) {
    return List.of(
        "Sizes follow from quorum arithmetic, for each failure alone. They ignore throughput."
            + (wanted.load().isGiven() ? " " + COSTS : ""),
        "ISR assumes acks=all and clean elections. With acks=1, one crash can lose records.",
        "If every node leads partitions, any crash stalls some under Raft too."
            + (advisesTimers ? " " + SHORT_TIMERS : ""));
  }
}
