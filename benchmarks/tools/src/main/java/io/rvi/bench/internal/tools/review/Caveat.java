package io.rvi.bench.internal.tools.review;

import java.util.List;

/** What a review does not show. */
final class Caveat {
  static final String SHORT_TIMERS = "Timers below 1 s risk false failovers.";

  static final String TIMES = "Times hold only for their own run.";

  static final String COSTS =
      "Costs count only replicated payload, with spread leaders, and claim no capacity.";

  /** The limits of the figures, which stand in the appendix. */
  static final List<String> OF_FIGURES =
      List.of(
          "A Kafka broker serves one producer's requests in turn. Over a slow link, much of Kafka's latency is that queue, not the protocol.",
          "Stalls are per partition, and mostly follow the failure detection time. A shorter one mistakes more pauses for crashes. rvi scales Kafka's request timeout with it, and spares the controllers.");

  private Caveat() {}

  /** The limits of an answer. */
  static List<String> of(Requirements wanted) {
    return List.of(
        "Sizes follow from quorum arithmetic, for each failure on its own. "
            + (wanted.load().isGiven() ? COSTS : "They ignore throughput."),
        "ISR assumes acks=all and clean elections. Using acks=1 saves a round trip, but one crash can lose records.",
        "With spread leaders, every crash stalls some Raft partitions too."
            + (wanted.stallMs() > 0 ? " " + SHORT_TIMERS : ""));
  }
}
