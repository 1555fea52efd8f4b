package io.rvi.bench.report.internal.review;

import io.rvi.bench.report.internal.document.Sentence;
import java.util.List;
import java.util.stream.Stream;

/**
 * Whether one design meets one requirement.
 *
 * @param reason whole sentences; empty if nothing is required
 */
record Judgement(Status status, Sentence reason, List<Change> changes) {
  /** For something that is not required. */
  static final Judgement SILENT = meets(new Sentence());

  /** From best to worst. A design has the worst status of its judgements. */
  enum Status {
    MEETS("meets", "qualifies"),
    UNDECIDED("undecided", "is not decided"),
    FAILS("fails", "does not qualify");

    private final String style;
    private final String words;

    Status(String style, String words) {
      this.style = style;
      this.words = words;
    }

    /** Follows a design's name. */
    Sentence predicate() {
      return Sentence.of(" ").tag(words, style).say(".");
    }
  }

  /**
   * Something that would change an answer, as the words around the names of the designs that it
   * concerns. Designs with equal changes share one sentence.
   *
   * @param command ends the sentence of a run, and is otherwise empty
   */
  record Change(Kind kind, String before, String after, String command) {
    /** In the order in which a verdict lists them. */
    enum Kind {
      LOOSER_LIMIT,
      HARDER_FAILURE,
      RUN
    }

    static Change looserLimit(String before, String after) {
      return new Change(Kind.LOOSER_LIMIT, before, after, "");
    }

    Sentence head() {
      return Sentence.of(before);
    }

    Sentence tail() {
      return Sentence.of(after).command(command);
    }
  }

  static Judgement meets(Sentence reason) {
    return new Judgement(Status.MEETS, reason, List.of());
  }

  static Judgement undecided(Sentence reason) {
    return new Judgement(Status.UNDECIDED, reason, List.of());
  }

  static Judgement fails(Sentence reason) {
    return new Judgement(Status.FAILS, reason, List.of());
  }

  /** With one more change. */
  Judgement or(Change change) {
    return new Judgement(
        status, reason, Stream.concat(changes.stream(), Stream.of(change)).toList());
  }
}
