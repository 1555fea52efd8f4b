package io.rvi.bench.internal.analysis;

import io.rvi.bench.internal.documents.ConditionsText;
import io.rvi.bench.internal.documents.render.Block;
import io.rvi.bench.internal.documents.render.Section;
import io.rvi.bench.internal.documents.render.Sentence;
import io.rvi.bench.internal.figures.RunData;
import io.rvi.bench.internal.judgements.VoidAttempts;
import io.rvi.bench.internal.stored.VoidAttempt;
import java.util.List;
import java.util.Optional;

/** The section of a report that counts and lists the trials that were replaced. */
final class ReplacedTrials {
  private ReplacedTrials() {}

  static Optional<Section> section(RunData run) {
    List<VoidAttempt> replaced = VoidAttempts.of(run).replaced();
    if (replaced.isEmpty()) {
      return Optional.empty();
    }
    String count =
        replaced.size() == 1
            ? "1 attempt was void before its fault, and was replaced."
            : replaced.size() + " attempts were void before their fault, and were replaced.";
    return Optional.of(
        Section.of(
            "Replaced trials",
            new Block.Paragraph(count),
            new Block.Items(replaced.stream().map(ReplacedTrials::item).toList())));
  }

  private static Sentence item(VoidAttempt attempt) {
    return Sentence.of(
        ConditionsText.join(attempt.experiment(), attempt.cell(), attempt.part())
            + ": "
            + attempt.reason());
  }
}
