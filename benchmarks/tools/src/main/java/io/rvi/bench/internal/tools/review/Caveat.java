package io.rvi.bench.internal.tools.review;

import java.util.List;

/** The caveats of a review, which say what it does not show. */
final class Caveat {
  static final String SHORT_TIMERS = "Timers below 1 s risk false failovers.";

  static final String TIMES = "Times hold only for their own run.";

  static final String COSTS = "Costs leave out headers, compression and clients' traffic.";

  static final String THROUGHPUT = "Sizes ignore throughput.";

  /** The caveats on the figures, which are shown in the appendix. */
  static final List<String> OF_FIGURES =
      List.of(
          "A Kafka broker serves one producer's requests in turn. Over a slow link, much of Kafka's latency is that queue, not the protocol.",
          "Stalls are per partition, and mostly follow the failure detection time. A shorter one mistakes more pauses for crashes. rvi scales Kafka's request timeout with it, and stops no controller.");

  private Caveat() {}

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
