package io.rvi.bench.report.internal.review;

import io.rvi.bench.report.internal.document.Block;
import io.rvi.bench.report.internal.document.Block.Items;
import io.rvi.bench.report.internal.document.Block.Paragraph;
import io.rvi.bench.report.internal.document.Block.Style;
import io.rvi.bench.report.internal.document.Sentence;
import io.rvi.bench.report.internal.review.Judgement.Change;
import io.rvi.bench.report.internal.review.Judgement.Status;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Puts judgements together into an answer. {@code review.js} does the same with the same
 * judgements, and a browser test compares the two.
 */
final class Verdict {
  private static final int NAMES_MAX = 3;

  private final List<Outcome> outcomes;

  /** A design that fails keeps only the judgements that it fails. */
  private record Outcome(String name, Status status, List<Judgement> judgements) {
    static Outcome of(DesignRules rules, Requirements wanted) {
      List<Judgement> all = rules.judge(wanted);
      Status worst =
          all.stream().map(Judgement::status).max(Comparator.naturalOrder()).orElseThrow();
      return new Outcome(
          rules.design().name(),
          worst,
          all.stream().filter(one -> worst != Status.FAILS || one.status() == worst).toList());
    }
  }

  Verdict(List<DesignRules> designs, Requirements wanted) {
    outcomes =
        designs.stream()
            .map(one -> Outcome.of(one, wanted))
            .sorted(Comparator.comparing(Outcome::status))
            .toList();
  }

  Block headline() {
    List<String> passed = names(Status.MEETS);
    int open = names(Status.UNDECIDED).size();
    String text;
    if (passed.isEmpty()) {
      text = open > 0 ? "No design is confirmed yet." : "No design qualifies.";
    } else if (passed.size() == outcomes.size() && passed.size() > 1) {
      text = "All " + passed.size() + " designs qualify.";
    } else if (passed.size() > NAMES_MAX) {
      text = passed.size() + " of " + outcomes.size() + " designs qualify.";
    } else {
      text = Sentence.names(passed.stream()) + (passed.size() == 1 ? " qualifies." : " qualify.");
    }
    String rest = open == 1 ? " One design is not decided." : " " + open + " designs are not decided.";
    return new Paragraph(Style.HEADLINE, open == 0 ? text : text + rest);
  }

  private List<String> names(Status status) {
    return outcomes.stream().filter(one -> one.status() == status).map(Outcome::name).toList();
  }

  Block designs() {
    List<Sentence> lines = new ArrayList<>();
    for (Outcome outcome : outcomes) {
      Sentence line = new Sentence().strong(outcome.name()).append(outcome.status().predicate());
      outcome.judgements().forEach(one -> line.append(one.reason().between(" ", "")));
      lines.add(line);
    }
    return new Items(lines);
  }

  /** Those without a command come first. */
  Block changes() {
    Map<Change, List<String>> concerned = new LinkedHashMap<>();
    for (Outcome outcome : outcomes) {
      outcome.judgements().stream()
          .flatMap(one -> one.changes().stream())
          .forEach(
              change -> concerned.computeIfAbsent(change, absent -> new ArrayList<>()).add(outcome.name()));
    }
    List<Sentence> lines =
        concerned.entrySet().stream()
            .sorted(Comparator.comparing(one -> !one.getKey().command().isEmpty()))
            .map(
                one ->
                    one.getKey().head().say(Sentence.names(one.getValue().stream())).append(one.getKey().tail()))
            .toList();
    return new Items(lines.isEmpty() ? List.of(Sentence.of("Only other requirements would.")) : lines);
  }
}
