package io.rvi.bench.report;

import io.rvi.bench.analysis.RunData;
import io.rvi.bench.bundle.VoidAttempt;
import io.rvi.bench.render.Block;
import io.rvi.bench.render.Section;
import io.rvi.bench.render.Sentence;
import io.rvi.bench.verify.VoidAttempts;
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
