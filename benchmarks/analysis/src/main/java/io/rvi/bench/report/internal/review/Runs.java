package io.rvi.bench.report.internal.review;

import io.rvi.bench.report.Conditions;
import io.rvi.bench.report.internal.document.Sentence;
import io.rvi.bench.result.Validity;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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

  /** One line for each source that has a letter, and one for what several have in common. */
  List<Sentence> lines() {
    List<String> kinds =
        named.stream()
            .map(one -> one.origin().label + "s on " + one.machines())
            .distinct()
            .toList();
    boolean areAlike = named.size() > 1 && kinds.size() == 1;
    List<Sentence> lines = new ArrayList<>();
    for (Source one : named) {
      lines.add(new Sentence().strong(letter(one)).say(": ").append(describe(one, areAlike)));
    }
    if (areAlike) {
      lines.add(Sentence.of("All are " + kinds.get(0) + "."));
    }
    return lines;
  }

  /** Its name, its key and its machine. */
  private static Sentence describe(Source source, boolean isLikeTheOthers) {
    Conditions.Standing standing = source.standing();
    String processor = source.data().conditions().value(Conditions.PROCESSOR).orElse("unknown");
    return Sentence.of(isLikeTheOthers ? "" : source.origin().label + " ")
        .say(source.name() + ", ")
        .code(standing.citation())
        .say(
            Stream.of(
                    standing.validity() == Validity.VALID ? "" : standing.validity().toString(),
                    isLikeTheOthers ? "" : "on " + source.machines(),
                    source.isOnHosts() || processor.equals("unknown") ? "" : processor,
                    source.fsyncMs() == 0 ? "" : "fsync " + Words.ms(Words.rough(source.fsyncMs())))
                .filter(part -> !part.isEmpty())
                .map(part -> ", " + part)
                .collect(Collectors.joining("", "", ".")));
  }
}
