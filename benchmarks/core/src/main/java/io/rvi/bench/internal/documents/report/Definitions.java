package io.rvi.bench.internal.documents.report;

import io.rvi.bench.internal.documents.render.Sentence;
import io.rvi.bench.internal.documents.report.Metric.Kind;
import io.rvi.bench.internal.figures.Groups;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the sentences that explain the rows of a summary table, so that they are not misread. The
 * sentences depend only on which rows and backends the table has, not on the measured values.
 */
record Definitions(Summary summary) {
  String text() {
    Stream<String> fixed = summary.readings().stream().map(one -> one.metric().definition);
    return Stream.concat(Stream.of(stalls(), latency()), fixed)
        .filter(text -> !text.isEmpty())
        .distinct()
        .collect(Collectors.joining(" "));
  }

  private String stalls() {
    if (!summary.shows(Kind.STALL)) {
      return "";
    }
    return "A stall is a partition's longest gap between acknowledgements, and depends on the detection time and the implementation."
        + (summary.shows(Kind.CONTROL) ? "" : " No gap without a failure was measured.");
  }

  private String latency() {
    if (!summary.shows(Kind.LATENCY, Kind.QUEUED_LATENCY)) {
      return "";
    }
    String code = "Latency reflects code as well as protocol";
    if (!summary.shows(Kind.BASELINE)) {
      return code + ", and this run did not measure the protocol alone.";
    }
    String rules =
        Groups.by(baselines().toList(), one -> one.run().rule(one.design())).stream()
            .map(Definitions::rule)
            .filter(text -> !text.isEmpty())
            .collect(Collectors.joining(" and "));
    return code
        + ". The baseline, on bare sockets and files, "
        + (rules.isEmpty() ? "is the protocol alone." : "waits " + rules + ".");
  }

  private Stream<Reading> baselines() {
    return summary.readings().stream().filter(one -> one.metric().kind == Kind.BASELINE);
  }

  /**
   * Says which replicas the baseline waits for when it is shown beside these backends. For example,
   * {@code for all beside isr and kafka} means that the baseline shown beside isr and kafka waits
   * for all replicas.
   */
  private static String rule(List<Reading> alike) {
    Reading first = alike.get(0);
    String rule = first.run().rule(first.design());
    return rule.isEmpty()
        ? ""
        : "for "
            + rule
            + " beside "
            + Sentence.names(alike.stream().map(one -> one.design().backend()));
  }
}
