package io.rvi.bench.internal.documents.report;

import io.rvi.bench.internal.documents.report.Metric.Kind;
import java.util.stream.Stream;

/**
 * Builds the sentences that explain the rows of a summary table, so that they are not misread. The
 * sentences depend only on which rows and backends the table has, not on the measured values.
 */
record Definitions(Summary summary) {
  String text() {
    Stream<String> fixed = summary.readings().stream().map(one -> one.metric().definition);
    return TableConditions.sentences(
        Stream.concat(Stream.of(stalls(), latency(), followers()), fixed).distinct());
  }

  private String stalls() {
    return summary.shows(Kind.STALL) && !summary.shows(Kind.CONTROL)
        ? "A stall is the longest gap between acknowledgements. No gap without a failure was measured."
        : "";
  }

  private String latency() {
    if (summary.shows(Kind.BASELINE)) {
      return "The protocol alone ran on bare sockets.";
    }
    return summary.shows(Kind.LATENCY, Kind.QUEUED_LATENCY)
        ? "Latency reflects both code and protocol, which this run did not separate."
        : "";
  }

  private String followers() {
    return summary.readings().stream()
            .anyMatch(one -> one.metric().isOfFollower && one.run().hasManyPartitions())
        ? "A follower also leads some partitions."
        : "";
  }
}
