package io.rvi.bench.report.internal.review;

import io.rvi.bench.report.Conditions;
import io.rvi.bench.report.internal.ConditionsText;
import io.rvi.bench.report.internal.document.Sentence;
import io.rvi.bench.result.Validity;
import java.util.ArrayList;
import java.util.List;

/** Gives a letter to each source that a view shows, in the order of their first mention. */
final class Runs {
  private static final int LETTERS = 26;

  private final List<Source> named = new ArrayList<>();

  String letter(Source source) {
    if (!named.contains(source)) {
      named.add(source);
    }
    int index = named.indexOf(source);
    return (char) ('A' + index % LETTERS)
        + (index < LETTERS ? "" : Integer.toString(index / LETTERS));
  }

  /** One line for each source that has a letter. */
  List<Sentence> lines() {
    return named.stream()
        .map(one -> new Sentence().strong(letter(one)).say(": ").append(describe(one)))
        .toList();
  }

  /** Its name, its key and its machine. */
  private static Sentence describe(Source source) {
    Conditions.Standing standing = source.standing();
    String processor = source.data().conditions().value(Conditions.PROCESSOR).orElse("unknown");
    return Sentence.of(source.origin().label + " ")
        .say(source.name() + ", ")
        .code(standing.citation())
        .say(standing.validity() == Validity.VALID ? ", " : ", " + standing.validity() + ", ")
        .say(
            ConditionsText.join(
                "on "
                    + source.machines()
                    + (source.isOnHosts() || processor.equals("unknown")
                        ? ""
                        : " (" + processor + ")"),
                source.fsyncMs() == 0 ? "" : "fsync " + Words.ms(Words.rough(source.fsyncMs()))))
        .say(".");
  }
}
