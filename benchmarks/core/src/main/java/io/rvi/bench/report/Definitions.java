package io.rvi.bench.report;

import io.rvi.bench.render.Sentence;
import io.rvi.bench.report.Metric.Kind;
import java.util.stream.Stream;

/**
 * Builds the sentences that explain the rows of a summary table, so that they are not misread. No
 * sentence interprets a measured value.
 */
record Definitions(Summary summary, Medium medium) {
  String text() {
    Stream<String> fixed = summary.readings().stream().map(one -> one.metric().definition);
    Stream<String> first = Stream.of(unlessInTerminal(crashes()));
    Stream<String> last = Stream.of(stalls(), limit(), latency(), followers(), repeats());
    return TableConditions.sentences(Stream.of(first, fixed, last).flatMap(all -> all).distinct());
  }

  /** Leaves a text out in a terminal, whose reader has the manual at hand, and little room. */
  private String unlessInTerminal(String text) {
    return medium == Medium.TERMINAL ? "" : text;
  }

  private String crashes() {
    return summary.shows(ChartKind.TOLERANCE) ? "Surviving a crash means that writes resume." : "";
  }

  private String stalls() {
    if (!summary.shows(Kind.STALL)) {
      return "";
    }
    boolean hasNone = summary.readings().stream().anyMatch(one -> one.figure().likeControl());
    String stall =
        "A stall is the longest gap between acknowledgements"
            + (hasNone ? ", or \"none\" if the failure added nothing." : ".");
    return summary.shows(Kind.CONTROL)
        ? unlessInTerminal(stall)
        : stall + " No gap without a failure was measured.";
  }

  private String limit() {
    return summary.limit().map(limit -> limit.definition(summary.readings())).orElse("");
  }

  private String repeats() {
    String backends =
        Sentence.names(
            summary.readings().stream()
                .filter(one -> one.run().isRepeated(one))
                .map(one -> one.design().backend()));
    return backends.isEmpty()
        ? ""
        : "Min ISR does not affect " + backends + ", whose times are from its first run.";
  }

  private String latency() {
    if (summary.shows(Kind.BASELINE)) {
      return "The baseline is the protocol alone: a minimal program on bare sockets"
          + (unlessInTerminal(" that waits for the same replicas") + ".");
    }
    return summary.shows(Kind.LATENCY, Kind.QUEUED_LATENCY)
        ? "Latency reflects both code and protocol."
        : "";
  }

  private String followers() {
    return summary.readings().stream()
            .anyMatch(one -> one.metric().isOfFollower && one.run().hasManyPartitions())
        ? "A follower also leads some partitions."
        : "";
  }
}
