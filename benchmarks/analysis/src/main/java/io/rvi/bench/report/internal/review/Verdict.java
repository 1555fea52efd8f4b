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
import java.util.stream.Stream;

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
          rules.name(),
          worst,
          all.stream().filter(one -> worst != Status.FAILS || one.status() == worst).toList());
    }

    /** No single change admits a design that fails in several ways. */
    Stream<Change> changes() {
      return status == Status.FAILS && judgements.size() > 1
          ? Stream.empty()
          : judgements.stream().flatMap(one -> one.changes().stream());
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
    int failed = names(Status.FAILS).size();
    int open = names(Status.UNDECIDED).size();
    String text;
    if (failed == outcomes.size()) {
      text = "No design qualifies.";
    } else if (open == outcomes.size()) {
      text = "No design is confirmed or ruled out yet.";
    } else if (passed.size() == outcomes.size() && passed.size() > 1) {
      text =
          (passed.size() == 2 ? "Both" : "All " + Words.number(passed.size()))
              + " designs qualify.";
    } else {
      text = qualifying(passed) + others(failed, open);
    }
    return new Paragraph(Style.HEADLINE, text);
  }

  private static String qualifying(List<String> passed) {
    if (passed.isEmpty()) {
      return "No design is confirmed yet.";
    }
    String subject =
        passed.size() > NAMES_MAX ? counted(passed.size()) : Sentence.names(passed.stream());
    return subject + (passed.size() == 1 ? " qualifies." : " qualify.");
  }

  private static String others(int failed, int open) {
    String undecided = (open == 1 ? " is" : " are") + " not decided.";
    if (failed == 0) {
      return open == 0 ? "" : " " + counted(open) + undecided;
    }
    return (" " + counted(failed) + (failed == 1 ? " does" : " do") + " not qualify")
        + (open == 0 ? "." : ", and " + Words.number(open) + undecided);
  }

  /** Such as {@code Two designs}. */
  private static String counted(int count) {
    String number = Words.number(count);
    return Character.toUpperCase(number.charAt(0))
        + number.substring(1)
        + (count == 1 ? " design" : " designs");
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

  /** The other requirements that would give another answer. */
  Block changes() {
    return lines(false, "Only other requirements or measurements would change it.");
  }

  /** The runs that would measure what is missing. */
  Block gaps() {
    return lines(true, "These requirements need no further run.");
  }

  private Block lines(boolean areRuns, String none) {
    Map<Change, List<String>> concerned = new LinkedHashMap<>();
    for (Outcome outcome : outcomes) {
      outcome
          .changes()
          .filter(change -> areRuns == (change.kind() == Change.Kind.RUN))
          .forEach(
              change ->
                  concerned
                      .computeIfAbsent(change, absent -> new ArrayList<>())
                      .add(outcome.name()));
    }
    List<Sentence> lines =
        concerned.entrySet().stream()
            .sorted(Comparator.comparing(one -> one.getKey().kind()))
            .map(
                one ->
                    one.getKey()
                        .head()
                        .say(Sentence.names(one.getValue().stream()))
                        .append(one.getKey().tail()))
            .toList();
    return new Items(lines.isEmpty() ? List.of(Sentence.of(none)) : lines);
  }
}
